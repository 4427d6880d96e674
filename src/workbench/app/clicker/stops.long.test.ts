/** Holds the stops against what really happened, in a real lecture, and against bursts of writes. */
import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { instant } from "#viewer/core/base/index.ts";
import { memberNames } from "../ui/session-history.ts";
import { StopFinder } from "./stops.ts";

test("a lecture on five pfsd daemons stops at each win, write and return, and at nothing else", () => {
  const { inbox, live, advance } = fakePage(undefined, 65_536);
  const told: string[] = [];
  let finder: StopFinder | undefined;

  for (const { at, text } of readRun("../lectures/pfsd-writes-and-restarts").entries) {
    if (finder && at - live.liveTime() < 250) {
      inbox.onFrame({ at: instant(at), wire: text });
      continue;
    }

    advance(at, text);
    finder ??= new StopFinder(live, instant(at));
    for (const stop of finder.take(live, instant(at))) {
      const nameOf = memberNames(live, live.journal.streamState.cluster);
      told.push(
        stop.type === "election"
          ? `${nameOf(stop.election.winner ?? "")} wins term ${stop.election.leadership?.term}`
          : stop.type === "return"
            ? `${nameOf(stop.member)} returns`
            : `${stop.type} ${"entry" in stop && `${stop.entry.index} of term ${stop.entry.term}`}`,
      );
    }
  }

  // The wins are those of the daemons' own state.
  expect(told).toEqual([
    "host-4 wins term 3",
    "write 10 of term 3",
    "host-5 wins term 5",
    "host-4 returns",
    "host-4 wins term 7",
    "host-5 wins term 9",
    "host-4 returns",
    "host-4 wins term 15",
    "waiting write 11 of term 15",
    "host-3 wins term 17",
    "write 11 of term 17",
    "lost write 11 of term 15",
    "host-2 wins term 19",
    "host-1 wins term 21",
    "host-3 wins term 23",
    "host-1 returns",
    "host-5 wins term 25",
    "host-1 wins term 27",
    "host-4 wins term 38",
  ]);
});

/** The first and last entry of each stop's burst, if three members commit one at each of these times. */
function burstsAt(times: readonly number[], since = 0, lookEveryMs = 100) {
  const { live, advance } = fakePage(undefined, 65_536);
  const indexes: number[] = [];
  let finder: StopFinder | undefined;

  for (let at = 0; at <= Math.max(...times) + 1_000; at += 100) {
    const index = 1 + times.filter((time) => time <= at).length;
    const raft = { term: 1, lastLogIndex: index, lastLogTerm: 1, commitIndex: index };
    const nodes = ["leader", "follower", "follower"].map((state, n) => {
      return { uuid: `u${n}`, commonName: `n${n}`, addr: `n${n}:1`, state, raft };
    });

    if (at === 0) advance(at, JSON.stringify({ type: "state", data: { nodes } }));
    for (const node of nodes) {
      advance(at, JSON.stringify({ type: "nodechange", data: { action: "update", node } }));
    }

    if (at === since) finder = new StopFinder(live, instant(at));
    const stops = (at % lookEveryMs === 0 && finder?.take(live, instant(at))) || [];
    indexes.push(...stops.flatMap((stop) => (stop.type === "write" ? stop.entry.index : [])));
  }

  return indexes.map((index) => [index, finder?.endOfBurst({ index, term: 1 })] as const);
}

const stopsAt = (times: readonly number[], since = 0): readonly number[] =>
  burstsAt(times, since).map(([index]) => index);

const series = (from: number, count: number, everyMs: number): readonly number[] =>
  Array.from({ length: count }, (_, n) => from + n * everyMs);

test("each write after a pause is a stop, and a burst is one", () => {
  expect(stopsAt(series(1_000, 3, 4_000))).toEqual([2, 3, 4]);
  expect(stopsAt([...series(1_000, 10, 100), ...series(8_000, 10, 1_000)])).toEqual([2, 12]);
});

test("a stop knows where its burst ends, also if that is long or the page looks late", () => {
  expect(burstsAt([1_000, ...series(6_000, 30, 100)])).toEqual([
    [2, 2],
    [3, 32],
  ]);
  expect(burstsAt(series(1_000, 60, 100))).toEqual([[2, 61]]);
  expect(burstsAt(series(1_000, 20, 1_000), 0, 4_000)).toEqual([[2, 21]]);
});

test("a burst that began before the switch was on is no stop", () => {
  expect(stopsAt(series(1_000, 10, 1_000), 3_500)).toEqual([]);
});

test("a busy cluster's writes are no stops, also after a pause, until it has calmed down", () => {
  expect(stopsAt([...series(1_000, 100, 100), 20_000, 60_000], 8_000)).toEqual([103]);
});
