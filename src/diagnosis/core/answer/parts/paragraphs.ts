/** The history in words. Failed elections in a row are one paragraph, and so is a time of churn. */
import { countOf, groupBy, listOf } from "#viewer/core/base/index.ts";
import {
  type FailedRun,
  byFirstAttempt,
  failedCount,
  failedRuns,
  firstFrom,
  placesOf,
  isStreak,
  hasCauseNear,
  isInChurn,
  leadershipFrom,
  lastBy,
} from "../../logs/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { winSentence, CAUSE_UNKNOWN } from "#workbench/core/history/detect/incidents/index.ts";
import type { Report, ReportElection, ReportEvent, Place } from "../report.ts";
import { type PlaceRange, placeRanges, timesText } from "./places.ts";
import { timeOf } from "./status-phrases.ts";
import { leaderNamed, namedLeaderText } from "./leaders.ts";
import { SKIPPED_TERMS } from "../../logs/history/open-leadership.ts";

export interface AnswerParagraph {
  readonly at: number;
  /** In a terminal, each sentence begins a new line. */
  readonly sentences: readonly string[];
  /** The log lines that show the paragraph, such as “etcd-2.log:1985 to 2760”. */
  readonly places: readonly PlaceRange[];
  /** The member's name, if the paragraph is just that member's restart. */
  readonly restarted?: string;
  /** The member's name, if the paragraph is its removal from the cluster. */
  readonly removed?: string;
}

export interface AnswerHistory {
  readonly paragraphs: readonly AnswerParagraph[];
  /** The totals, such as “1 leader, 124 failed elections”. */
  readonly summary: string;
}

export function answerHistoryIn(report: Report): AnswerHistory {
  const elections = dropRepeatedReasons(report);
  const churns = report.problems.filter(({ kind }) => kind === "churn");
  const counted = report.leaderChanges && new Set(report.leaderChanges.map(({ begin }) => begin));

  const findChurn = (at: number): Problem | undefined => {
    const won = leadershipFrom(report.leaders, at)?.from ?? Number.NaN;
    // A leader change that a crash or a handover explains is not part of the churn.
    if (counted?.has(won) === false) return undefined;
    return churns.find((churn) => isInChurn(won, churn));
  };

  const all = failedRuns({ ...report, elections });
  const lastAttempts = new Map(all.map(({ win }) => [win?.election, win?.attempt]));

  const wins = elections
    .filter(({ winner }) => winner !== undefined)
    .map((win) => {
      const last = lastAttempts.get(win);
      return last
        ? { ...win, at: last.at, reason: "", evidence: citedPlaces([last], report) }
        : win;
    });

  const runs = all.filter(({ at }) => at < (findChurn(at)?.from ?? Infinity));
  const failures = runs
    .flatMap(byFirstAttempt)
    .map((run) => describeFailures(run, report))
    .toSorted((a, b) => a.at - b.at);

  const paragraphs = [
    ...[...groupBy(wins, ({ at }) => findChurn(at))].flatMap(([churn, own]) =>
      churn === undefined
        ? own.map((win) => describeWin(win, report))
        : describeChurn(churn, own, report),
    ),
    ...failures,
    ...describeNamedLeaders(report, failures),
    ...report.events.flatMap((event) => describeEvent(event, report)),
    ...report.problems.filter(isNewBeginning).map(describeProblem),
  ].toSorted((a, b) => a.at - b.at);

  const failed = failedCount({ ...report, elections });
  const more = failed > 0 ? `, ${countOf(failed, "failed election")}` : "";
  const summary = countOf(report.leaders.length, "leader") + more;
  return { paragraphs: joinRestarts(paragraphs, report), summary };
}

export function citedPlaces(all: readonly { place?: Place | undefined }[], { logs }: Report) {
  const places = all.flatMap(({ place }) => place ?? []);
  return logs === undefined ? places : placesOf(places, logs);
}

/**
 * Paragraphs for leaders known only from an announcement or a step-down. One is left out if
 * the preceding paragraph of failed elections already mentions it.
 */
