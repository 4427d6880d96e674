/** Reads the clock of an outage from the account, so that the header and `status` agree with its card. */
import type { OutageClock } from "../../stream/analysis/index.ts";
import { type Incident, beganWithClaimant } from "../detect/incidents/index.ts";

/** The clock of the time without a leader that lasts at `at`, if there is one. */
export function outageClockAt(incidents: readonly Incident[], at: number): OutageClock | undefined {
  const outage = incidents.findLast(({ type, begin }) => type === "leaderless" && begin <= at);
  if (outage?.type !== "leaderless" || (outage.end ?? Infinity) < at) return undefined;
  return {
    begin: outage.begin,
    isExact: outage.beganUnseen !== true,
    crashed:
      outage.lost?.how === "went inactive" && !outage.lost.isFrozen ? outage.lost.uuid : undefined,
    hadClaimant: beganWithClaimant(outage),
  };
}
