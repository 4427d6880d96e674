/** Injects failures into a simulated cluster, and repairs them. */

import { type Autopilot, type InjectedFailure, randomPause } from "../world/autopilot-state.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import type { WorldDraft } from "../world/draft.ts";
import { perform } from "../actions/perform.ts";
import { FAILURE_PLANNERS } from "./autopilot-failures.ts";

export function runAutopilot(draft: WorldDraft, autopilot: Autopilot): void {
  const random = new RandomGenerator(autopilot.randomState);
  let { nextFailureAt } = autopilot;
  const failures = [...autopilot.failures];
  const over = failures.findIndex(({ repairAt }) => repairAt <= draft.now);
  if (over === -1) {
    nextFailureAt = draft.now + randomPause(random, autopilot.setup.every);
    const failure = injectFailure(draft, autopilot, random);
    if (failure !== undefined) failures.push(failure);
  } else {
    const [failure] = failures.splice(over, 1);
    for (const action of failure?.repair ?? []) perform(draft, action);
  }
  const dueAt = Math.min(nextFailureAt, ...failures.map(({ repairAt }) => repairAt));
  draft.autopilot = { ...autopilot, randomState: random.state, dueAt, nextFailureAt, failures };
}

/** Tries the failures in order from a random one, and injects the first that is possible now. */
function injectFailure(
  draft: WorldDraft,
  { setup, failures }: Autopilot,
  random: RandomGenerator,
): InjectedFailure | undefined {
  const first = random.below(FAILURE_PLANNERS.length);
  for (let index = 0; index < FAILURE_PLANNERS.length; index++) {
    const planner = FAILURE_PLANNERS[(first + index) % FAILURE_PLANNERS.length];
    const plan = planner?.({ draft, random, setup, failures });
    if (plan === undefined) continue;
    const isDone = plan.actions.map((action) => perform(draft, action) === undefined);
    if (!isDone.includes(true)) continue;
    return { kind: plan.kind, repair: plan.repair, repairAt: draft.now + plan.duration };
  }
  return undefined;
}
