/** Judges the replay of every entry in random runs, and shows that the judge finds false steps. */
import { expect, test } from "vitest";
import { writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { ClusterReporter, inMilliseconds, replay } from "#classroom/core/simulation/index.ts";
import { randomRun } from "#classroom/core/simulation/search/random-run.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { ReplayStep, WriteView } from "#workbench/core/history/tell/election-replay/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import { shortOrLong } from "../../support/core/long.ts";
import { WriteTruth, judgeWriteSteps } from "./judge-write-steps.ts";

type Steps = readonly ReplayStep[];

function watchWrites(seed: number) {
  const { run } = randomRun(seed, 1_200, { rules: seed % 2 ? "paper" : "etcd", invariants: [] });
  const truth = new WriteTruth((id) => `node-${id}`);
  const reporter = new ClusterReporter({ logEvery: 20_000 });
  const page = fakePage(undefined, 65_536);
  let end: number | undefined;

  replay(run, {
    onFact(fact, world) {
      const at = instant(inMilliseconds(fact.at));
      if (end === undefined) page.inbox.onFrame({ at, wire: encode(reporter.state(world)) });
      end = at;
      truth.onFact(fact, world);
      reporter.onFact(fact, world);
      for (const message of fact.type === "sent" ? [] : reporter.takeMessages(world)) {
        page.inbox.onFrame({ at, wire: encode(message) });
      }
    },
  });

  page.advance(end ?? 0);
  return [...truth.entries.values()].flatMap(({ index, term }) => {
    const write = writeReplayOf(page.live, { index, term });
    return write ? { seed, write, truth } : [];
  });
}

/** In 16 and 45, a log is cut back by one leader and filled by the next. */
const SEEDS = shortOrLong(
  [16, 45],
  Array.from({ length: 100 }, (_, seed) => seed),
);
const WRITES = SEEDS.flatMap(watchWrites);

function judge(change: (steps: Steps) => Steps) {
  return WRITES.flatMap(({ seed, write, truth }) =>
    judgeWriteSteps({ ...write, steps: change(write.steps) }, truth, Number).map((wrong) => ({
      seed,
      ...wrong,
    })),
  );
}

function claiming(facts: Partial<WriteView>): (steps: Steps) => Steps {
  return (steps) =>
    steps.map((step) => (step.write ? { ...step, write: { ...step.write, ...facts } } : step));
}

test("no step of a write is false", () => {
  expect(judge((steps) => steps).slice(0, 3)).toEqual([]);
  const phases = WRITES.flatMap(({ write }) => write.steps.map((step) => step.write?.phase));
  expect(phases).toEqual(expect.arrayContaining(["committed", "elected", "overwritten"]));
});

test.each<[string, (steps: Steps) => Steps]>([
  ["copy", claiming({ holders: ["node-1", "node-2"] })],
  ["author", claiming({ author: "node-1" })],
  ["order", (steps) => steps.toReversed()],
  ["event", (steps) => steps.map((step) => ({ ...step, at: steps[0]?.at ?? step.at }))],
])("the judge finds a false %s", (claim, change) => {
  expect(judge(change).map((wrong) => wrong.claim)).toContain(claim);
});
