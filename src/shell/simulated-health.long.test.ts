/** The header says how many failures a simulated cluster tolerates. */
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  type Action,
  worldAfter,
  advance,
  ClusterReporter,
  createWorld,
  inMilliseconds,
  seconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { describeSituation, assessSituation } from "#workbench/core/stream/analysis/index.ts";
import { EMPTY_CLUSTER, apply, closeDraft, openDraft } from "#viewer/core/cluster/index.ts";

const partition = (...groups: number[][]): Action => ({ type: "partition", groups });
const remove = (node: number): Action => ({ type: "remove-node", node });
const NO_MORE = "tolerates no more failures";

describe.each(["paper", "etcd"] as const)("five voters, by the rules of %s", (rules) => {
  it.each<[string, readonly Action[], string]>([
    ["one cut off", [partition([1, 2, 3, 4], [5])], "tolerates 1 more failure"],
    ["two cut off", [partition([1, 2, 3], [4, 5])], NO_MORE],
    ["the leader and another cut off", [partition([1, 2], [3, 4, 5])], NO_MORE],
    ["in three groups", [partition([1, 2], [3, 4], [5])], ""],
    ["healed", [partition([1, 2, 3], [4, 5]), { type: "heal" }], "tolerates 2 failures"],
    ["one removed", [remove(5)], "tolerates 1 failure"],
    ["the leader removed", [remove(1)], "tolerates 1 failure"],
    ["a crashed one removed", [{ type: "crash", node: 5 }, remove(5)], "tolerates 1 failure"],
    ["one removed, one cut off", [remove(5), partition([1, 2, 3], [4])], NO_MORE],
  ])("%s", (_what, actions, tolerance) => {
    const reporter = new ClusterReporter({});
    const { onFact } = reporter;
    let world = createWorld(setupOf({ seed: 8, rules }));
    const cluster = openDraft(EMPTY_CLUSTER);
    const now = () => instant(inMilliseconds(world.now));
    apply(cluster, reporter.state(world), now());

    for (const action of [{ type: "time-out-now", node: 1 } as const, ...actions]) {
      ({ world } = worldAfter(world, action, onFact));
      ({ world } = advance(world, world.now + seconds(2), { onFact }));
      for (const message of reporter.takeMessages(world)) apply(cluster, message, now());
    }

    expect(describeSituation(assessSituation(closeDraft(cluster), { at: now() })).tolerance).toBe(
      tolerance,
    );
  });
});
