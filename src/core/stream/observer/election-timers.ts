/**
 * Keeps the election timers that a source has reported, so that they can be read at any instant.
 * They are not part of the cluster's state, because every heartbeat restarts one: the whole page
 * would be drawn again each time.
 */
import { type Instant, entryOf } from "../../base/index.ts";
import type { Message, NodeReport } from "../protocol/index.ts";

export interface ReportedTimer {
  readonly reportedAt: Instant;
  readonly timeoutMs: number;
  /** When the timer runs out, unless it is restarted. */
  readonly endsAt: number;
}

/**
 * The most members, and reports per member, that are kept. At one heartbeat a second, the reports
 * cover at least two hours.
 */
const LIMITS = { members: 32, reports: 16_384 };

export class ElectionTimers {
  /** Each member's reported timers, by uuid and oldest first. */
  readonly byMember = new Map<string, ReportedTimer[]>();

  add(message: Message, at: Instant): void {
    if (message.type === "nodechange") this.#addReport(message.node, at);
    if (message.type === "state") for (const node of message.nodes) this.#addReport(node, at);
  }

  /** Drops all reports after the instant. */
  cut(at: Instant): void {
    for (const reports of this.byMember.values()) {
      reports.length = reports.findLastIndex(({ reportedAt }) => reportedAt <= at) + 1;
    }
  }

  #addReport({ uuid, electionTimer }: NodeReport, at: Instant): void {
    if (electionTimer === undefined) return;
    const { timeoutMs, leftMs } = electionTimer;
    const reports = entryOf(this.byMember, uuid, () => []);
    reports.push({ reportedAt: at, timeoutMs, endsAt: at + leftMs });
    if (reports.length > LIMITS.reports) reports.splice(0, LIMITS.reports / 2);
    const [oldest = ""] = this.byMember.keys();
    if (this.byMember.size > LIMITS.members) this.byMember.delete(oldest);
  }
}
