/** The second line of an answer: when its source ends, so that old logs don't sound live. */
import { displayText, duration } from "../../base/index.ts";
import { isUndated } from "../../logs/index.ts";
import { formatWholeSeconds } from "../../stream/analysis/index.ts";
import type { Report } from "../report.ts";
import type { AnswerStatus } from "./status.ts";

export function endingOf(report: Report, status: AnswerStatus): string {
  const { state, since, leaders, at, headline } = status;
  if (at === undefined) return "";
  const { end, clock, isOfLogs, logs } = report;
  if (isOfLogs && logs !== undefined && isUndated(end))
    return "No line has a date and time that Raftglass can read.";
  // “Later” refers to the time that the first line names.
  const named =
    state === "healthy" && headline === undefined
      ? report.leaders.findLast(
          ({ name, beganUnseen }) => name === leaders[0] && !(isOfLogs && beganUnseen),
        )?.from
      : state === "no-leader"
        ? since
        : undefined;
  const span = named === undefined ? "" : formatWholeSeconds(duration(end - named));
  const later = span === "" ? "" : ` ${span.replace(/ 0 (?:s|min)$/, "")} later,`;
  const metadata = logs?.habits.groups?.metadata;
  const isOfData = !logs?.allGroups && metadata?.includes(logs?.group ?? "") === false;
  const recorded = isOfLogs && headline === undefined ? report.cluster.origin?.name : undefined;
  const name = isOfData || logs?.otherGroups.length ? logs?.group : recorded;
  const group = name === undefined ? "" : ` This is about the group ${displayText(name, 200)}.`;
  const ends = isOfLogs ? "The logs end" : "The last message came";
  return `${ends}${later} at ${clock.dated(end)}.${group}`;
}
