/** Explains why each election began, as far as the logs show, and cites the lines. */
import { during } from "../../../../../core/base/index.ts";
import { sharedText } from "../../read/records/shared-names.ts";
import { timeOfDay } from "../../read/log-time.ts";
import { lacksLines } from "../../read/unread-lines.ts";
import {
  AT_ONCE_MS,
  CLOCK_ERROR_MS,
  NOTICE_MS,
  REPEAT_MS,
  RETRY_MS,
  NOTICED_MS,
  SETTLE_MS,
} from "../../read/times.ts";
import type { Problem } from "../../../../../core/stream/protocol/index.ts";
import type { IndexedHistory } from "../../history/history.ts";
import type { ProblemFinding } from "../../../../../core/problems/index.ts";
import { diagnosisFrom } from "../log-problems.ts";
import type { ElectionCause, LossContext } from "./causes.ts";
import type { PlainElection } from "../../history/elections.ts";
import { between, firstFrom, justAfter } from "../../history/fact-index.ts";
import {
  type CauseKind,
  type Reason,
  type LogLeadership,
  type TimedFact,
  latestEnd,
} from "../../history/log-history.ts";
import type { LogMember } from "../../place/members/members.ts";
import { leadersBefore, newerTermOf } from "../../history/lost-leaders.ts";
import { hasWonAlone } from "../../history/majority.ts";
import * as causes from "./causes.ts";

const EVIDENCE_LIMIT = 5;
/** The most facts before an election that are searched. */
const NEAR_LIMIT = 200;

/** The causes whose line is the event itself. Others show only in a silence, or afterwards. */
const LOGGED_AT_ONCE: ReadonlySet<CauseKind> = new Set([
  "lost-majority",
  "newer-term",
  "resigned",
  "shutdown",
  "slow-apply",
  "transfer",
]);

const unknown = (reason: string): Reason => ({ reason, confidence: "unknown", evidence: [] });
const FOUNDED: Reason = {
  reason: "It probably started a new cluster.",
  confidence: "probable",
  evidence: [],
  cause: "cluster-started",
};
const FIRST = unknown("No earlier election was recognised in these logs.");
const UNKNOWN = unknown("Raftglass doesn't recognise the cause.");
const UNSEEN = unknown("The logs don't show its election.");

type Sources = IndexedHistory & Pick<LossContext, "starts">;

/** An election, and the leadership before it. */
interface Turn {
  readonly election: PlainElection;
  readonly before: LogLeadership | undefined;
  cause?: ElectionCause | undefined;
}

