/** Finds out beforehand whether the leader would refuse a change of members. */
import { type StepOutput, entryAt, step } from "../../raft/index.ts";
import { type World, hostOf, leaderOf } from "../world/world.ts";
import type { Action } from "../inputs/action.ts";
import { worldAfter } from "./perform.ts";

const CHANGES: ReadonlySet<Action["type"]> = new Set([
  "add-voter",
  "add-learner",
  "remove-node",
  "change-members",
  "leave-joint",
]);

/**
 * Returns why the leader would refuse this change of members, if it would. Call it before adding a
 * user's action to a run: even for a refused change, `worldAfter` starts the new server and appends
 * a no-op, and existing links depend on that.
 */
export function refusalOfChange(world: World, action: Action): string | undefined {
  const leader = leaderOf(world);
  if (leader === undefined || !CHANGES.has(action.type)) return undefined;

  let reason: string | undefined;
  const tried = worldAfter(world, action, (fact) => {
    if (fact.type === "stepped" && fact.input.type === "change-members") {
      reason = reasonIn(fact.output, leader.name);
    }
  });
  if (tried.refusal !== undefined) return tried.refusal;

  // If the leader is waiting for its disk, the request is still in its inbox. Try the inbox too.
  const busy = hostOf(tried.world, leader.id) ?? leader;
  let node = busy.raft;
  try {
    for (const input of busy.inbox) {
      const output = step(node, input);
      node = output.node;
      if (input.type === "change-members") reason = reasonIn(output, leader.name);
    }
  } catch (error) {
    if (node.options.broken.length === 0) throw error;
    return `${leader.name} is about to crash, because a rule is switched off.`;
  }

  return reason;
}

function reasonIn({ node, refusal }: StepOutput, name: string): string | undefined {
  const { pendingChangeIndex: index, applied, log } = node;
  if (refusal === undefined || index <= applied) return refusal;
  return entryAt(log, index)?.data.type === "change-members"
    ? `Another change of members is pending until ${name} has committed entry ${index}.`
    : `${name} is a new leader, and must commit entry ${index} before it changes the members.`;
}
