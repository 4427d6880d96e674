import fc from "fast-check";
import { expect, it } from "vitest";
import { instant } from "../../base/index.ts";
import { MessageHistory } from "../../history/fold/index.ts";
import { type LogHistory, LogReader, historyOf, messagesOf } from "../../logs/index.ts";
import { outlineOf } from "./log-outline.ts";

const IDS = ["a1", "b2", "c3"] as const;

type Step = readonly [what: "wins" | "fails" | "stops" | "starts", who: string];

function historyWith(steps: readonly Step[]): LogHistory {
  const reader = new LogReader(2026);
  for (const id of IDS) {
    const lines = steps.flatMap(([what, who], index) => {
      const term = `at term ${index + 2}`;
      const asks = [`became candidate ${term}`].concat(
        IDS.flatMap((to) => (to === id ? [] : `[index: 1] sent MsgVote request to ${to} ${term}`)),
      );
      const own = {
        wins: [...asks, `became leader ${term}`].map((text) => `${id} ${text}`),
        fails: asks.map((text) => `${id} ${text}`),
        stops: ["closing etcd server"],
        starts: ["starting an etcd server", `${id} became follower ${term}`],
      };
      const follows = what === "wins" ? [`raft.node: ${id} elected leader ${who} ${term}`] : [];
      return (who === id ? own[what] : follows).map((msg, place) =>
        JSON.stringify({ ts: 1_767_600_000 + 20 * index + place / 100, msg }),
      );
    });
    const file = reader.open(`${id}.log`);
    file.add(lines.join("\n"));
    file.end();
  }
  return historyOf(reader.result);
}

function folded(history: LogHistory): unknown {
  const page = new MessageHistory();
  for (const { at, message } of messagesOf(history, { kind: "Raft logs" }))
    page.add(message, instant(at));
  const { nodes, counts, leaderlessSince, noMajoritySince } = page.observer.cluster;
  const lost = page.read().incidents.filter(({ type }) => type === "quorum-lost");
  return {
    nodes: Array.from(
      nodes.values(),
      ({ uuid, role, flags, otherWords, isInactive, changedAt }) => [
        [uuid, role, flags, otherWords],
        isInactive && changedAt,
      ],
    ),
    ends: [counts, leaderlessSince, noMajoritySince],
    lost: lost.map(({ begin, end }) => [begin, end]),
  };
}

it(
  "folds a history's outline into the same end, and the same times without a majority",
  { tags: "long" },
  () => {
    const what = fc.constantFrom(...(["wins", "wins", "fails", "stops", "starts"] as const));
    const steps = fc.array(fc.tuple(what, fc.constantFrom(...IDS)), { minLength: 25 });
    let dropped = 0;
    fc.assert(
      fc.property(steps, (all) => {
        const history = historyWith(all);
        const outline = outlineOf(history, 0);
        dropped += history.statuses.times.length - outline.statuses.times.length;
        expect(folded(outline)).toEqual(folded(history));
      }),
      { numRuns: 30, seed: 1 },
    );
    expect(dropped).toBeGreaterThan(500);
  },
);