/** Adds a reason to each election, in place. `findings` are the problems of single members. */
export function addReasons(indexed: IndexedHistory, findings: readonly ProblemFinding[]): void {
  const { history, lookup } = indexed;
  const told = (all: ProblemFinding[]) =>
    all.length > 0 ? diagnosisFrom(all, lookup).problems : [];
  const out = findings.filter(({ kind, effect }) => effect === "no-vote" && kind !== "unreachable");
  const faults = told(out);

  // Word a crash loop as a single crash, since the later crashes did not cause the election.
  const fatal = told(out.flatMap((finding) => (finding.isFatal ? { ...finding, count: 1 } : [])));
  const crashes = fatal.map((crash) => ({ ...crash, title: `${crash.members[0]} ${crash.label}` }));

  const starts = history.events.flatMap(({ type, member, at, until = at, evidence }) => {
    const from = type === "restarted" ? at : -Infinity;
    return type === "restarted" || type === "started" ? { member, from, until, evidence } : [];
  });

  const sources = { ...indexed, starts: starts.toSorted((a, b) => a.until - b.until) };
  // A member that led its own one-member cluster replaced nobody.
  const alone = history.leaders.filter(({ isAlone }) => isAlone);
  const isAlone = ({ winner, at }: PlainElection): boolean =>
    alone.some(({ leader, from }) => leader === winner && from >= at && from - at < RETRY_MS);
  const elections = history.elections.filter((election) => !isAlone(election));
  const lost = leadersBefore(elections, { ...history, ...indexed });
  let previous: Turn | undefined;

  elections.forEach((election, place) => {
    const { at, winner, candidates } = election;
    const turn: Turn = { election, before: lost[place] };
    const cause = clusterStarted(turn, sources) ?? causeOf(turn, previous, sources);
    turn.cause = cause;

    // Without a direct cause, look for a problem of the replaced leader or, if nobody won, of the
    // candidates.
    const reason = cause
      ? reasonOf(cause, election, sources)
      : previous
        ? (byProblem(faults, winner ? [turn.before?.leader] : candidates, at) ?? UNKNOWN)
        : ofFirst(turn, sources);

    const crash = cause?.cause === "stopped" && byProblem(crashes, [cause.culprit], at);
    const found = crash ? { ...reason, ...crash, confidence: reason.confidence } : reason;

    // A leader's shutdown that is logged just before the news leaves no room for another cause.
    const followsShutdown = found.cause === "shutdown" && at - (found.loggedAt ?? 0) <= SETTLE_MS;
    const isUnexplained = election.firstSeen && !followsShutdown;
    Object.assign(election, isUnexplained ? { ...UNSEEN, earlierLoss: found } : found);
    previous = turn;
  });

  for (const election of history.elections.filter(isAlone)) {
    Object.assign(election, ledAlone(election, sources));
  }
}

function ledAlone({ winner, at }: PlainElection, { index }: Sources): Reason {
  const win = winner && index.find(winner, at, at + RETRY_MS, ({ fact }) => fact.role === "leader");
  return {
    reason: "A new member probably led its own one-member cluster before it joined the others.",
    confidence: "probable",
    evidence: win ? [win] : [],
    cause: "cluster-started",
  };
}

function byProblem(
  problems: readonly Problem[],
  concerned: readonly (LogMember | undefined)[],
  at: number,
): Reason | undefined {
  const problem = during(problems, at).find(
    (each) => each.until !== at && concerned.some((one) => one && each.members.includes(one.name)),
  );
  if (problem === undefined) return undefined;
  const evidence = problem.evidence.flatMap(({ file, line }) =>
    file && line ? { file, line } : [],
  );
  return { reason: problem.sentence, brief: problem.title, confidence: "probable", evidence };
}