function describeNamedLeaders(
  report: Report,
  failures: readonly AnswerParagraph[],
): readonly AnswerParagraph[] {
  const news = (report.logs?.namedLeaders ?? []).filter(
    ({ how }) => how === "announced" || how === "stepped down",
  );

  return news.flatMap((named, place) => {
    const { at, file, line, how, name } = named;
    const sentence = namedLeaderText(named);
    // Every member logs the same announcement, so keep only the first.
    if (news[place - 1]?.name === name && news[place - 1]?.how === how) return [];
    const before = lastBy(failures, at);
    const isTold = before?.sentences.some((each) => each.includes(sentence.slice(0, -1)));
    return isTold ? [] : { at, sentences: [sentence], places: [{ file, line }] };
  });
}

function isNewBeginning({ kind }: Problem): boolean {
  return kind === "forced-cluster" || kind === "restored";
}

/**
 * The elections, without the reasons that a problem or the preceding failed attempt already gives.
 */
function dropRepeatedReasons(report: Report): readonly ReportElection[] {
  const { problems, elections } = report;
  const beginnings = problems.filter(isNewBeginning);

  // Failed elections in a row are told together, with the reason of the first.
  let firstSinceWin = elections[0];
  return elections.map((election, index) => {
    const { at, winner, confidence, candidates } = election;
    const previous = elections[index - 1];
    if (previous?.winner !== undefined) firstSinceWin = election;
    if (election.firstSeen) return election;

    const before = previous?.at ?? -Infinity;
    const isRetry =
      report.isOfLogs && previous?.winner === undefined && previous?.reason === election.reason;
    const isTold = isRetry && firstSinceWin?.reason === election.reason;
    if (winner !== undefined && isTold && confidence !== "unknown") {
      const first = firstFrom(report.attempts, at);
      const tries = report.attempts.slice(first, first + candidates.length);
      const own = tries.filter(({ candidate }) => candidate === winner).slice(0, 1);
      return { ...election, reason: "", evidence: citedPlaces(own, report) };
    }

    if (winner !== undefined && beginnings.some(({ from }) => from > before && from <= at)) {
      return { ...election, reason: "", evidence: [] };
    }

    const isExplained = confidence === "unknown" && hasCauseNear(problems, at, at);
    if (!isExplained || election.reason === "" || candidates.length === 0) return election;

    // If the logs begin with the win, they don't show who started the election.
    const isSeen = winner === undefined || leadershipFrom(report.leaders, at)?.from !== at;
    // Name only the first candidate, since the others may have joined much later.
    return { ...election, reason: isSeen ? startText(election) : "", evidence: [] };
  });
}

function startText({ candidates }: ReportElection): string {
  return `${candidates[0]} started an election.`;
}

function describeProblem({ from, sentence, evidence: [first] }: Problem): AnswerParagraph {
  const { file, line } = first ?? {};
  const places = file === undefined || line === undefined ? [] : [{ ...first, file, line }];
  return { at: from, sentences: [sentence], places };
}

/** Merges consecutive restarts of one member, so that a crash loop doesn't fill the history. */
function joinRestarts(
  paragraphs: readonly AnswerParagraph[],
  { clock }: Report,
): readonly AnswerParagraph[] {
  const rows: [AnswerParagraph, ...AnswerParagraph[]][] = [];
  for (const paragraph of paragraphs) {
    const row = rows.at(-1);
    if (paragraph.restarted !== undefined && row?.[0].restarted === paragraph.restarted) {
      row.push(paragraph);
    } else {
      rows.push([paragraph]);
    }
  }

  return rows.map((row) => {
    const { at, restarted } = row[0];
    const { length } = row;
    if (length === 1) return row[0];
    const until = clock.time(row.at(-1)?.at ?? at);
    const sentences = [`${restarted} restarted ${timesText(length)}, until ${until}.`];
    return { at, sentences, places: placeRanges(row.flatMap(({ places }) => places)) };
  });
}

/** The paragraph for a win. A winner that was only heard of may have been elected long before. */
function describeWin(election: ReportElection, report: Report): AnswerParagraph {
  const { at, term, winner, firstSeen, evidence } = election;
  if (!firstSeen || winner === undefined) return describeElection(election, report);
  const sentence = winSentence({ winner, term, shownBy: "sight" });
  return { at, sentences: [sentence, reasonText(election, at, report)], places: evidence };
}

