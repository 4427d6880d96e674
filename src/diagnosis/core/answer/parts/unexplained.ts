/**
 * For trouble without a recognised cause: lists the warnings near it, and says where to read on.
 */
import { displayText, listOf, plural } from "#viewer/core/base/index.ts";
import {
  type FrequentWarning,
  type LogHistory,
  type ReadLogs,
  NOTICE_MS,
  aroundTrouble,
  frequentWarnings,
  hasCauseNear,
  isUndated,
  findNewerTerm,
  unexplainedLoss,
  fileName,
} from "../../logs/index.ts";
import type { Report, ReportProblem, Place } from "../report.ts";
import { type AnswerClock, clockOf } from "../answer-clock.ts";
import { lacksOnlyMajority } from "../final-situation.ts";
import { ASK_AGAIN, REPORT_REPLIES, adviceOnReplies } from "../sources/unchecked-parts.ts";
import { timesText } from "./places.ts";
import type { AnswerStatus } from "./status.ts";
import { lastHandoverIn } from "./handover.ts";
import { leaderNamed } from "./leaders.ts";
import { begun } from "./status-phrases.ts";

interface AnswerWarning {
  /** How often the warning appears, such as “212 times”. */
  readonly often: string;
  readonly place: Place;
  readonly at: number | undefined;
  /** Details such as “new at 16:19:51, in 2 logs”. May be empty. */
  readonly note: string;
  /** The part of `note` that names the writer, if that is not a member. */
  readonly outsider?: string;
  readonly text: string;
  readonly level: FrequentWarning["level"];
  readonly isOver: boolean;
}

export interface Unexplained {
  /** The logs end before the first election is due, so the lack of a leader is no fault yet. */
  readonly isStarting?: true;
  /** Describes the trouble that has no recognised cause. Absent if no trouble is visible. */
  readonly sentence?: string;
  /** The trouble lasts until the end of the logs. */
  readonly lasts?: boolean;
  /** The heading above the warnings. If there are none, it says so or is empty. */
  readonly heading: string;
  readonly warnings: readonly AnswerWarning[];
  /** What to check next. May be empty. */
  readonly check: string;
}

const NO_CAUSE = "Raftglass doesn't recognise the cause.";
const NO_PROBLEM =
  "Raftglass recognises no problem of Raft in these lines. If there is one, check that they " +
  "cover the time when it began.";
const ENDS_EARLY = "The lines end too soon to tell if this lasts: add those that follow.";

const AFTER_HANDOVER =
  "A handover is routine, but no line shows who took over. Add the lines that follow, from every " +
  "member.";
const NO_SUCCESSOR = "Raftglass doesn't recognise why no leader followed the handover.";
const IS_STARTING = "If no leader was elected after this start, add the lines that follow.";

/** The part of an answer for what no problem explains. Undefined if there is nothing to add. */
export function describeUnexplained(report: Report, status: AnswerStatus): Unexplained | undefined {
  const { logs, clock } = report;
  if (logs === undefined) {
    const check = adviceOnStream(report);
    return check === undefined ? undefined : { heading: "", warnings: [], check };
  }

  if (report.isStarting) {
    return {
      heading: "",
      warnings: [],
      ...listWarnings(frequentWarnings(logs), clock),
      check: IS_STARTING,
      isStarting: true,
    };
  }

  const handover = lastHandoverIn(report);
  const isCalm = report.problems.every(({ until }) => until !== undefined);
  if (handover && isCalm && (handover.isFresh || report.leaderlessMembers === undefined)) {
    const found = listWarnings(frequentWarnings(logs), clock);
    return { heading: "", warnings: [], ...found, check: AFTER_HANDOVER };
  }

  const trouble = findTrouble(report, status);
  if (trouble === undefined) return describeWithoutTrouble(logs, report, status);
  return describeTrouble(trouble, logs, report, status);
}

/** What would confirm the health of a cluster whose stream shows nothing wrong. */
function adviceOnStream(report: Report): string | undefined {
  if (lacksOnlyMajority(report)) return report.majorityAdvice;
  if (report.situation.doubt === undefined) return undefined;

  const lacksStates = [...report.cluster.nodes.values()].some(
    ({ isStateless, role }) => isStateless === true && role === "unknown",
  );
  if (lacksStates) return `Have the exporter give every node a “state”, or ${REPORT_REPLIES}.`;

  // Waiting doesn't tell a member that was dead from the start from one whose replies are left out.
  const { unheard, situation, nameOf } = report;
  return unheard === undefined ? ASK_AGAIN : adviceOnReplies(unheard, situation, nameOf);
}

