/** Words the time to which an answer applies. */
import { displayText, duration, formatWholeSeconds } from "#viewer/core/base/index.ts";
import { isUndated } from "../../logs/index.ts";
import { leadershipOf } from "../final-situation.ts";
import type { Report } from "../report.ts";
import type { AnswerStatus } from "./status.ts";

/**
 * The second line of an answer: when its source ends, so that old logs don't sound live. For
 * example: “The logs end 5 s later, at 10:00:07 UTC on 2026-03-09.”
 */
export function describeEnding(
  report: Report,
  status: AnswerStatus,
  followsHeadline: boolean,
): string {
  if (status.at === undefined || report.stoppedBy !== undefined) return "";

  const { end, clock, isOfLogs, logs } = report;
  if (isOfLogs && logs !== undefined && isUndated(end)) {
    return "No line has a date and time that Raftglass can read.";
  }

  const name = findGroupToName(report, status);
  const group = name === undefined ? "" : ` This is about the group ${displayText(name, 200)}.`;
  if (logs !== undefined && logs.endUndated.size > 0) {
    return `The last time that could be read is ${clock.dated(end)}.${group}`;
  }

  const ends = isOfLogs ? "The logs end" : "The last message came";
  const later = followsHeadline ? describeHowMuchLater(report, status) : "";
  return `${ends}${later} at ${clock.dated(end)}.${group}`;
}

/** The Raft group that the answer is about, if a reader might assume another one. */
function findGroupToName(
  { isOfLogs, logs, cluster }: Report,
  { headline }: AnswerStatus,
): string | undefined {
  if (logs !== undefined) {
    const metadata = logs.habits.groups?.metadata;
    const isOfDataGroup = !logs.allGroups && metadata?.includes(logs.group ?? "") === false;
    if (isOfDataGroup || logs.otherGroups.length > 0) return logs.group;
  }

  // A recording of logs has the group's name in its origin.
  return isOfLogs && headline === undefined ? cluster.origin?.name : undefined;
}

/** “ 5 s later,”, counted from the time that the first line names. Empty if it names none. */
function describeHowMuchLater(report: Report, status: AnswerStatus): string {
  const namedAt = findTimeInFirstLine(report, status);
  if (namedAt === undefined) return "";

  const span = formatWholeSeconds(duration(report.end - namedAt));
  return span === "" ? "" : ` ${span.replace(/ 0 (?:s|min)$/, "")} later,`;
}

/** The first line says since when there has been no leader, or when a healthy leader began. */
function findTimeInFirstLine(
  report: Report,
  { state, since, leaders, headline }: AnswerStatus,
): number | undefined {
  if (state === "no-leader") return since;
  if (state !== "healthy" || headline) return undefined;

  const leadership = leadershipOf(report, leaders);
  return report.isOfLogs && leadership?.beganUnseen ? undefined : leadership?.from;
}
