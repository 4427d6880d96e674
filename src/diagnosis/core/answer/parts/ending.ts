/** Words the time to which an answer applies. */
import { displayText, duration, formatWholeSeconds } from "../../../../core/base/index.ts";
import { isUndated } from "../../logs/index.ts";
import { leadershipOf } from "../final-situation.ts";
import type { Report } from "../report.ts";
import type { AnswerStatus } from "./status.ts";

/** The second line of an answer: when its source ends, so that old logs don't sound live. */
export function endingOf(report: Report, status: AnswerStatus, followsHeadline: boolean): string {
  const { state, since, leaders, at, headline } = status;
  if (at === undefined) return "";

  const { end, clock, isOfLogs, logs } = report;
  if (isOfLogs && logs !== undefined && isUndated(end)) {
    return "No line has a date and time that Raftglass can read.";
  }

  // “Later” refers to the time that the first line names.
  const leadership = state === "healthy" && !headline ? leadershipOf(report, leaders) : undefined;
  const led = isOfLogs && leadership?.beganUnseen ? undefined : leadership?.from;
  const named = state === "no-leader" ? since : led;
  const span =
    named === undefined || !followsHeadline ? "" : formatWholeSeconds(duration(end - named));
  const later = span === "" ? "" : ` ${span.replace(/ 0 (?:s|min)$/, "")} later,`;
  const metadata = logs?.habits.groups?.metadata;
  const isOfData = !logs?.allGroups && metadata?.includes(logs?.group ?? "") === false;
  const recorded = isOfLogs && headline === undefined ? report.cluster.origin?.name : undefined;
  const name = isOfData || logs?.otherGroups.length ? logs?.group : recorded;
  const group = name === undefined ? "" : ` This is about the group ${displayText(name, 200)}.`;
  if (logs !== undefined && logs.endUndated.size > 0) {
    return `The last time that could be read is ${clock.dated(end)}.${group}`;
  }

  const ends = isOfLogs ? "The logs end" : "The last message came";
  return `${ends}${later} at ${clock.dated(end)}.${group}`;
}
