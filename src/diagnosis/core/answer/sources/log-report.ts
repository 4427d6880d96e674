/** Builds a report from the history of logs. */
import { entryOf, mapSome } from "#viewer/core/base/index.ts";
import {
  type LogHistory,
  type LogStatus,
  type MemberEvent,
  diagnosisOf,
  historyEnd,
  statusAt,
  latestEnd,
  mayHaveLedOn,
  placesOf,
  outlineOf,
} from "../../logs/index.ts";
import type { Report, ReportElection, ReportEvent } from "../report.ts";
import { type AnswerClock, clockOf } from "../answer-clock.ts";
import { type UnreadSummary, notesOn, unreadQuoteOf } from "./log-notes.ts";

type LogLeadership = LogHistory["leaders"][number];

/** For followed logs, the caller passes its own diagnosis, and the current time as `now`. */
export function reportOfLogs(
  history: LogHistory,
  unread: UnreadSummary,
  { problems, lastSigns } = diagnosisOf(history),
  now = 0,
): Report {
  const outline = outlineOf(history);
  const end = historyEnd(history);
  const outages = problems.filter((it) => it.kind === "no-majority" && it.effect !== "risk");
  const isListed = history.areAllMembersKnown;
  const status = statusAt(history, problems, Math.max(end, now));
  const leaderships = leadershipsBy(status, history, problems);
  const { system, begin = end, diedLater } = outline;
  const clock = clockOf(0, begin, end, status.cluster.origin);

  const minorityText = ({ from, until = Infinity }: LogLeadership): string => {
    const lost = isListed && outages.find((it) => it.from > from && it.from < until);
    return lost ? `; no majority from ${clock.exact(lost.from)} or earlier` : "";
  };
  const spanOf = (leadership: LogLeadership): string =>
    `${clock.exact(leadership.from)}${leadership.isHearsay ? " or earlier" : ""} ` +
    endText(leadership, clock.exact) +
    minorityText(leadership) +
    (leadership.leader === diedLater && leadership.until === end ? " or later" : "");

  return {
    system,
    isOfLogs: true,
    clock,
    begin,
    end,
    ...status,
    nameOf: (name) => name,
    problems,
    lastSigns,
    elections: electionsOf(history),
    attempts: history.attempts,
    leaderships,
    unreadQuote: unreadQuoteOf(unread),
    leaders: leaderships.map((leadership) => ({
      name: leadership.leader.name,
      term: leadership.term,
      from: leadership.from,
      until: latestEnd(leadership) ?? leadership.until,
      beganUnseen: leadership.isHearsay,
      endedUnseen: latestEnd(leadership) !== undefined || leadership.isEndNoticed === true,
      mayHaveLedOn: mayHaveLedOn(leadership),
      remark: leadership.isAlone ? " (in its own one-member cluster)" : "",
    })),
    spanAt: (place) => spanOf(leaderships[place] as LogLeadership),
    events: [...history.events.map((event) => eventOf(event, history)), ...lossesIn(history)],
    notes: notesOn(history, outline, unread, clock),
    logs: history,
    outline,
  };
}

/**
 * The history's leaderships, made to agree with the status. An open leadership whose leader the
 * status doesn't name gets an uncertain end.
 */
function leadershipsBy(
  { situation, groups }: LogStatus,
  history: LogHistory,
  problems: Report["problems"],
): readonly LogLeadership[] {
  if (groups !== undefined) return history.leaders;
  return history.leaders.map((leadership) => {
    const { name } = leadership.leader;
    const isNamed = situation.leaders.some(({ uuid }) => uuid === name);
    if (leadership.until !== undefined || leadership.isAlone || isNamed) return leadership;
    const failure = problems.find(
      ({ effect, members, until }) =>
        effect === "no-vote" && until === undefined && members.includes(name),
    );
    const until = Math.max(leadership.from, failure?.from ?? historyEnd(history));
    return { ...leadership, until, end: { earliest: until, latest: Infinity } };
  });
}

function electionsOf(history: LogHistory): readonly ReportElection[] {
  // Elections share their lists of votes and candidates, so convert each list only once.
  const votes = new Map<object, ReportElection["votes"]>();
  const names = new Map<object, readonly string[]>();

  return history.elections.map((each) => ({
    at: each.at,
    firstSeen: each.firstSeen,
    loggedAt: each.loggedAt,
    term: each.term,
    candidates: entryOf(names, each.candidates, () => each.candidates.map(({ name }) => name)),
    votes: entryOf(votes, each.votes, () =>
      each.votes.map((it) => ({ from: it.from.name, for: it.for.name, granted: it.granted })),
    ),
    winner: each.winner?.name,
    reason: each.reason,
    confidence: each.confidence,
    cause: each.cause,
    culprit: each.culprit,
    evidence: history.objectFiles.size === 0 ? each.evidence : placesOf(each.evidence, history),
  }));
}

function eventOf(event: MemberEvent, history: LogHistory): ReportEvent {
  const { type, member, at, until = at, shutDownAt } = event;
  const told = {
    type,
    name: member.name,
    at,
    until,
    evidence: placesOf(event.evidence, history),
  };
  return shutDownAt === undefined ? told : { ...told, at: shutDownAt, wasShutDown: true };
}

/** How leaders gave up by their own lines, where no election is seen that could tell it. */
function lossesIn(history: LogHistory): readonly ReportEvent[] {
  const shutdowns = new Set(history.events.map(({ shutDownAt }) => shutDownAt));
  return mapSome(history.elections, ({ earlierLoss }, place): ReportEvent | undefined => {
    if (earlierLoss?.loggedAt === undefined) return undefined;
    const { loggedAt: at, brief, culprit: name = "", evidence } = earlierLoss;
    const isTold = shutdowns.has(at) || history.elections[place - 1]?.loggedAt === at;
    if (isTold || brief === undefined) return undefined;
    const sentence = `${brief}.`;
    return { type: "stepped-down", at, name, sentence, evidence: placesOf(evidence, history) };
  });
}

function endText(leadership: LogLeadership, time: AnswerClock["exact"]): string {
  const { until, end } = leadership;
  const untilLatest = latestEnd(leadership);
  if (until === undefined) return "to the end of the logs";
  if (mayHaveLedOn(leadership)) {
    return `to ${time(until)}; these logs don't show whether it stayed leader`;
  }
  if (untilLatest === undefined) {
    return `to ${time(until)}${leadership.isEndNoticed ? " or earlier" : ""}`;
  }
  const why = end?.isInGap ? "where the logs have a gap" : "where no line shows its end";
  return `to some time between ${time(until)} and ${time(untilLatest)}, ${why}`;
}
