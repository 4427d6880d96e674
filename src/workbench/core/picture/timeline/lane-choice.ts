/** Chooses the nodes that get a lane of their own when there is no room for all. */
import { CUT_OFF, STATUS_BY_PRIORITY } from "../../history/detect/tracks/index.ts";

/** What happened to a node during the time in view. */
export interface LaneActivity {
  readonly changes: number;
  /** The node's status at the end of that time, as a code of `node-tracks.ts`. */
  readonly lastStatus: number;
  readonly hasProblem?: boolean;
  /** The node is no longer a member, so it gets only a place that no member needs. */
  readonly hasLeft?: boolean;
}

const LEADER = STATUS_BY_PRIORITY.indexOf("leader");

/**
 * Picks the `count` most interesting lanes: leaders first, then nodes with a problem, those with
 * the most changes, and those that are cut off or down.
 */
export function chooseLanes<Lane extends LaneActivity>(
  lanes: readonly Lane[],
  count: number,
): ReadonlySet<Lane> {
  return new Set(lanes.toSorted(byInterest).slice(0, count));
}

function byInterest(a: LaneActivity, b: LaneActivity): number {
  const leads = Number(b.lastStatus === LEADER) - Number(a.lastStatus === LEADER);
  const cutOff = Number(b.lastStatus >= CUT_OFF) - Number(a.lastStatus >= CUT_OFF);
  const troubled = Number(b.hasProblem === true) - Number(a.hasProblem === true);
  const stays = Number(a.hasLeft === true) - Number(b.hasLeft === true);
  const changed = b.changes - a.changes;
  return leads || troubled || stays || changed || cutOff || a.lastStatus - b.lastStatus;
}
