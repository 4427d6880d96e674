/**
 * Gives the drawn moment the entries that followers have stored, while their replies are yet to land.
 * Only a reply, or a later report, shows that a follower has an entry, but it had it before.
 */
import { JUST_MS, type Instant, instant } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { DrawnMoment } from "#viewer/core/picture/order/index.ts";
import { LATE_REPORT_MS, electionKindOf } from "#viewer/core/protocol/index.ts";
import {
  type ReplicatedLogHistory,
  type ReplicatedLogs,
  within,
} from "#workbench/core/stream/replicated-log/index.ts";

/** `whole` is the event log up to the true moment. */
export function withStoredAhead(
  logs: ReplicatedLogs,
  { answers }: DrawnMoment,
  whole: EventLog,
  history: ReplicatedLogHistory,
): ReplicatedLogs {
  const members = new Map(logs.members);

  for (const seq of answers) {
    const { source = "", target = "", details = "" } = whole.eventAt(seq) ?? {};
    const drawn = members.get(source);
    const sent = members.get(target)?.lastIndex ?? 0;
    if (drawn === undefined || electionKindOf(details) !== undefined) continue;

    // What the follower learns of the commit, or gets of a later write, has its own time.
    const later = history.logsAt(findEndOfAnswer(whole, seq)).members.get(source);
    const lastIndex = Math.min(later?.lastIndex ?? 0, sent);
    if (later === undefined || lastIndex <= drawn.lastIndex) continue;

    const { incomingIndex: _, ...log } = drawn;
    const labels = later.labels && { labels: within(later.labels, 1, lastIndex) };
    members.set(source, { ...log, ...labels, lastIndex, runs: within(later.runs, 1, lastIndex) });
  }

  return { ...logs, members };
}

/** Until when the follower's log is as it was at this answer: up to the next call that it gets. */
function findEndOfAnswer(eventLog: EventLog, answer: number): Instant {
  const { columns } = eventLog;
  const timeOf = (seq: number): number => columns.at[eventLog.indexOf(seq)] ?? 0;
  const follower = columns.source[eventLog.indexOf(answer)];
  const answeredAt = timeOf(answer);

  for (let seq = answer + 1; seq < eventLog.next; seq += 1) {
    if (timeOf(seq) > answeredAt + LATE_REPORT_MS) break;
    const isCall = columns.target[eventLog.indexOf(seq)] === follower && eventLog.eventAt(seq);
    if (isCall) return instant(Math.max(answeredAt, timeOf(seq) - JUST_MS));
  }

  return instant(answeredAt + LATE_REPORT_MS);
}
