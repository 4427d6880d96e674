/** Explains why each election began, as far as the logs show, and cites the lines. */
import { during, extended, listOf } from "../../../base/index.ts";
import { sharedText } from "../../read/records/shared-names.ts";
import { lacksLines } from "../../read/unread-lines.ts";
import {
  CLOCK_ERROR_MS,
  NOTICED_MS,
  NOTICE_MS,
  REPEAT_MS,
  RETRY_MS,
  STARTING_MS,
} from "../../read/times.ts";
import type { Problem } from "../../../stream/protocol/index.ts";
import type { IndexedHistory } from "../../history/history.ts";
import { type Cause, INFERRED, type LostLeader, fateOf, unheard, unreachable } from "./causes.ts";
import { circumstance, disconnected, fellSilent } from "./circumstances.ts";
import { disturbed, isCandidate, leadsOn, lonely, returnedOf } from "./returns.ts";
import type { PlainElection } from "../../history/elections.ts";
import { type FactIndex, firstFrom, firstReignFrom } from "../../history/fact-index.ts";
import {
  type LogHistory,
  type Reason,
  type Reign,
  type TimedFact,
  latestEnd,
} from "../../history/log-history.ts";
import type { LogMember } from "../../place/members/members.ts";
import { leadersBefore } from "../../history/lost-leaders.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";

const EVIDENCE_LIMIT = 5;

const FIRST: Reason = {
  reason: "No earlier election was recognised in these logs.",
  confidence: "unknown",
  evidence: [],
};
const ALONE: Reason = {
  reason: "A new member probably led its own one-member cluster before it joined the others.",
  confidence: "probable",
  evidence: [],
  cause: "cluster-started",
};
const UNKNOWN: Reason = {
  reason: "Raftglass doesn't recognise the cause.",
  confidence: "unknown",
  evidence: [],
};

type ReasonSources = Omit<LogHistory, "members"> & IndexedHistory;

/** `faults` keep a member from voting, and say why; `crashes` are the first of each. */
export type Faults = Record<"faults" | "crashes", readonly Problem[]>;

/** Changes the history's elections in place. */
export function addReasons(indexed: IndexedHistory, { faults, crashes }: Faults): void {
  const { history, index } = indexed;
  const sources = { ...history, ...indexed };
  // A member that led its own one-member cluster replaced nobody.
  const alone = history.leaders.filter(({ isAlone }) => isAlone);
  const isAlone = ({ winner, at }: PlainElection): boolean =>
    alone.some(({ leader, from }) => leader === winner && from >= at && from - at < RETRY_MS);
  const elections = history.elections.filter((election) => !isAlone(election));
  const lostLeaders = leadersBefore(elections, sources);
  const starts = besideElections(history.facts).filter(({ fact }) => fact.type === "started");
  let previous: Explained | undefined;
  elections.forEach((election, place) => {
    const { at, winner, candidates } = election;
    const before = lostLeaders[place];
    const cause = causeOf({ election, before, previous, starts }, sources);
    previous = { election, before, cause };
    if (cause !== undefined) {
      const crash = cause.cause === "stopped" && byProblem(crashes, [cause.culprit], at);
      const reason = reasonOf(doubted(cause, at, sources), starters(election, index));
      Object.assign(election, reason, crash && { ...crash, confidence: reason.confidence });
    } else if (place === 0) Object.assign(election, unknown(election, before, sources));
    // A member with a problem asks in vain; a leader with one is replaced.
    else
      Object.assign(
        election,
        byProblem(faults, winner ? [before?.leader] : candidates, at) ?? UNKNOWN,
      );
  });
  for (const election of history.elections.filter(isAlone)) Object.assign(election, ALONE);
}

function byProblem(
  problems: readonly Problem[],
  concerned: readonly (LogMember | undefined)[],
  at: number,
): Reason | undefined {
  const problem = during(problems, at).find(
    ({ members, until }) =>
      until !== at && concerned.some((one) => one && members.includes(one.name)),
  );
  if (problem === undefined) return undefined;
  const evidence = problem.evidence.flatMap(({ file, line }) =>
    file && line ? { file, line } : [],
  );
  return { reason: problem.sentence, brief: problem.title, confidence: "probable", evidence };
}

