/** Actions on a simulated world at fixed times, such as the crash of the leader in the demo. */
import {
  type Action,
  type Microseconds,
  type World,
  leaderOf,
  seconds,
} from "../../src/core/teach/simulation/index.ts";

export interface ScheduledActions {
  /** In the world's time. */
  readonly at: Microseconds;
  /** The actions may depend on the world at that time. */
  readonly actions: (world: World) => readonly Action[];
}

/** The leader soon crashes, another is elected, the old one returns; then the autopilot starts. */
export function demoSchedule(from: Microseconds): readonly ScheduledActions[] {
  return [
    { at: from + seconds(8), actions: crashLeader },
    { at: from + seconds(20), actions: () => [{ type: "resume-all" }] },
    { at: from + seconds(24), actions: () => [{ type: "autopilot", on: true }] },
  ];
}

function crashLeader(world: World): readonly Action[] {
  const leader = leaderOf(world);
  return leader === undefined ? [] : [{ type: "crash", node: leader.id }];
}
