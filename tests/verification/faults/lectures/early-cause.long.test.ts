/** In the demo, messages are slow, so a leader may learn of a higher term seconds after its campaign. */
import { expect, test } from "vitest";
import { demoSetup } from "#server/classroom/simulation/cluster-setup.ts";
import { sessionElections } from "#workbench/app/slow-motion/index.ts";
import { numberedIn } from "#workbench/app/slow-motion/step-links.ts";
import {
  type FactListener,
  advance,
  createWorld,
  leaderOf,
  milliseconds,
  worldAfter,
} from "#classroom/core/simulation/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import type { Line } from "../../laws/stream.ts";
import { demoReporter } from "./sources.ts";
import { ViewedPage } from "./surfaces.ts";

const CUT_MS = 20_000;
const END_MS = 70_000;

/** Cuts the leader's link to a follower. Also returns when each term was first campaigned for. */
function watchCutLink(seed: number) {
  const reporter = demoReporter();
  const stoodAt = new Map<number, number>();
  let at = 0;
  const onFact: FactListener = (fact, world) => {
    reporter.onFact(fact, world);
    const node = fact.type === "stepped" ? fact.output.node : undefined;
    if (node?.role === "candidate" && !stoodAt.has(node.term)) stoodAt.set(node.term, at);
  };

  let world = createWorld(demoSetup({ nodes: 5, seed, chaos: false }));
  const stream: Line[] = [{ at, messages: [reporter.state(world)] }];
  for (at = 50; at <= END_MS; at += 50) {
    world = advance(world, milliseconds(at), { onFact }).world;
    if (at === CUT_MS) {
      const from = leaderOf(world)!.id;
      const to = (from % 5) + 1;
      world = worldAfter(world, { type: "cut", from, to }, onFact).world;
      world = worldAfter(world, { type: "cut", from: to, to: from }, onFact).world;
    }
    stream.push(...reporter.takeMessages(world).map((each) => ({ at, messages: [each] })));
  }

  const viewed = new ViewedPage(stream);
  viewed.show(END_MS);
  return { viewed, stoodAt };
}

test("a replay has the campaign whose term deposed the leader, before the deposal", () => {
  let early = 0;
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const { viewed, stoodAt } = watchCutLink(seed);
    for (const election of sessionElections(viewed.page.live)) {
      const { lost, from } = election;
      const term = lost?.deposedBy?.term ?? lost?.higherTerm;
      if (term === undefined) continue;

      const { steps } = viewed.replayOf(election)!;
      const stands = steps.findIndex(({ changes, cluster }) =>
        changes.some(
          ({ node, status }) =>
            status === "candidate" && cluster.nodes.get(node)?.raft?.term === term,
        ),
      );
      const ends = steps.findIndex(({ changes }) =>
        changes.some(({ node }) => node === lost?.uuid),
      );
      expect.soft(stands, `seed ${seed}, term ${term}`).toBeGreaterThanOrEqual(0);
      expect.soft(ends, `seed ${seed}, term ${term}`).toBeGreaterThan(stands);
      if (from - stoodAt.get(term)! <= LATE_REPORT_MS) continue;

      // Older links count the steps without it.
      early += 1;
      expect.soft(numberedIn(steps)).not.toContain(steps[stands]);
    }
  }

  expect(early).toBeGreaterThan(0);
}, 120_000);
