/** A lecture on five real pfsd daemons, in which several faults came right after an election. */
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { replayOf, sessionElections } from "#workbench/app/slow-motion/index.ts";
import { cutsInSlowMotion } from "#workbench/app/store/replay-cuts.ts";

const RUN = "../lectures/pfsd-fifteen-faults";

test("a call that a cut has held up makes no deposed leader win again", { tags: "long" }, () => {
  const elections = sessionElections(watchRun(RUN).live);
  const terms = new Set(elections.map(({ leadership }) => leadership?.term));
  expect([elections.length, terms.size]).toEqual([13, 13]);
});

test("the step of a cut has no candidates of the election before", { tags: "long" }, () => {
  const { live } = watchRun(RUN);
  const cuts = sessionElections(live).filter(({ lost }) => lost?.how === "was cut off");
  expect(cuts.length).toBeGreaterThan(1);
  for (const election of cuts) {
    const { nodes } = replayOf(live, election)!.folded[0]!.cluster;
    const term = nodes.get(election.lost!.uuid)!.raft!.term!;
    const candidates = [...nodes.values()].filter(({ role }) => role === "candidate");
    expect(candidates.filter(({ raft }) => raft!.term! < term)).toEqual([]);
  }
});

test("a card dates no candidate by an earlier one", { tags: "long" }, () => {
  const steps = watchRun(RUN).cards.flatMap((card) => card.steps);
  expect(steps).toContain("host-3 starts one, too, and later host-5 and host-2");
});

test("failed rounds that outlast a cut draw it, if they name it", { tags: "long" }, () => {
  const { live } = watchRun(RUN);
  const cuts = sessionElections(live).flatMap((election) => {
    const replay = replayOf(live, election)!;
    return replay.folded
      .filter(({ explanation }) => explanation.includes("The split left"))
      .map((step) => cutsInSlowMotion({ replay: { ...replay, steps: [step] }, step: 0 }, live));
  });
  expect(new Set(cuts.map((each) => each?.partition?.sides.length))).toEqual(new Set([2]));
});

test(
  "who deposes a leader is drawn in its higher term, and behind no cut",
  { tags: "long" },
  () => {
    const { live } = watchRun(RUN);
    const pictures = sessionElections(live).flatMap((election) => {
      const deposer = election.lost?.deposedBy;
      if (deposer === undefined) return [];
      const replay = replayOf(live, election)!;

      // A campaign behind the cut, which led to that term, may come before.
      const nodes = replay.folded.map(({ cluster }) => cluster.nodes.get(deposer.uuid)!);
      const step = nodes.findIndex(({ raft }) => raft!.term! >= deposer.term);
      const { role, raft } = nodes[step]!;
      const cuts = cutsInSlowMotion({ replay: { ...replay, steps: replay.folded }, step }, live);
      return [[role, raft?.term, cuts?.partition]];
    });

    expect(pictures).toEqual([
      ["candidate", 4, undefined],
      ["candidate", 19, undefined],
      ["follower", 46, undefined],
    ]);
  },
);
