/** Tells the outages that a test of somebody's own Raft expects from those that are trouble. */
import { type Instant, firstIndexWhere } from "../../core/base/index.ts";
import type { Incident } from "../../core/history/incidents/index.ts";
import { mayBeByTest } from "../ui/session-history.ts";
import type { TestFault } from "../store/index.ts";

/** A cluster that was just started or healed may need this long to settle on one leader. */
const SETTLING_MS = 2_000;

/** Only the time in which all nodes run and reach each other counts against the cluster. */
export function isExpectedInTest(
  incident: Incident,
  faults: readonly TestFault[],
  now: Instant,
): boolean {
  if (faults.length === 0 || !mayBeByTest(incident)) return false;
  const { begin, end = now } = incident;
  let next = firstIndexWhere(0, faults.length, (index) => (faults[index]?.at ?? 0) > begin);
  let undisturbed = 0;
  for (let from: number = begin; from < end; next += 1) {
    const until = Math.min(end, faults[next]?.at ?? end);
    if (!faults[next - 1]?.cause) undisturbed += until - from;
    from = until;
  }
  return undisturbed < SETTLING_MS;
}
