/** Explains why each election began, as far as the logs show, and cites the lines. */
import { displayText, during, listOf } from "#viewer/core/base/index.ts";
import { sharedText } from "../../read/records/shared-names.ts";
import { saidOf } from "../../read/records/wording.ts";
import { shortened } from "../../read/signs/sign-log.ts";
import { timeOfDay } from "../../read/log-time.ts";
import { lacksLines } from "../../read/unread-lines.ts";
import {
  CLOCK_ERROR_MS,
  NOTICE_MS,
  REPEAT_MS,
  RETRY_MS,
  NOTICED_MS,
  SETTLE_MS,
} from "../../read/times.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { IndexedHistory } from "../../history/history.ts";
import type { ProblemFinding } from "#workbench/core/problems/index.ts";
import { diagnosisFrom } from "../log-problems.ts";
import type { ElectionCause, LossContext } from "./causes.ts";
import type { PlainElection } from "../../history/elections.ts";
import { placeOf } from "../../history/events.ts";
import { between, firstFrom, justAfter } from "../../history/fact-index.ts";
import {
  type CauseKind,
  type Reason,
  type LogLeadership,
  type TimedFact,
  latestEnd,
} from "../../history/log-history.ts";
import type { LogMember } from "../../place/members/members.ts";
import { findLeadersBefore, findNewerTerm } from "../../history/lost-leaders.ts";
import { hasWonAlone, majorityAmong, votersAt } from "../../history/majority.ts";
import * as causes from "./causes.ts";

const EVIDENCE_LIMIT = 5;
/** The most facts before an election that are searched. */
const NEAR_LIMIT = 200;
const QUOTED_LINES = 2;
const QUOTE_LIMIT = 160;

/** The causes whose line is the event itself. Others show only in a silence, or afterwards. */
const LOGGED_AT_ONCE: ReadonlySet<CauseKind> = new Set([
  "lost-majority",
  "newer-term",
  "resigned",
  "shutdown",
  "transfer",
]);

const unknown = (reason: string): Reason => ({ reason, confidence: "unknown", evidence: [] });
const LONE_WIN: Reason = {
  reason: "A new member probably led its own one-member cluster before it joined the others.",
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
  const lost = findLeadersBefore(elections, { ...history, ...indexed });
  let previous: Turn | undefined;

  elections.forEach((election, place) => {
    const { at, winner, candidates } = election;
    const turn: Turn = { election, before: lost[place] };
    const cause = detectClusterStart(turn, sources) ?? findCause(turn, previous, sources);
    turn.cause = cause;

    const isAtBeginning = !turn.before && (history.facts[0]?.at ?? at) >= at - NOTICED_MS;

    // Without a direct cause, look for a problem of the replaced leader or, if nobody won, of the
    // candidates.
    const reason =
      cause && !cause.isOnlyTimeout
        ? describeCause(cause, election, sources)
        : previous
          ? (explainByProblem(faults, winner ? [turn.before?.leader] : candidates, at) ?? UNKNOWN)
          : isAtBeginning
            ? FIRST
            : UNKNOWN;

    const crash = cause?.cause === "stopped" && explainByProblem(crashes, [cause.culprit], at);
    const known = crash ? { ...reason, ...crash, confidence: reason.confidence } : reason;
    const found = known === UNKNOWN ? quoteLinesBefore(turn, sources) : known;

    // A leader's shutdown that is logged just before the news leaves no room for another cause.
    const followsShutdown = found.cause === "shutdown" && at - (found.loggedAt ?? 0) <= SETTLE_MS;
    const isUnexplained = election.firstSeen && !followsShutdown;
    Object.assign(election, isUnexplained ? { ...UNSEEN, earlierLoss: found } : found);
    previous = turn;
  });

  for (const election of history.elections.filter(isAlone)) {
    Object.assign(election, LONE_WIN);
  }
}

