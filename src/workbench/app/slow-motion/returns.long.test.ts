/** Holds the returns of a real lecture on five pfsd daemons against the operator's schedule. */
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { logInView } from "../replicated-log/log-in-view.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { returnReplayOf } from "./writes.ts";

const { live, store } = watchRun(new URL("./pfsd-lecture.ndjson.gz", import.meta.url));
const replays = replicatedLogOf(live)
  .returnsUntil(live.liveTime())
  .map(({ at }) => requireValue(returnReplayOf(live, at), "a replay"));

const wordsOf = (n: number) =>
  replays[n]!.steps.map(({ headline, explanation }) => `${headline} ${explanation}`.trim());

test("each return is found once, and the heal that loses a write is none", () => {
  expect(replays.map(({ title, found }) => `${title}: ${found.type}`)).toEqual([
    "host-5 returns: catch-up",
    "host-4 returns: old leader",
    "host-5 returns: catch-up",
    "host-4 returns: catch-up",
    "host-3 returns: catch-up",
  ]);
});

test("a follower whose log matches stores what it lacks", () => {
  expect(wordsOf(0)).toEqual([
    "host-5 is back, and lacks entry 12.",
    "host-3 sends entry 12, to follow entry 11 of term 5.",
    "Entry 11 matches, so host-5 stores entry 12.",
  ]);
});

test("a thawed leader is refused, and follows", () => {
  expect(wordsOf(1)).toEqual([
    "host-4 is back, and still calls as leader of term 9.",
    "host-5 refuses. It is in term 11.",
    "host-4 stands in term 10: still too old.",
    "host-4 hears host-1, and follows in term 11.",
  ]);

  const { steps, found } = replays[1]!;
  const nodes = steps.map(({ cluster }) => cluster.nodes.get(found.member)!);
  expect(nodes.map(({ role, raft }) => `${role} ${raft?.term}`).join()).toBe(
    "leader 9,leader 9,candidate 10,follower 11",
  );
});

test("after a failed check, the two frames move back", () => {
  expect(wordsOf(3)).toEqual([
    "host-4 is back, and lacks entry 13.",
    "host-2 checks for entry 13 of term 11.",
    "host-4 refuses. Its log ends at 12.",
    "host-2 steps back: it sends entry 13, to follow entry 12.",
    "Entry 12 matches, so host-4 stores entry 13.",
    "pfsd gives a copy its holder's term. It is the same entry.",
  ]);

  const replay = replays[3]!;
  const framed = replay.steps.map((_, step) => {
    const log = logInView({ ...store.getState(), slowMotion: { replay, step, isPlaying: false } });
    return (log?.type === "cells" ? log.rows : [])
      .flatMap(({ name, cells }) =>
        cells.flatMap(({ isCompared, last, term = "-" }) =>
          isCompared ? `${name} ${last}/${term}` : [],
        ),
      )
      .join(", ");
  });

  expect(framed).toEqual([
    "",
    "host-2 13/11, host-4 13/-",
    "host-2 13/11, host-4 13/-",
    "host-2 12/5, host-4 12/5",
    "host-2 12/5, host-4 12/5",
    "host-2 13/11, host-4 13/15",
  ]);
});

test("every arrow is a message of the recording", () => {
  const messages = replays.flatMap(({ steps }) => steps.flatMap((step) => step.messages));
  for (const { record, source, target, details } of messages) {
    expect(live.fullEventLog.eventAt(record)).toMatchObject({ source, target, details });
  }
  expect(messages).toHaveLength(17);
});
