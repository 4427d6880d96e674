/** Explains why each election began, as far as the logs show, and cites the lines. */
import { extended, listOf } from "../../../base/index.ts";
import { sharedText } from "../../read/records/shared-names.ts";
import { type Unread, lacksLines } from "../../read/unread-lines.ts";
import {
  BEFORE_MS,
  type Cause,
  INFERRED,
  type LostLeader,
  disturbed,
  hasEventsNear,
  lostMajority,
  removed,
  resigned,
  sealed,
  shutDown,
  stalled,
  stopped,
  transferred,
  unheard,
  unreachable,
} from "./causes.ts";
import { circumstance, disconnected, fellSilent } from "./circumstances.ts";
import { isCandidate, leadsOn, lonely, returnedOf } from "./returns.ts";
import { AGAIN_MS, type PlainElection } from "../../history/elections.ts";
import { type FactIndex, firstFrom } from "../../history/fact-index.ts";
import type {
  LogElection,
  LogHistory,
  Reason,
  Reign,
  TimedFact,
} from "../../history/log-history.ts";
import type { LogMember } from "../../place/members/members.ts";
import { type LeaderSources, leadersBefore } from "../../history/lost-leaders.ts";
import { STARTING_MS } from "../../history/lives.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { latestEnd } from "../../history/log-history.ts";

const TOGETHER_MS = 5_000;
const WHOLE_SECOND_MS = 999;
const EVIDENCE_LIMIT = 5;

/** The most certain causes come first. */
const KINDS = [transferred, removed, shutDown, sealed, stopped, stalled, lostMajority, resigned];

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

export interface ReasonSources
  extends LeaderSources, Pick<LogHistory, "events" | "clockJumps" | "ends"> {
  /** The order of events is not certain, so it proves nothing. */
  readonly isTimeGuessed: boolean;
  readonly missing: Unread["missing"];
  /** The members whose logs we have. */
  readonly writers: readonly LogMember[];
  /** The members whose logs can't be read at present. */
  readonly unfetched: ReadonlySet<LogMember>;
}

/** `all`: in the order of time. */
export function withReasons(
  all: readonly PlainElection[],
  sources: ReasonSources,
): readonly LogElection[] {
  // A member that led its own one-member cluster replaced nobody.
  const alone = sources.leaders.filter(({ isAlone }) => isAlone);
  const isAlone = ({ winner, at }: PlainElection): boolean =>
    alone.some(({ leader, from }) => leader === winner && from >= at && from - at < RETRY_MS);
  const own = all.filter(isAlone).map((election) => ({ ...election, ...ALONE }));
  const elections = all.filter((election) => !isAlone(election));
  const lostLeaders = leadersBefore(elections, sources);
  const starts = besideElections(sources.facts).filter(({ fact }) => fact.type === "started");
  let previous: Explained | undefined;
  const explained = elections.map((election, place) => {
    const before = lostLeaders[place];
    const cause = causeOf({ election, before, previous, starts }, sources);
    previous = { election, before, cause };
    const reason =
      cause !== undefined
        ? reasonOf(doubted(cause, election.at, sources), starters(election, sources.index))
        : place === 0
          ? unknown(election, before, sources)
          : UNKNOWN;
    return extended(election, reason);
  });
  return own.length === 0 ? explained : [...explained, ...own].toSorted((a, b) => a.at - b.at);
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
  const { index, writers } = sources;
  const { election, before, previous, starts } = situation;
  const { at, candidates } = election;
  const hasLed = (sources.leaders[0]?.from ?? at) < at;
  const started =
    hasLed && before === undefined ? undefined : allStarted(situation, starts, sources);
  if (started !== undefined) return started;
  if (before === undefined)
    return disconnected({ from: at - BEFORE_MS, electionAt: at, candidates }, sources);
  const { leader } = before;
  const isSame = previous?.before === before && previous.election.winner === undefined;
  const wasAlone = isSame && previous.cause?.isAlone === true;
  const isSoon = previous !== undefined && at - previous.election.at < RETRY_MS;
  if (isSame && isSoon && !wasAlone && previous.cause !== undefined) {
    // A winner that the logs only hear of may have won that same term.
    const isHearsay = election.term === undefined && election.winner?.files.length === 0;
    if (isHearsay) return extended(previous.cause, { failedTerm: undefined });
    return { ...previous.cause, failedTerm: previous.election.term ?? 0 };
  }
  // Without a majority, the election may come long after the leader was lost.
  const lostAt = latestEnd(before) ?? before.until ?? at;
  const from = Math.max(before.from, Math.min(at, lostAt) - BEFORE_MS);
  const lost: LostLeader = {
    leader,
    from,
    electionAt: stoodAt(election, index),
    candidates,
    index,
    writers: writers.length,
  };
  const isLed = leadsOn(before, election, index);
  for (const find of hasEventsNear(lost) ? KINDS : []) {
    const cause = find(lost);
    // Minor problems of a leader that stayed leader are not the cause.
    if (cause !== undefined && (cause.isProven || !isLed)) return cause;
  }
  if (isLed) return lonely(candidates, leader, { at, index });
  const returned = wasAlone
    ? returnedOf(previous.election, { leader, at, index })
    : disturbed(lost, sources.members.named);
  // A leader that starts the next election itself was not lost.
  if (returned !== undefined || candidates[0] === leader) return returned;
  return (
    unreachable(lost) ??
    circumstance(lost, sources) ??
    unheard(lost) ??
    disconnected(lost, sources) ??
    fellSilent(lost, sources)
  );
}

