/** Chooses the nodes that get a place of their own where there is no room for all. */
import { CUT_OFF, STATUS_BY_PRIORITY } from "../../history/fold/index.ts";

/** A node in the time in view. */
export interface LaneActivity {
  readonly changes: number;
  /** The code of a status. */
  readonly lastStatus: number;
}

const LEADER = STATUS_BY_PRIORITY.indexOf("leader");

/** Leaders, then the nodes with the most changes; of the others, one that is cut off or down. */
export function chooseLanes<Lane extends LaneActivity>(
  lanes: readonly Lane[],
  count: number,
): ReadonlySet<Lane> {
  return new Set(lanes.toSorted(byInterest).slice(0, count));
}

function byInterest(a: LaneActivity, b: LaneActivity): number {
  const leads = Number(b.lastStatus === LEADER) - Number(a.lastStatus === LEADER);
  const cutOff = Number(b.lastStatus >= CUT_OFF) - Number(a.lastStatus >= CUT_OFF);
  return leads || b.changes - a.changes || cutOff || a.lastStatus - b.lastStatus;
}
