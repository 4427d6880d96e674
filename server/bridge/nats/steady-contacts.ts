/**
 * Tells a member's replies from its requests for votes. A leader counts both as contact, but
 * replies come each second, and requests every 4 to 9 s.
 */
import { FRESH_MS, type ServerReport } from "./reachability.ts";

/** A single message keeps a contact fresh for less time. */
const STEADY_MS = FRESH_MS + 500;

/** The function changes a leader's report: after a lapse no contact is fresh until it is steady. */
export function createSteadyContacts(): (report: ServerReport, now: number) => ServerReport {
  /** By leader and member. */
  const lapsedAt = new Map<string, number>();
  return (report, now) => {
    if (report.leader !== report.id) return report;
    for (const [pair, at] of lapsedAt) if (now - at > STEADY_MS) lapsedAt.delete(pair);
    const contacts = new Map(report.contacts);
    for (const [id, ago] of report.contacts) {
      const pair = `${report.id} ${id}`;
      if (ago >= FRESH_MS) lapsedAt.set(pair, now);
      else if (lapsedAt.has(pair)) contacts.set(id, FRESH_MS);
    }
    return { ...report, contacts };
  };
}