/** A cause is proven only if no other one can hide in lines that were not read. */
function doubted(cause: Cause, at: number, sources: ReasonSources): Cause {
  const doubt = sources.isTimeGuessed
    ? "a clock offset is a guess"
    : lacksLines(sources, at - RETRY_MS, at + RETRY_MS) && "some lines could not be read";
  return cause.isProven && doubt ? { ...cause, isProven: false, doubt } : cause;
}

interface Explained {
  readonly election: PlainElection;
  readonly before: Reign | undefined;
  readonly cause: Cause | undefined;
}

interface Situation extends Omit<Explained, "cause"> {
  readonly previous: Explained | undefined;
  readonly starts: readonly TimedFact[];
}

function causeOf(situation: Situation, sources: ReasonSources): Cause | undefined {
  const { index } = sources;
  const { election, before, previous, starts } = situation;
  const { at, candidates } = election;
  const hasLed = (sources.leaders[0]?.from ?? at) < at;
  const started =
    hasLed && before === undefined ? undefined : allStarted(situation, starts, sources);
  if (started !== undefined) return started;
  if (before === undefined)
    return disconnected({ from: at - NOTICED_MS, electionAt: at, candidates }, sources);
  const { leader } = before;
  const isSame = previous?.before === before && previous.election.winner === undefined;
  const wasAlone = isSame && previous.cause?.isAlone === true;
  const isSoon = previous !== undefined && at - previous.election.at < RETRY_MS;
  if (isSame && isSoon && !wasAlone && previous.cause !== undefined) {
    // Candidates try again at once. A follower that names no leader may have had one meanwhile.
    const mayHaveWon =
      !sources.habits.namesLeader && sources.ends.size < sources.members.all.length;
    if (mayHaveWon && at - previous.election.at > NOTICED_MS) return undefined;
    // A winner that the logs only hear of may have won that same term.
    const isHearsay = election.term === undefined && election.winner?.files.length === 0;
    if (isHearsay) return extended(previous.cause, { failedTerm: undefined });
    return { ...previous.cause, failedTerm: previous.election.term ?? 0 };
  }
  // Without a majority, the election may come long after the leader was lost.
  const lostAt = latestEnd(before) ?? before.until ?? at;
  const from = Math.max(before.from, Math.min(at, lostAt) - NOTICED_MS);
  const lost: LostLeader = {
    leader,
    from,
    electionAt: stoodAt(election, index),
    candidates,
    index,
  };
  const isLed = leadsOn(before, election, index);
  const fate = fateOf(lost, isLed);
  if (fate !== undefined || isLed) return fate ?? lonely(lost);
  const returned = wasAlone
    ? returnedOf(previous.election, lost)
    : disturbed(lost, sources.members.named);
  // A leader that starts the next election itself was not lost.
  if (returned !== undefined || candidates[0] === leader) return returned;
  // Unless another member misses the leader too, or replaces it, only a link is known to fail.
  const next = sources.leaders[firstReignFrom(sources.leaders, at)];
  const isReplaced = next !== undefined && next.leader !== leader && next.from - at < RETRY_MS;
  const isConfirmed =
    isReplaced ||
    candidates.length > 1 ||
    election.votes.some((vote) => vote.granted && vote.from !== vote.for);
  return (
    unreachable(lost, sources.ends.size, isConfirmed) ??
    circumstance(lost, sources) ??
    unheard(lost) ??
    disconnected(lost, sources) ??
    (isConfirmed ? fellSilent(lost, sources) : undefined)
  );
}

/** With times in whole seconds, a voter's line may seem to come before the candidate's own. */
function stoodAt({ at, candidates }: PlainElection, index: FactIndex): number {
  let first = Infinity;
  for (const candidate of candidates) {
    const own = index.find(candidate, at, at + CLOCK_ERROR_MS - 1, isCandidate);
    first = Math.min(first, own?.at ?? Infinity);
  }
  return first === Infinity ? at : first;
}