/** Words a reason that follows its election in a row at `at`, with its own time if that differs. */
function reasonText(election: ReportElection, at: number, { clock }: Report): string {
  const { reason, confidence, loggedAt } = election;
  if (confidence === "unknown") return reason;
  const time = loggedAt === undefined ? undefined : clock.time(loggedAt);
  const isTold = time === undefined || time === clock.time(at) || reason.includes(time);
  return isTold ? `Reason: ${reason}` : `Reason, logged at ${time}: ${reason}`;
}

/**
 * The paragraph for one election. `news` replaces "No winner was logged" if a leader was announced.
 */
function describeElection(
  election: ReportElection,
  report: Report,
  news?: string,
): AnswerParagraph {
  const { at, term, candidates, votes, winner, rounds, reason, evidence } = election;
  const inTerm = term === undefined ? "" : ` in term ${term}`;
  const voters = votes
    .filter((vote) => vote.granted && vote.for === winner)
    .map(({ from }) => from);
  const stood = candidates.length === 0 ? "" : ` Candidates: ${candidates.join(", ")}.`;

  const result =
    winner === undefined
      ? `${news ?? `No winner was logged${inTerm}.`}${stood}`
      : winSentence({ winner, term, voters, rounds });

  // A row stands under the time of its first sentence.
  if (!report.isOfLogs || reason === startText(election)) {
    const inOrder = reason === CAUSE_UNKNOWN ? [result, reason] : [reason, result];
    const sentences = reason === "" ? [result] : inOrder;
    if (election.isCauseOlder) sentences.push("The leader may have been lost before this time.");
    return { at: election.causedAt ?? at, sentences, places: evidence };
  }

  const won = leadershipFrom(report.leaders, at);
  const isDated = won !== undefined && won.name === winner && won.term === term && !won.beganUnseen;
  const resultAt = isDated ? won.from : at;
  const sentences = reason === "" ? [result] : [result, reasonText(election, resultAt, report)];

  return { at: resultAt, sentences, places: evidence };
}

/**
 * The paragraph for failed elections in a row, such as “b and c tried to get elected 7 times, in
 * terms 3 to 9, until 10:01:12. No winner was logged.”
 */
function describeFailures(run: FailedRun<ReportElection>, report: Report): AnswerParagraph {
  const { at, lastAt, elections, attempts } = run;
  const [first = run.win?.election] = elections;
  const tried = new Set(attempts.map((each) => each.candidate));

  // An election also lists those who joined it after the run, even the later winner. So name a
  // member that has a log only if one of these attempts is its own.
  const hasTried = (name: string): boolean =>
    tried.size === 0 || tried.has(name) || report.missing.includes(name);
  const stood = elections.flatMap((each) => each.candidates).filter(hasTried);
  const names = [...new Set([...stood, ...tried])];

  const next = report.attempts[firstFrom(report.attempts, lastAt + 1)]?.at;
  const news = leaderNamed(report, "announced", at, next);

  const count = attempts.length || elections.reduce((sum, it) => sum + (it.tries?.all ?? 1), 0);
  const isOne = !isStreak(run) && count <= Math.max(1, names.length);
  if (first !== undefined && elections.length > 0 && isOne) {
    return describeElection(
      { ...first, candidates: first.candidates.filter(hasTried) },
      report,
      news,
    );
  }

  const summary = summarizeAttempts(run, names, count, report);
  const outcome = describeOutcome(run, count, news);
  // An unknown cause is worth a sentence only if it quotes the lines before the election.
  const isTold =
    first !== undefined && (first.confidence !== "unknown" || first.reason.endsWith('".'));
  const why = isTold ? first : undefined;

  return {
    at,
    sentences: [`${summary} ${outcome}`, ...(why ? [reasonText(why, at, report)] : [])],
    places: [...(why?.evidence ?? []), ...placeRanges(citedPlaces(attempts, report))],
  };
}