/** With times in whole seconds, a voter's line may seem to come before the candidate's own. */
function stoodAt({ at, candidates }: PlainElection, index: FactIndex): number {
  let first = Infinity;
  for (const candidate of candidates) {
    const own = index.find(candidate, at, at + WHOLE_SECOND_MS, isCandidate);
    first = Math.min(first, own?.at ?? Infinity);
  }
  return first === Infinity ? at : first;
}

/** The cluster started, or a majority that included the leader restarted. */
function allStarted(
  { election, before }: Situation,
  starts: readonly TimedFact[],
  { writers, index, members }: ReasonSources,
): Cause | undefined {
  const from = Math.max(before?.from ?? -Infinity, election.at - 4 * BEFORE_MS);
  const recent = starts.slice(firstFrom(starts, from), firstFrom(starts, election.at + 1));
  if (recent.length === 0) return undefined;
  const evidence =
    before === undefined
      ? recent
      : recent.filter(({ owner, at }) => index.last(owner, at - STARTING_MS));
  const owners = new Set(evidence.map(({ owner }) => owner));
  if (2 * owners.size <= writers.length) return undefined;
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
  if (2 * new Set(down.map(({ owner }) => owner)).size <= writers.length) return undefined;
  return { ...common, what: "A majority of the members restarted" };
}

/** A member that was frozen may request votes in the same term long after the others. */
function starters({ candidates, at }: PlainElection, index: FactIndex): readonly LogMember[] {
  return candidates.filter(
    (member, place) =>
      place === 0 ||
      member.files.length === 0 ||
      index.find(member, at, at + TOGETHER_MS, isCandidate) !== undefined,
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
  if (before === undefined) return (facts[0]?.at ?? at) >= at - BEFORE_MS ? FIRST : UNKNOWN;
  const near = candidate && index.own(candidate, at - WHOLE_SECOND_MS, at + WHOLE_SECOND_MS);
  const loss = near?.find(
    ({ fact }) => fact.type === "follows" && before.leader.names.includes(fact.lost ?? ""),
  );
  if (loss === undefined || loss.owner === before.leader) return UNKNOWN;
  const reason = `${loss.owner.name} heard no more from ${before.leader.name}. ${UNKNOWN.reason}`;
  return { ...UNKNOWN, reason, evidence: [loss] };
}
