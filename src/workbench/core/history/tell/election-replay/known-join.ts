/** Finds out whether a candidate has learnt of the member that joined last. */
import { type Instant, instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import {
  LATE_REPORT_MS,
  electionKindOf,
  isLeaderKind,
  usualKindOf,
} from "#viewer/core/protocol/index.ts";
import type { Campaign } from "./campaigns.ts";

/** Messages from more records before the campaign are not read. */
const RECORDS_LIMIT = 50_000;

/**
 * Whether, between the join and its campaign, the candidate called the newcomer, or heard from a
 * leader that did. Time alone proves nothing: the candidate may have been cut off all along.
 */
export const knowsOfJoin = memoizeWeak(findLearning);

function findLearning(
  { node, first }: Campaign,
  eventLog: EventLog,
  newcomer: string,
  joinedAt: Instant,
): boolean {
  const knowing = new Set([newcomer]);
  const heard = new Set([node]);
  const joined = eventLog.seqAt(instant(joinedAt + LATE_REPORT_MS));
  const oldest = Math.max(joined, first.record - RECORDS_LIMIT);
  for (let record = first.record - 1; record >= oldest; record -= 1) {
    const { source = "", target, details = "", outcome } = eventLog.eventAt(record) ?? {};
    if (target !== node && target !== newcomer) continue;
    const isLeaders = isLeaderKind(usualKindOf(details) ?? "");
    if (target === newcomer && (isLeaders || electionKindOf(details) === "request")) {
      knowing.add(source);
    }
    if (target === node && isLeaders && outcome === "delivered") heard.add(source);
    if (knowing.has(source) && heard.has(source)) return true;
  }

  return false;
}