/** Says who tried to get elected, how often, in which terms and until when. */
function summarizeAttempts(
  run: FailedRun<ReportElection>,
  names: readonly string[],
  count: number,
  report: Report,
): string {
  const { elections, attempts } = run;

  // Include the attempts' terms too, because a late candidacy belongs to no election.
  const votes = attempts.filter(({ stage }) => stage === "vote");
  const terms = [...elections, ...votes]
    .flatMap(({ term }) => term ?? [])
    .toSorted((a, b) => a - b);
  const lowest = terms[0];
  const highest = terms.at(-1);
  const inTerm = count === 1 && lowest !== undefined ? `, in term ${lowest}` : "";
  const inTerms = lowest === highest ? inTerm : `, in terms ${lowest} to ${highest}`;

  // Without the candidates' own lines, or where terms are skipped, some tries may be missing.
  const mayLack =
    attempts.every(({ stage }) => stage === "hearsay") ||
    (highest ?? 0) - (lowest ?? 0) >= 2 * count;
  const often = `${mayLack ? "at least " : ""}${timesText(count)}`;

  // If the next leader's term is far higher, the lines of later tries may have been cut out.
  const nextTerm = leadershipFrom(report.leaders, run.lastAt)?.term ?? 0;
  const later =
    report.isOfLogs && nextTerm > (highest ?? Infinity) + SKIPPED_TERMS ? " or later" : "";
  const until = run.lastAt === run.at ? "" : `, until ${report.clock.time(run.lastAt)}${later}`;
  return `${listOf(names) || "Members"} tried to get elected ${often}${inTerms}${until}.`;
}

/** Says how the attempts ended. `news` is the sentence about a leader that was announced. */
function describeOutcome(run: FailedRun<ReportElection>, count: number, news?: string): string {
  const lost = run.attempts.filter(({ outcome }) => outcome === "lost").length;
  const open = count - failedCount(run) - lost;
  const undecided = open === 0 || news ? "" : ` ${countOf(open, "attempt")} had no result yet.`;
  return `${news ?? "No winner was logged."}${undecided}`;
}

function describeChurn(
  churn: Problem,
  wins: readonly ReportElection[],
  report: Report,
): AnswerParagraph {
  const counted: readonly Pick<ReportElection, "at" | "winner">[] =
    report.leaderChanges
      ?.map(({ begin, uuid }) => ({ at: begin, winner: report.nameOf(uuid) }))
      .filter(({ at }) => isInChurn(at, churn)) ?? wins;

  const at = counted[0]?.at ?? 0;
  const until = counted.at(-1)?.at ?? 0;
  const winners = [...groupBy(counted, ({ winner }) => winner)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([name, own], index) => `${name} ${index === 0 ? "won " : ""}${timesText(own.length)}`);

  const changes =
    report.leaderChanges === undefined
      ? `${countOf(counted.length, "election")} with a winner`
      : countOf(counted.length, "leader change");

  const last = timeOf(until, !wins.at(-1)?.firstSeen, report);
  const sentences = [`${changes}, until ${last}. ${listOf(winners)}.`];
  return { at, sentences, places: placeRanges(wins.flatMap(({ evidence }) => evidence)) };
}

function describeEvent(event: ReportEvent, { clock, logs }: Report): AnswerParagraph | [] {
  const { type, name, at, until = at, wasShutDown, evidence: places } = event;
  const told = (what: string): AnswerParagraph => ({ at, sentences: [`${name} ${what}.`], places });
  if (event.sentence !== undefined) return { at, sentences: [event.sentence], places };
  if (type === "started") return [];
  if (type === "added") return told("was added");

  if (type === "removed") {
    const how = event.wasLeader === true ? "left the cluster while it was leader" : "was removed";
    return { ...told(how), removed: name };
  }

  if (type === "lost-contact") {
    const end = until > at ? `, until ${clock.time(until)}${logs ? " or earlier" : ""}` : "";
    const whom = logs?.areAllMembersKnown === false ? "the others" : "a majority";
    return told(`probably had no contact with ${whom}${end}`);
  }

  // Without a shutdown we don't know when the member stopped, so date the paragraph by its restart.
  if (wasShutDown !== true) return { ...told("restarted"), at: until, restarted: name };
  return told(`was shut down, and started again at ${clock.time(until)}`);
}