/** Lists the warnings of the whole logs, unless a recognised cause makes them needless. */
function describeWithoutTrouble(
  logs: LogHistory,
  { problems, clock }: Report,
  { state, leaders }: AnswerStatus,
): Unexplained | undefined {
  const isExplained = problems.length > 0 || hasExplainedElection(logs);
  const isGuess = state === "unknown" && problems.length > 0 && problems.every(explainsLittle);
  if (isExplained && !isGuess) return undefined;

  const warnings = frequentWarnings(logs);
  const found = listWarnings(warnings, clock);

  // With a leader and no visible trouble, only a fatal warning is worth a next step.
  const isCalm = leaders.length > 0 && !warnings[0]?.isFatal;
  if (state === "healthy" || isCalm) return found && { ...found, check: "" };
  if (state !== "unknown" || leaders.length > 0 || isGuess) return found;

  const check = [found?.check, NO_PROBLEM].filter(Boolean).join(" ");
  return { heading: "", warnings: [], ...found, check };
}

/** Whether some election has a known cause, other than the cluster's start. */
function hasExplainedElection({ elections }: LogHistory): boolean {
  return elections.some(
    ({ earlierLoss, cause = earlierLoss?.cause }) =>
      cause !== undefined && cause !== "cluster-started",
  );
}

/** A lag that is only probable, or a shutdown, may itself have a cause that a warning shows. */
function explainsLittle({ kind, confidence, label }: ReportProblem): boolean {
  return kind === "behind" ? confidence === "probable" : ["shut down", "leaving"].includes(label);
}

/** Lists the warnings around the trouble, and says what to check if it is ongoing. */
function describeTrouble(
  trouble: UnexplainedTrouble,
  logs: LogHistory,
  report: Report,
  status: AnswerStatus,
): Unexplained {
  const { clock, begin, end, problems } = report;
  const { sentence, at, until } = trouble;
  const span = aroundTrouble(at, until ?? end);
  const found = frequentWarnings(logs, span);

  const from = Math.max(span.from, Math.min(begin, ...found.map((each) => each.at ?? begin)));
  const first = clock.time(from);
  const last = clock.time(Math.min(end, span.to));
  const dated = first === last ? `at ${first}` : `from ${first} to ${last}`;
  const lacksTime = isUndated(end) || found.some((each) => each.at === undefined);
  const when = lacksTime ? "in these lines" : dated;

  // We can tell new warnings from old ones only if the logs begin before the time span.
  const knowsNew = begin < span.from;
  const before = knowsNew ? `also before ${first}` : undefined;

  // Don't claim that there are no warnings if a problem is shown, since it may quote some.
  const none = problems.length > 0 ? "" : `Raftglass found no unusual warnings or errors ${when}.`;
  const lasts = until === undefined;

  return {
    sentence,
    lasts,
    heading: found.length === 0 ? none : `Most frequent warnings and errors ${when}:`,
    warnings: found.map((warning) => describeWarning(warning, clock, before)),
    check: lasts ? suggestChecks(trouble, suggestReading(found, knowsNew), report, status) : "",
  };
}

/** What to read and which logs to add. `readWarning` is for trouble that no line states. */
function suggestChecks(
  { at, place }: UnexplainedTrouble,
  readWarning: string,
  { end, missing, groups }: Report,
  { state }: AnswerStatus,
): string {
  const endsEarly = end - at < NOTICE_MS / 3 && !isUndated(end);
  // If the state is unknown, the headline already asks for the missing logs.
  const asksForLogs = missing.length > 0 && (state !== "unknown" || groups !== undefined);

  const checks = [
    place ? `Read ${fileName(place.file)} from line ${place.line}.` : readWarning,
    endsEarly && ENDS_EARLY,
    asksForLogs && `Add the ${plural(missing.length, "log")} of ${listOf(missing)}, if you can.`,
  ];

  return checks.filter(Boolean).join(" ");
}

/** The warnings of logs in which no line is about Raft. */
export function warningsOf(logs: ReadLogs): Unexplained | undefined {
  const times = [...logs.begins.values(), ...logs.ends.values()].toSorted((a, b) => a - b);
  return listWarnings(frequentWarnings(logs), clockOf(0, times[0] ?? 0, times.at(-1) ?? 0));
}

function listWarnings(
  found: readonly FrequentWarning[],
  clock: AnswerClock,
): Unexplained | undefined {
  if (found.length === 0) return undefined;
  const warnings = found.map((warning) => describeWarning(warning, clock));
  return {
    heading: "Most frequent warnings and errors:",
    warnings,
    check: suggestReading(found, false),
  };
}

interface UnexplainedTrouble {
  readonly sentence: string;
  readonly at: number;
  /** When the trouble ended. Absent if it is ongoing. */
  readonly until?: number;
  /** The line that states the trouble, if there is one. */
  readonly place?: Place;
}

