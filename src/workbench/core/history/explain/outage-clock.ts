/** Reads the clock of an outage from the account, so that the header and `status` agree with its card. */
import type { OutageClock, TimedOutage } from "../../stream/analysis/index.ts";
import { type Incident, beganWithClaimant, hasExactBeginning } from "../detect/incidents/index.ts";

/** The clock of the outage of this type that lasts at `at`, if there is one. */
export function outageClockAt(
  incidents: readonly Incident[],
  type: TimedOutage,
  at: number,
): OutageClock | undefined {
  const outage = incidents.findLast((each) => each.type === type && each.begin <= at);
  if (outage === undefined || (outage.end ?? Infinity) < at) return undefined;
  const lost = outage.type === "leaderless" ? outage.lost : undefined;
  return {
    begin: outage.unwatched?.end ?? outage.begin,
    isExact: hasExactBeginning(outage) && outage.unwatched === undefined,
    crashed: lost?.how === "went inactive" && !lost.isFrozen ? lost.uuid : undefined,
    hadClaimant: outage.type === "leaderless" && beganWithClaimant(outage),
  };
}