function causeOf(
  turn: Turn,
  previous: Turn | undefined,
  sources: Sources,
): ElectionCause | undefined {
  const { election, before } = turn;
  const { index, history, lookup, starts } = sources;
  const { at, candidates, winner, votes } = election;
  if (before === undefined) return disconnected({ from: at - NOTICED_MS, at, candidates }, sources);

  const { leader, until = Infinity, end } = before;
  const [first] = candidates;
  const failed = previous?.before === before && !previous.election.winner ? previous : undefined;
  const { cause, culprit } = failed?.cause ?? {};
  const wasAlone = culprit !== leader && (cause === "lost-contact" || cause === "lost-majority");
  if (failed?.cause && !wasAlone && at - failed.election.at < RETRY_MS) {
    // If the leader has stepped down since the failed election, that is a new cause.
    const hasEndedSince = failed.election.at < until && until <= at;
    const deposed = culprit !== leader && hasEndedSince && sawNewerTerm(before, sources);
    if (deposed) return deposed;
    // A candidate retries at once, so a long pause may hide a win by a member whose log we lack.
    const mayHaveWon = !history.habits.namesLeader && history.ends.size < history.members.length;
    if (mayHaveWon && at - failed.election.at > NOTICED_MS) return undefined;
    return failed.cause;
  }

  // Without a majority, the election may come long after the leader was lost.
  const from = Math.max(before.from, Math.min(at, latestEnd(before) ?? until) - NOTICED_MS);
  // With times in whole seconds, a voter's line may seem to come before the candidate's own.
  const own = candidates.flatMap(
    (one) => index.find(one, at, at + CLOCK_ERROR_MS - 1, isCandidacy)?.at ?? [],
  );
  const stoodAt = own.length > 0 ? Math.min(...own) : at;
  const loss: LossContext = { leader, from, at: stoodAt, candidates, index, history, starts };
  const next = index.next(leader, at);
  const livesOn = next ? next.at <= until && next.at < (end?.latest ?? until) : until === Infinity;
  const ledOn = livesOn && winner === undefined && until > at && first !== leader;
  const fate = causes.leaderFate(loss, ledOn);
  if (fate !== undefined || ledOn) return fate ?? (first && causes.candidateCutOff(first, loss));

  const back =
    returnedMeanwhile(election, before, loss, sources) ??
    (wasAlone && failed
      ? returned(failed.election, loss, sources)
      : deposedAfterRefusal(loss, sources));

  // A leader that starts the next election itself was not lost.
  if (back !== undefined || first === leader) return back ?? sawNewerTerm(before, sources);
  const wonAt = lookup.nextWin(at);
  const isReplaced =
    wonAt - at < RETRY_MS && lookup.leadershipsBefore(wonAt).at(-1)?.leader !== leader;

  // A voter that turns the candidate away much later still hears from the leader.
  const isStillFollowed = (): boolean =>
    between(history.signs, at + SETTLE_MS, wonAt).some(({ sign }) => sign.detail === "disrupts");

  const isConfirmed =
    (isReplaced && !isStillFollowed()) ||
    candidates.length > 1 ||
    votes.some((vote) => vote.granted && vote.from !== vote.for);

  // If others hear from the leader after its log ends, the log was just copied earlier.
  const isHeardAgain = (): boolean => lookup.next(`heard ${leader.name}`, at) < Infinity;
  return (
    causes.unreachable(loss, isConfirmed) ??
    causes.circumstance(loss) ??
    causes.heartbeatsLost(loss) ??
    disconnected(loss, sources) ??
    sawNewerTerm(before, sources) ??
    (isConfirmed && !isHeardAgain() ? causes.fellSilent(loss) : undefined)
  );
}

function isCandidacy({ fact }: TimedFact): boolean {
  return fact.role === "candidate" || fact.role === "pre-candidate";
}

function rejoined(leader: LogMember, term?: number): string {
  const withTerm = term === undefined ? "a higher term" : `term ${term}`;
  return `rejoined with ${withTerm}, forcing ${leader.name} to step down`;
}

/**
 * Detects that a member that was cut off rejoined with a higher term, and so deposed the leader.
 */
function returned(
  { candidates, term }: PlainElection,
  loss: LossContext,
  { members }: Sources,
): ElectionCause | undefined {
  const { leader, at, index } = loss;
  const own = index.own(leader, at - NOTICED_MS, at + 1);
  const said = own.filter(({ fact }) => fact.type === "outdated" || fact.type === "was-requested");

  // Several members may have been cut off. The leader's own line says which one sent the term.
  const sender = said.find(({ fact }) => fact.type === "outdated")?.fact.other;
  const member = sender === undefined ? candidates[0] : members.named(sender);
  const what = rejoined(leader, term);
  if (said.length > 0) return member && causes.causeBy(member, "returned", "stated", what, said);

  // If the leader logged nothing about it, infer the cause only if it starts the next election.
  if (!member || !index.find(leader, at, at + 1, isCandidacy)) return undefined;
  const tries = index.own(member, at - NOTICED_MS, at).filter(isCandidacy);
  return causes.causeBy(member, "returned", "inferred", what, tries);
}

/**
 * Detects that a member rejoined during the election that it began while it was cut off. Its higher
 * term deposes the leader. Another member then becomes a candidate in that term, and wins.
 */
