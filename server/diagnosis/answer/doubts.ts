/**
 * Reasons why `status` can't call a cluster healthy: the input is partly unread, or old.
 */
import {
  type Answer,
  type Report,
  REPLICATION_S,
  lacksOnlyMajority,
} from "#diagnosis/core/answer/index.ts";
import { countOf } from "#viewer/core/base/index.ts";
import { QUIET_LOGS_MS } from "#workbench/core/stream/failure-detector/index.ts";
import type { HistoryForms } from "./history-forms.ts";
import { LogClock } from "../live/log-clock.ts";

export const LISTEN_S = REPLICATION_S + 1;
const UNREAD = "could not be read (see raftglass history)";

/** A clause that says why the input can't show that the cluster is healthy now. */
export function doubtOf(
  { report, input }: Pick<HistoryForms, "report" | "input">,
  now: number,
): string | undefined {
  const { isPartial, unreadLines = 0, listenedMs, isLost } = input;
  if (input.limitNote !== undefined) {
    return `part of the input was left out. ${input.limitNote.replace(/\.$/, "")}`;
  }

  if (isPartial) return `part of the input ${UNREAD}`;
  if (unreadLines > 0) return `${countOf(unreadLines, "line")} about Raft ${UNREAD}`;
  if (listenedMs === undefined) return undefined;
  if (!report.isOfLogs) return isLost ? "the exporter stopped sending" : undefined;

  const end = Date.parse(report.clock.iso(report.end) ?? "");
  const clock = new LogClock();
  clock.see(end, now, { isNew: false, hasZone: report.clock.zone !== undefined });

  return clock.present(now) - end >= QUIET_LOGS_MS
    ? `the followed logs have been quiet for over ${QUIET_LOGS_MS / 1_000} s, ` +
        "so this is only the last known state"
    : undefined;
}

/** Replaces a calm status with "Health not confirmed" and the reason. Any other answer stays. */
export function unconfirmed(answer: Answer, report: Report, doubt: string | undefined): Answer {
  const isUnseen = lacksOnlyMajority(report);
  if (doubt === undefined || (answer.status.state !== "healthy" && !isUnseen)) return answer;

  const { leaders, at, view } = answer.status;
  const led = answer.groups === undefined ? ` ${leaders[0]} was the leader.` : "";
  const sentence = `${view ? `Seen from ${view}: ` : ""}Health not confirmed: ${doubt}.${led}`;
  return {
    ...answer,
    ...(isUnseen && { unexplained: undefined }),
    status: { state: "unknown", leaders, since: undefined, at, sentence, ...(view && { view }) },
  };
}
