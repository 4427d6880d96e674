/** The history of a cluster as lines for a terminal. */
import { displayText, firstIndexWhere, instant } from "../../src/core/base/index.ts";
import { MessageHistory } from "../../src/core/history/fold/index.ts";
import type { Incident } from "../../src/core/history/incidents/index.ts";
import {
  type LogHistory,
  type LogMember,
  type MemberEvent,
  type ReadLogs,
  historyEnd,
  messagesOf,
  mixedLinesNote,
  placesOf,
} from "../../src/core/logs/index.ts";
import { daysOf, electionLines, leaderLine, placeText } from "./account.ts";
import { electionsOf } from "./history-json.ts";

const GROUPS_SHOWN = 5;
const UNREAD_LISTED = 5;

const EVENTS: Readonly<Record<MemberEvent["type"], string>> = {
  started: "started",
  restarted: "restarted",
  "lost-contact": "probably had no contact with a majority",
  added: "was added",
  removed: "was removed",
};

export function historyLines(history: LogHistory, logs: ReadLogs): readonly string[] {
  const { leaders, members, otherGroups, group } = history;
  const { days, time } = daysOf(history.facts.map(({ at }) => at));
  if (history.facts.length === 0) return history.mixedFiles.map(mixedLinesNote);
  const zone = history.facts.every((fact) => fact.time.hasZone) ? "UTC" : "time zone unknown";
  const lines = [`${days}, ${zone}${group === undefined ? "" : `, group ${group}`}`];
  for (const election of electionsOf(history)) lines.push(...electionLines(election, time));
  lines.push("", "Leaders:");
  const minorities = minoritiesIn(history);
  for (const reign of leaders) {
    const { leader, term, from, isAlone } = reign;
    const remark = isAlone ? " (in its own one-member cluster)" : "";
    const span = `${time(from)} ${endText(reign, time)}${minorityText(reign, minorities, time)}`;
    lines.push(leaderLine({ name: leader.name, term, remark, span }));
  }
  lines.push(...lastWords(history, time));
  const events = history.events.filter(({ type }) => type !== "started");
  if (events.length > 0) lines.push("", "Members:");
  for (const { type, member, at, until = at } of events) {
    // The time it stopped is unknown; we only know that its log went silent earlier.
    const begin = type === "restarted" ? until : at;
    const end = until > begin ? ` to ${time(until)}` : "";
    lines.push(`  ${member.name} ${EVENTS[type]}: ${time(begin)}${end}`);
  }
  if (lines.at(-1) !== "") lines.push("");
  lines.push(...clockLines(history, time));
  const missing = members.filter(({ files }) => files.length === 0).map(({ name }) => name);
  if (missing.length > 0)
    lines.push(`No log from ${missing.join(", ")}; using what the other members logged.`);
  lines.push(...history.mixedFiles.map(mixedLinesNote));
  if (otherGroups.length > 0) {
    const some = otherGroups.slice(0, GROUPS_SHOWN).join(", ");
    lines.push(`Other groups (${otherGroups.length}): ${some}. Choose one with --group.`);
  }
  if (logs.unreadCount > 0) {
    lines.push(`Unrecognised Raft lines (${logs.unreadCount}):`);
    for (const line of logs.unread.slice(0, UNREAD_LISTED))
      lines.push(
        `  ${placesOf([line], history).map(placeText).join()}: ${displayText(line.text, 200)}`,
      );
  }
  return lines;
}

/** When the page says "No majority": it shows nobody as leader then, whoever claims to be. */
function minoritiesIn(history: LogHistory): readonly Incident[] {
  const page = new MessageHistory();
  for (const { at, message } of messagesOf(history, { kind: "Raft logs" }))
    page.add(message, instant(at));
  return page.read().incidents.filter(({ type }) => type === "quorum-lost");
}

function minorityText(
  { from, until = Infinity }: LogHistory["leaders"][number],
  minorities: readonly Incident[],
  time: (at: number) => string,
): string {
  const isLater = (index: number): boolean => (minorities[index]?.begin ?? 0) > from;
  const lost = minorities[firstIndexWhere(0, minorities.length, isLater)];
  if (lost === undefined || lost.begin >= until) return "";
  const { begin, end = Infinity } = lost;
  return `; no majority from ${time(begin)}${end < until ? ` to ${time(end)}` : ""}`;
}

function endText(
  { until, untilLatest, mayHaveLedOn }: LogHistory["leaders"][number],
  time: (at: number) => string,
): string {
  if (until === undefined) return "to the end of the logs";
  if (mayHaveLedOn) return `to ${time(until)}; these logs don't show whether it stayed leader`;
  if (untilLatest === undefined) return `to ${time(until)}`;
  return `to some time between ${time(until)} and ${time(untilLatest)}, while its log is silent`;
}

/** Describes the end of the logs, if no leader is known at that point. */
function lastWords(history: LogHistory, time: (at: number) => string): readonly string[] {
  const { leaders, statuses, members } = history;
  if (leaders.some(({ until }) => until === undefined) || members.length === 0) return [];
  const end = historyEnd(history);
  const leaderless = new Set<LogMember>();
  let since = end;
  for (const { at, member, status } of statuses) {
    if (at > end) break;
    if (leaderless.size === 0) since = at;
    if (status.isLeaderless) leaderless.add(member);
    else leaderless.delete(member);
  }
  if (leaderless.size > 0)
    return [`  No leader from ${time(since)} to the end of the logs, ${time(end)}.`];
  if (leaders.length > 0) return [`  No leader is known at the end of the logs, ${time(end)}.`];
  return [`  These logs name no leader. Members: ${members.map(({ name }) => name).join(", ")}.`];
}

function clockLines(history: LogHistory, time: (at: number) => string): readonly string[] {
  const { members, clocks } = history;
  const lines: string[] = [];
  const shifted = members.filter((member) => (clocks.get(member)?.offsetMs ?? 0) !== 0);
  for (const member of shifted) {
    const { offsetMs = 0, errorMs } = clocks.get(member) ?? {};
    const side = offsetMs > 0 ? "ahead" : "behind";
    const by = seconds(Math.abs(offsetMs));
    const clock = `The clock on ${member.name}`;
    lines.push(
      errorMs === undefined
        ? `${clock} was ${side}; its timestamps were shifted by ${by}, which is a guess.`
        : `${clock} was ${by} (± ${seconds(errorMs)}) ${side}; its timestamps were corrected.`,
    );
  }
  const unchecked = [...clocks].filter(
    ([, clock]) => clock.offsetMs === 0 && clock.errorMs === undefined,
  );
  if (unchecked.length > 0)
    lines.push(
      `Clocks that could not be checked: ${unchecked.map(([{ name }]) => name).join(", ")}.`,
    );
  for (const { member, at, byMs } of history.clockJumps) {
    const by = `${(Math.abs(byMs) / 1_000).toFixed(1)} s`;
    const jumped = `jumped ${byMs > 0 ? "back" : "forward"} by ${by} at ${time(at)}`;
    lines.push(`The clock on ${member.name} ${jumped}; its timestamps were corrected.`);
  }
  return lines;
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