/** The cluster started, or a majority that included the leader restarted. */
function allStarted(
  { election, before }: Situation,
  starts: readonly TimedFact[],
  { ends, index, members }: ReasonSources,
): Cause | undefined {
  const from = Math.max(before?.from ?? -Infinity, election.at - REPEAT_MS);
  const recent = starts.slice(firstFrom(starts, from), firstFrom(starts, election.at + 1));
  if (recent.length === 0) return undefined;
  const evidence =
    before === undefined
      ? recent
      : recent.filter(({ owner, at }) => index.last(owner, at - STARTING_MS));
  const owners = new Set(evidence.map(({ owner }) => owner));
  if (2 * owners.size <= ends.size) return undefined;
  const common = { cause: "cluster-started", isProven: true, evidence } as const;
  if (before === undefined) {
    if (2 * owners.size > members.all.length) return { ...common, what: "The cluster started" };
    // A member that starts alone hears of a leader that was elected long before.
    const tookPart =
      election.votes.length > 0 || election.candidates.some((one) => owners.has(one));
    return tookPart ? { ...common, ...INFERRED, what: "The cluster probably started" } : undefined;
  }
  if (!owners.has(before.leader) || owners.size < 2) return undefined;
  // In a rolling restart each is back before the next one stops.
  const stopOf = ({ owner, at }: TimedFact): number => index.last(owner, at - 1)?.at ?? at;
  const own = evidence.findLast(({ owner }) => owner === before.leader);
  const down = evidence.filter((start) => own && stopOf(start) < own.at && stopOf(own) < start.at);
  if (2 * new Set(down.map(({ owner }) => owner)).size <= ends.size) return undefined;
  return { ...common, what: "A majority of the members restarted" };
}

/** A member that was frozen may request votes in the same term long after the others. */
function starters({ candidates, at }: PlainElection, index: FactIndex): readonly LogMember[] {
  return candidates.filter(
    (member, place) =>
      place === 0 ||
      member.files.length === 0 ||
      index.find(member, at, at + NOTICE_MS / 2, isCandidate) !== undefined,
  );
}

function reasonOf(found: Cause, candidates: readonly LogMember[]): Reason {
  const { cause, culprit, what, isWhole, failedTerm, detail, isProven, evidence } = found;
  const who = listOf(candidates.map(({ name }) => name));
  const isLinkInDoubt = !isProven && found.isInferred !== true && found.doubt === undefined;
  const so = isLinkInDoubt ? "which is probably why" : "so";
  const inTerm = failedTerm === 0 ? "" : ` in term ${failedTerm}`;
  const then =
    failedTerm !== undefined
      ? `, and nobody won${inTerm}, so ${who} started another election`
      : isWhole === true || who === ""
        ? ""
        : `, ${so} ${who} started an election`;
  const caveat = found.doubt === undefined ? "" : ` (probably: ${found.doubt})`;
  return {
    reason: sharedText(`${what}${detail === undefined ? "" : ` (${detail})`}${then}${caveat}.`),
    // Without its caveat it would claim too much.
    ...(caveat === "" && { brief: sharedText(what) }),
    confidence: isProven ? "proven" : "probable",
    evidence: evidence.slice(0, EVIDENCE_LIMIT),
    cause,
    ...(culprit !== undefined && { culprit: culprit.name }),
  };
}

/** Of the first election. No other line may name the leader that its candidate had lost. */
function unknown(
  { at, candidates: [candidate] }: PlainElection,
  before: Reign | undefined,
  { facts, index }: ReasonSources,
): Reason {
  if (before === undefined) return (facts[0]?.at ?? at) >= at - NOTICED_MS ? FIRST : UNKNOWN;
  const near = candidate && index.own(candidate, at - CLOCK_ERROR_MS, at + CLOCK_ERROR_MS);
  const loss = near?.find(
    ({ fact }) => fact.type === "follows" && before.leader.names.includes(fact.lost ?? ""),
  );
  if (loss === undefined || loss.owner === before.leader) return UNKNOWN;
  const reason = `${loss.owner.name} heard no more from ${before.leader.name}. ${UNKNOWN.reason}`;
  return { ...UNKNOWN, reason, evidence: [loss] };
}