/** Finds unexplained trouble at the end of the logs, or else the last unexplained leader change. */
function findTrouble(report: Report, status: AnswerStatus): UnexplainedTrouble | undefined {
  const { problems, elections, leaders, clock, groups } = report;
  const ongoing = problems.filter(({ until }) => until === undefined);
  if (hasCauseNear(ongoing, report.end, Infinity)) return undefined;

  const isLeaderless = status.leaders.length === 0 && ongoing.length === 0;
  const resignation = isLeaderless ? findLastResignation(report) : undefined;
  if (resignation !== undefined) return resignation;

  // A leaderless group that nobody complains about may have been deleted, which needs no cause.
  const isQuiet = groups?.state === "unknown" && !groups.tally.unknown.some((it) => it.complaint);
  const since = (isQuiet ? undefined : status.since) ?? ongoing[0]?.from;
  if (status.state !== "healthy" && since !== undefined) {
    const sentence = lastHandoverIn(report) ? NO_SUCCESSOR : describeLastStepDown(report);
    return { sentence: sentence ?? NO_CAUSE, at: since };
  }

  const last = status.leaders.length === 0 ? elections.at(-1) : undefined;
  const open = last && leaderNamed(report, "announced", last.at) === undefined ? last : undefined;
  if (open !== undefined && open.winner === undefined && (leaders.at(-1)?.from ?? 0) < open.at) {
    const sentence = `No line shows a winner of the election at ${clock.time(open.at)}.`;
    return { sentence, at: open.at };
  }

  const loss = report.logs && unexplainedLoss(report.logs, problems);
  if (loss === undefined) return undefined;

  const when = `${clock.time(loss.at)}${loss.isSeen ? "" : " or earlier"}`;
  return { ...loss, sentence: `${loss.lostLeader} lost the lead at ${when}. ${NO_CAUSE}` };
}

/** The resignation that ended the last leadership, if its line gives a reason. */
function findLastResignation({
  logs,
  groups,
  leaders,
  clock,
}: Report): UnexplainedTrouble | undefined {
  const facts = groups === undefined ? logs?.facts : undefined;
  const said = facts?.findLast(({ fact }) => fact.trouble === "resigned" && fact.why !== undefined);
  if (said === undefined || said.at < (leaders.at(-1)?.from ?? -Infinity)) return undefined;

  const { owner, at, fact, file, line } = said;
  const when = isUndated(at) ? "" : ` at ${clock.time(at)}`;
  const why = displayText(fact.why ?? "", 100);

  return {
    sentence: `${begun(owner.name)} gave up the lead${when} (${why}).`,
    at,
    place: { file, line },
  };
}

/** Why the last leader stepped down, if its own line says so. */
function describeLastStepDown({ logs, groups }: Report): string | undefined {
  const last = groups === undefined ? logs?.leaders.at(-1) : undefined;
  const said = logs && last && findNewerTerm(last, logs);
  return said && `${said.clause}. Raftglass doesn't recognise what began that term.`;
}

/**
 * Words one warning. `before` is the note for a warning that also occurred before the trouble, and
 * is undefined if the logs don't go back that far.
 */
function describeWarning(
  warning: FrequentWarning,
  clock: AnswerClock,
  before?: string,
): AnswerWarning {
  const { file, line, text, level, count, isRough, isFatal, isNew, isOver, files, at } = warning;
  const first = before !== undefined ? "new at" : count === 1 ? "at" : "first at";
  const later = warning.isUndated ? " or later" : "";
  const outsider =
    warning.outsider && `from ${displayText(warning.outsider, 100)}, not a known member`;

  const notes = [
    isFatal && "fatal",
    before !== undefined && !isNew
      ? before
      : at !== undefined && `${first} ${clock.time(at)}${later}`,
    files > 1 && `in ${files} logs`,
    outsider,
  ];

  const often = `${isRough ? "about " : ""}${timesText(count)}`;
  const note = notes.filter(Boolean).join(", ");
  return {
    often,
    place: { file, line },
    at,
    note,
    text,
    level,
    isOver,
    ...(outsider && { outsider }),
  };
}

function suggestReading(all: readonly FrequentWarning[], knowsNew: boolean): string {
  const found = all.filter(({ outsider }) => outsider === undefined);
  const [top] = found;
  if (top === undefined || top.isOver) return "";
  if (top.isFatal) return `Read ${fileName(top.file)} around line ${top.line}, the fatal one.`;
  const fresh = found.filter(({ isNew, isOver }) => !isOver && (isNew || !knowsNew));
  const [{ file, line, isNewestFirst } = top] = fresh.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  const where = knowsNew && fresh.length > 0 ? ", where the first new warning is" : "";
  const way = isNewestFirst ? "upwards " : "";
  return `Read ${fileName(file)} ${way}from line ${line}${where}.`;
}