function returnedMeanwhile(
  { candidates: [first], winner, term, at }: PlainElection,
  before: LogLeadership,
  loss: LossContext,
  { history, index, lookup, members }: Sources,
): ElectionCause | undefined {
  if (first === undefined || winner === undefined || winner === first) return undefined;
  const line = newerTermOf(before, history)?.line;
  if (line === undefined || line.at < at) return undefined;
  if (members.named(line.fact.other ?? "") !== first) return undefined;
  const wonAt = lookup.nextWin(at);
  const winnerStoodAt = index.find(winner, at, wonAt, isCandidacy)?.at ?? wonAt;
  if (winnerStoodAt - line.at <= AT_ONCE_MS) return undefined;
  if (causes.candidateCutOff(first, loss)?.cause !== "lost-contact") return undefined;
  return causes.causeBy(first, "returned", "stated", rejoined(loss.leader, term), [line]);
}

/** Detects that the leader refused a member its vote, and then learned of its higher term. */
function deposedAfterRefusal(
  { leader, from, at, index }: LossContext,
  { members }: Sources,
): ElectionCause | undefined {
  const refusals = new Map<LogMember, TimedFact>();
  for (const line of index.own(leader, from, at)) {
    const { fact } = line;
    if (fact.type === "voted" && !fact.granted) refusals.set(members.named(fact.other), line);
    if (fact.type !== "outdated" || line.at === at) continue;
    const culprit = members.named(fact.other);
    const refusal = refusals.get(culprit);
    const what = rejoined(leader);
    if (refusal) return causes.causeBy(culprit, "returned", "inferred", what, [refusal, line]);
  }

  return undefined;
}

/**
 * Detects that the leader stepped down on seeing a newer term. Nobody is blamed, because the sender
 * of that term may only have been following another leader.
 */
function sawNewerTerm(before: LogLeadership, { history }: Sources): ElectionCause | undefined {
  const said = newerTermOf(before, history);
  if (said === undefined) return undefined;
  // The election that this explains may come a whole timeout later.
  const detail = `at ${timeOfDay(said.line.at, said.line.time)}`;
  return { cause: "newer-term", what: said.clause, basis: "stated", detail, evidence: [said.line] };
}

/** Detects that a member logged the loss of its leader, in a line that doesn't name the leader. */
function disconnected(
  {
    leader,
    from,
    at,
    candidates,
  }: Pick<LossContext, "from" | "at" | "candidates"> & Partial<LossContext>,
  { history: { facts }, members }: Sources,
): ElectionCause | undefined {
  const until = firstFrom(facts, justAfter(at));
  const near = facts.slice(Math.max(firstFrom(facts, from), until - NEAR_LIMIT), until);
  const said = near.filter(({ fact }) => fact.isDisconnected);
  const first = said.find(({ owner }) => owner === candidates[0]) ?? said[0];
  if (first === undefined) return undefined;

  const lines = said.filter(({ owner }) => owner === first.owner);
  if (!first.fact.isShutDown) {
    const what = `${first.owner.name} lost its connection to the leader`;
    return { cause: "unreachable", what, basis: "hinted", evidence: lines };
  }

  // A leader that shuts down closes its connections soon after, which shows who it was.
  const after = facts.slice(firstFrom(facts, first.at), firstFrom(facts, first.at + NOTICE_MS / 2));
  const closed = after.find(({ fact }) => fact.loss === "closed");
  const culprit = leader ?? (closed?.fact.other ? members.named(closed.fact.other) : undefined);
  const who = leader?.name ?? (culprit ? `The leader, probably ${culprit.name},` : "The leader");
  const basis = culprit === leader ? "stated" : "inferred";
  const evidence = lines.concat(closed ?? []);

  return { cause: "shutdown", culprit, what: `${who} was shut down`, basis, evidence };
}

