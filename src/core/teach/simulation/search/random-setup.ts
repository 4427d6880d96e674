/** Random setups with an unreliable network, made to find violations rather than to watch. */

import type { Fault } from "../../raft/index.ts";
import { type RandomGenerator } from "../world/random-generator.ts";
import type { ClusterPace } from "../run/pace.ts";
import { type Setup, setupOf } from "../run/setup.ts";
import { milliseconds } from "../world/time.ts";

/** Real Raft when there is no fault. */
export function randomSetup(seed: number, random: RandomGenerator, fault?: Fault): Setup {
  const { requires = {} } = fault ?? {};
  const mostlyNone = (most: number): number => (random.happens(500) ? 0 : random.below(most));
  const checkQuorum = requires.checkQuorum ?? random.happens(200);
  return setupOf({
    seed,
    voters: random.oneOf([3, 3, 3, 4, 5, 5]) ?? 3,
    learners: random.happens(200) ? 1 : 0,
    pace: randomPace(random),
    loss: mostlyNone(200),
    duplication: mostlyNone(200),
    reordering: mostlyNone(500),
    preVote: requires.preVote ?? random.happens(200),
    checkQuorum,
    // With clocks and networks this bad, lease reads can be stale even in real Raft.
    readOnly: requires.readOnly ?? "safe",
    broken: fault === undefined ? [] : [fault.id],
    snapshotEvery: random.happens(500) ? 0 : random.between(3, 20),
    clients: {
      count: random.between(1, 3),
      pause: milliseconds(random.oneOf([10, 40, 160]) ?? 40),
      timeout: milliseconds(150),
      attempts: 3,
      keys: 2,
      reads: 400,
    },
  });
}

/** Messages are often slower than timeouts, so that elections overlap. */
function randomPace(random: RandomGenerator): ClusterPace {
  return {
    tick: milliseconds(1),
    heartbeat: milliseconds(20),
    election: milliseconds(60),
    latency: milliseconds(1),
    jitter: milliseconds(random.oneOf([2, 10, 40, 100]) ?? 10),
    diskLatency: milliseconds(random.oneOf([0, 1, 10]) ?? 1),
  };
}
