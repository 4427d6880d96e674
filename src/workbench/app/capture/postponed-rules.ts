/** Checks the rules of Raft on the messages for which that was postponed. */
import type { Session } from "../store/index.ts";
import type { TimeSlices } from "./time-slices.ts";

export async function checkPostponedRules(
  session: Session,
  slices: TimeSlices,
  isClosed: () => boolean,
): Promise<void> {
  const { ruleWatch, brokenRules = [], testFaults = [] } = session;
  if (ruleWatch === undefined) return;
  while (ruleWatch.isPostponed) {
    await slices.next();
    if (isClosed()) return;
    while (ruleWatch.isPostponed && !slices.isUsedUp) ruleWatch.checkNext();
  }

  if (brokenRules.length + testFaults.length > 0) session.showLive();
}