function explainByProblem(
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

/** Finds what caused an election. The rules are tried in order, and the first that applies wins. */
function findCause(
  { election, before }: Turn,
  previous: Turn | undefined,
  sources: Sources,
): ElectionCause | undefined {
  const { at, candidates } = election;
  if (before === undefined) {
    return detectDisconnect({ from: at - NOTICED_MS, at, candidates }, sources);
  }

  // The previous election, if it failed to replace the same leader.
  const failed = previous?.before === before && !previous.election.winner ? previous : undefined;
  if (failed && isRetry(election, failed, before)) {
    return findCauseOfRetry(election, failed, before, sources);
  }

  const [first] = candidates;
  const loss = buildLossContext(election, before, sources);
  const ledOn = stayedLeader(election, before, sources);
  const fate = causes.leaderFate(loss, ledOn);
  if (fate !== undefined) return fate;
  if (ledOn) return first && causes.candidateCutOff(first, loss);

  const wasCutOff = failed && wasCandidateCutOff(failed, before);
  const rejoin = wasCutOff ? detectRejoin(failed.election, loss, sources) : undefined;
  if (rejoin !== undefined) return rejoin;

  // A leader that starts the next election itself was not lost.
  if (first === before.leader) return detectNewerTerm(before, sources);

  return findCauseOfLoss(election, before, loss, sources);
}

/** Whether an election began because a member other than the leader lost contact. */
function wasCandidateCutOff(turn: Turn, { leader }: LogLeadership): boolean {
  const { cause, culprit } = turn.cause ?? {};
  return culprit !== leader && (cause === "lost-contact" || cause === "lost-majority");
}

/** Whether the election merely repeats one that has just failed, and whose cause is known. */
function isRetry({ at }: PlainElection, failed: Turn, before: LogLeadership): boolean {
  if (failed.cause === undefined || wasCandidateCutOff(failed, before)) return false;
  return at - failed.election.at < RETRY_MS;
}

/** A retry has the cause of the failed election, unless something may have changed in between. */
function findCauseOfRetry(
  { at }: PlainElection,
  failed: Turn,
  before: LogLeadership,
  sources: Sources,
): ElectionCause | undefined {
  const { leader, until = Infinity } = before;
  const { habits, ends, members } = sources.history;

  // If the leader has stepped down since the failed election, that is a new cause.
  const hasEndedSince = failed.election.at < until && until <= at;
  const deposed =
    failed.cause?.culprit !== leader && hasEndedSince && detectNewerTerm(before, sources);
  if (deposed) return deposed;

  // A candidate retries at once, so a long pause may hide a win by a member whose log we lack.
  const mayHaveWon = !habits.namesLeader && ends.size < members.length;
  if (mayHaveWon && at - failed.election.at > NOTICED_MS) return undefined;

  return failed.cause;
}

function buildLossContext(
  { at, candidates }: PlainElection,
  before: LogLeadership,
  { index, history, starts }: Sources,
): LossContext {
  const { leader, until = Infinity } = before;

  // Without a majority, the election may come long after the leader was lost.
  const from = Math.max(before.from, Math.min(at, latestEnd(before) ?? until) - NOTICED_MS);

  // With times in whole seconds, a voter's line may seem to come before the candidate's own.
  const candidacies = candidates.flatMap(
    (one) => index.find(one, at, at + CLOCK_ERROR_MS - 1, isCandidacy)?.at ?? [],
  );
  const stoodAt = candidacies.length > 0 ? Math.min(...candidacies) : at;

  return { leader, from, at: stoodAt, candidates, index, history, starts };
}

/** Whether another member's election failed, and the leader kept running and leading after it. */
function stayedLeader(
  { at, candidates, winner }: PlainElection,
  { leader, until = Infinity, end }: LogLeadership,
  { index }: Sources,
): boolean {
  const next = index.next(leader, at);
  const livesOn = next ? next.at <= until && next.at < (end?.latest ?? until) : until === Infinity;
  return livesOn && winner === undefined && until > at && candidates[0] !== leader;
}

/** Finds why the others lost a leader, if the logs don't show what happened to it. */
function findCauseOfLoss(
  election: PlainElection,
  before: LogLeadership,
  loss: LossContext,
  sources: Sources,
): ElectionCause | undefined {
  const { leader } = before;
  const isConfirmed = isLossConfirmed(election, leader, sources);
  const cause =
    causes.unreachable(loss, isConfirmed) ??
    detectDisconnect(loss, sources) ??
    detectNewerTerm(before, sources);
  if (cause !== undefined || !isConfirmed) return cause;

  // If others hear from the leader after its log ends, the log was just copied earlier.
  const isHeardAgain = sources.lookup.next(`heard ${leader.name}`, election.at) < Infinity;
  return isHeardAgain ? undefined : causes.fellSilent(loss);
}

/** Whether others gave up on the leader too: it was soon replaced, or they stood or voted. */
function isLossConfirmed(
  { at, candidates, votes }: PlainElection,
  leader: LogMember,
  { history, lookup }: Sources,
): boolean {
  const wonAt = lookup.nextWin(at);
  const isReplaced =
    wonAt - at < RETRY_MS && lookup.leadershipsBefore(wonAt).at(-1)?.leader !== leader;

  // A voter that turns the candidate away much later still hears from the leader.
  const isStillFollowed = (): boolean =>
    between(history.signs, at + SETTLE_MS, wonAt).some(({ sign }) => sign.detail === "disrupts");

  return (
    (isReplaced && !isStillFollowed()) ||
    candidates.length > 1 ||
    votes.some((vote) => vote.granted && vote.from !== vote.for)
  );
}

function isCandidacy({ fact }: TimedFact): boolean {
  return fact.role === "candidate" || fact.role === "pre-candidate";
}

/**
 * Detects that a member that was cut off rejoined with a higher term, and so deposed the leader.
 */
function detectRejoin(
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
  const withTerm = term === undefined ? "a higher term" : `term ${term}`;
  const what = `rejoined with ${withTerm}, forcing ${leader.name} to step down`;
  return member && causes.causeBy(member, "returned", "stated", what, said);
}

/**
 * Detects that the leader stepped down on seeing a newer term. Nobody is blamed, because the sender
 * of that term may only have been following another leader.
 */
function detectNewerTerm(before: LogLeadership, { history }: Sources): ElectionCause | undefined {
  const said = findNewerTerm(before, history);
  if (said === undefined) return undefined;
  // The election that this explains may come a whole timeout later.
  const detail = `at ${timeOfDay(said.line.at, said.line.time)}`;
  return { cause: "newer-term", what: said.clause, basis: "stated", detail, evidence: [said.line] };
}

/** Detects that a member logged the loss of its leader, in a line that doesn't name the leader. */
function detectDisconnect(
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
function detectClusterStart(
  { election, before }: Turn,
  sources: Sources,
): ElectionCause | undefined {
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
  const voters = votersAt(history, at);
  const isMajority = voters.isWhole && majorityAmong(voters, { working: owners.size }) === "yes";
  const who = isMajority
    ? "A majority of the members"
    : listOf([...owners].map(({ name }) => name));
  const what = before ? `${who} restarted` : "The cluster started";
  return { cause: "cluster-started", what, basis: "stated", evidence };
}

function describeCause(found: ElectionCause, { at }: PlainElection, sources: Sources): Reason {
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

/** In place of a cause, quotes the last lines about trouble that the first candidate logged. */
function quoteLinesBefore({ election, before }: Turn, { history }: Sources): Reason {
  const {
    at,
    candidates: [candidate],
  } = election;
  const until = firstFrom(history.signs, justAfter(at));
  const from = firstFrom(history.signs, Math.max(before?.from ?? -Infinity, at - NOTICED_MS));
  const lines = history.signs
    .slice(Math.max(from, until - NEAR_LIMIT), until)
    .filter(
      ({ by, sign }) =>
        by === candidate?.name && sign.kind !== "no-majority" && sign.kind !== "leads",
    )
    .slice(-QUOTED_LINES);
  if (lines.length === 0) return UNKNOWN;

  const quotes = lines.map(
    (line) => `"${displayText(shortened(saidOf(line), QUOTE_LIMIT), 2 * QUOTE_LIMIT)}"`,
  );
  const reason = `${UNKNOWN.reason} ${candidate?.name} logged this just before: ${quotes.join(", then ")}.`;
  return { ...UNKNOWN, reason: sharedText(reason), evidence: lines.map(placeOf) };
}
