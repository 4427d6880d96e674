/** The report that logs give. */
import { firstIndexWhere } from "../../base/index.ts";
import {
  type LogElection,
  type LogHistory,
  type MemberEvent,
  diagnosisOf,
  firstChangeAfter,
  historyEnd,
  statusAt,
  latestEnd,
  mayHaveLedOn,
  placesOf,
} from "../../logs/index.ts";
import type { Report, ReportElection, ReportEvent } from "../report.ts";
import { type AnswerClock, clockOf } from "../answer-clock.ts";
import { type UnreadLines, notesOn } from "./log-notes.ts";

type Reign = LogHistory["leaders"][number];
type Minority = Report["problems"][number];

/** Followed logs bring their own diagnosis, and `now`: the time up to which they are quiet. */
export function reportOfLogs(
  history: LogHistory,
  unread: UnreadLines,
  { problems, lastSigns } = diagnosisOf(history),
  now = 0,
): Report {
  const { facts } = history;
  const end = historyEnd(history);
  const minorities = problems
    .filter(({ kind, effect }) => kind === "no-majority" && effect !== "risk")
    .toSorted((a, b) => a.from - b.from);
  const status = statusAt(history, problems, Math.max(end, now));
  const begin = facts[0]?.at ?? end;
  const clock = clockOf(0, begin, end, !status.cluster.origin?.zoneAssumed);
  const { fact: last, owner } = facts.at(-1) ?? {};
  const diedLater = last?.type === "trouble" && last.mayBeLater ? owner : undefined;
  const spanOf = (reign: Reign): string =>
    spanText(reign, minorities, clock) +
    (reign.leader === diedLater && reign.until === end ? " or later" : "");
  return {
    system: facts[0]?.system,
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
    leaders: history.leaders.map((reign) => ({
      name: reign.leader.name,
      term: reign.term,
      from: reign.from,
      until: latestEnd(reign) ?? reign.until,
      endedUnseen: latestEnd(reign) !== undefined,
      mayHaveLedOn: mayHaveLedOn(reign),
      remark: reign.isAlone ? " (in its own one-member cluster)" : "",
      span: () => spanOf(reign),
    })),
    events: history.events.map((event) => eventOf(event, history)),
    notes: notesOn(history, unread, clock),
    logs: history,
  };
}

function electionsOf(history: LogHistory): readonly ReportElection[] {
  // Elections share their lists of votes and of candidates.
  const named = new Map<LogElection["votes"], ReportElection["votes"]>();
  for (const { votes } of history.elections)
    if (!named.has(votes))
      named.set(
        votes,
        votes.map((vote) => ({ from: vote.from.name, for: vote.for.name, granted: vote.granted })),
      );
  const lists = new Map<LogElection["candidates"], readonly string[]>();
  for (const { candidates } of history.elections)
    if (!lists.has(candidates))
      lists.set(
        candidates,
        candidates.map(({ name }) => name),
      );
  return history.elections.map((each) => ({
    at: each.at,
    term: each.term,
    candidates: lists.get(each.candidates) ?? [],
    votes: named.get(each.votes) ?? [],
    winner: each.winner?.name,
    reason: each.reason,
    confidence: each.confidence,
    cause: each.cause,
    culprit: each.culprit,
    evidence: history.objectFiles.size === 0 ? each.evidence : placesOf(each.evidence, history),
  }));
}

function eventOf(event: MemberEvent, history: LogHistory): ReportEvent {
  const { type, member, at, until = at } = event;
  const told = { type, name: member.name, at, until, evidence: placesOf(event.evidence, history) };
  if (type !== "restarted") return told;
  const { times, kinds } = history.statuses;
  let last = firstChangeAfter(history.statuses, at) - 1;
  while (last >= 0 && kinds[last]?.member !== member) last -= 1;
  if (kinds[last]?.status.why !== "shutdown") return told;
  return { ...told, at: times[last] ?? at, wasShutDown: true };
}

function spanText(reign: Reign, minorities: readonly Minority[], { exact }: AnswerClock): string {
  return `${exact(reign.from)} ${endText(reign, exact)}${minorityText(reign, minorities, exact)}`;
}

function minorityText(
  { from, until = Infinity }: Reign,
  minorities: readonly Minority[],
  time: AnswerClock["exact"],
): string {
  const isLater = (index: number): boolean => (minorities[index]?.from ?? 0) > from;
  const lost = minorities[firstIndexWhere(0, minorities.length, isLater)];
  if (lost === undefined || lost.from >= until) return "";
  const { from: begin, until: end = Infinity } = lost;
  return `; no majority from ${time(begin)}${end < until ? ` to ${time(end)}` : ""}`;
}

function endText(reign: Reign, time: AnswerClock["exact"]): string {
  const [{ until, end }, untilLatest] = [reign, latestEnd(reign)];
  if (until === undefined) return "to the end of the logs";
  if (mayHaveLedOn(reign))
    return `to ${time(until)}; these logs don't show whether it stayed leader`;
  if (untilLatest === undefined) return `to ${time(until)}`;
  const why = end?.isInGap ? "where the logs have a gap" : "while its log is silent";
  return `to some time between ${time(until)} and ${time(untilLatest)}, ${why}`;
}