/** Detects that the cluster started, or that a majority including the leader restarted. */
function clusterStarted({ election, before }: Turn, sources: Sources): ElectionCause | undefined {
  const { at, candidates } = election;
  const { starts, index, history } = sources;
  const recent = during(starts, Math.max(before?.from ?? -Infinity, at - REPEAT_MS), at + 1).filter(
    ({ from, until }) => until < at + 1 && (before === undefined || from > -Infinity),
  );

  // With times in whole seconds, only the line order shows that a candidacy came before a restart.
  const stoodFirst = (one: LogMember): boolean => {
    const own = index.own(one, at, at + 1);
    return (
      own.some(isCandidacy) &&
      own.findLastIndex(isCandidacy) < own.findIndex(({ fact }) => fact.type === "started")
    );
  };
  if (recent.length === 0 || candidates.some(stoodFirst)) return undefined;

  // Count only members that were down together with the leader, to rule out a rolling restart.
  const own = recent.findLast(({ member }) => member === before?.leader);
  const stopsBefore = (a: (typeof recent)[number], b: typeof a): boolean =>
    (index.last(a.member, a.until - 1)?.at ?? a.until) < b.until;
  const down = recent.filter(
    (one) => !before || (own && stopsBefore(one, own) && stopsBefore(own, one)),
  );
  const owners = new Set(down.map(({ member }) => member));
  const isPossible = before ? owners.size > 1 : (history.leaders[0]?.from ?? at) >= at;
  if (!isPossible || 2 * owners.size <= history.ends.size) return undefined;

  // Rule 1: members without a log can't be assumed to have started too.
  if (!before && 2 * owners.size <= history.members.length) return undefined;
  if (owners.size === 1 && !history.areAllMembersKnown && !hasWonAlone(history)) return undefined;

  const evidence = recent.flatMap((start) => start.evidence.slice(-1));
  const what = before ? "A majority of the members restarted" : "The cluster started";
  return { cause: "cluster-started", what, basis: "stated", evidence };
}

function reasonOf(found: ElectionCause, { at }: PlainElection, sources: Sources): Reason {
  const { cause, culprit, what, detail, basis, evidence } = found;
  // A cause is proven only if no other one can hide in lines that were not read.
  const doubt = sources.isTimeGuessed
    ? "a clock offset is a guess"
    : lacksLines(sources.history, at - RETRY_MS, at + RETRY_MS) && "some lines could not be read";
  const caveat = basis === "stated" && doubt ? ` (probably: ${doubt})` : "";
  const hedge = basis === "hinted" ? ", which is probably the cause" : caveat;

  return {
    reason: sharedText(`${what}${detail === undefined ? "" : ` (${detail})`}${hedge}.`),
    // The brief form has no room for a caveat, and would claim too much without it.
    ...(caveat === "" && { brief: sharedText(what) }),
    confidence: basis === "stated" && !doubt ? "proven" : "probable",
    loggedAt: LOGGED_AT_ONCE.has(cause) ? evidence[0]?.at : undefined,
    evidence: evidence.slice(0, EVIDENCE_LIMIT),
    cause,
    ...(culprit !== undefined && { culprit: culprit.name }),
  };
}

/**
 * The reason for the first election in the logs, if no cause was found. It names the leader that
 * the candidate lost, because no other line may do so.
 */
function ofFirst({ election, before }: Turn, { history, index }: Sources): Reason {
  const { at } = election;
  const [candidate] = election.candidates;
  if (!before) {
    if ((history.facts[0]?.at ?? at) >= at - NOTICED_MS) return FIRST;
    // The node that the others join need not be the first to start.
    const followsLoneWin = history.leaders.some(({ isAlone, from }) => isAlone && from < at);
    return followsLoneWin && election.term === 1 ? FOUNDED : UNKNOWN;
  }

  const near = candidate && index.own(candidate, at - CLOCK_ERROR_MS, at + CLOCK_ERROR_MS);
  const loss = near?.find(({ fact }) => before.leader.names.includes(fact.lost ?? ""));
  if (loss === undefined || loss.owner === before.leader) return UNKNOWN;

  const reason = `${loss.owner.name} heard no more from ${before.leader.name}. ${UNKNOWN.reason}`;
  return { ...UNKNOWN, reason, evidence: [loss] };
}
