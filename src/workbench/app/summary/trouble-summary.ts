/** The summary's sentences about a partition, an outage or a problem, and an election beside them. */
import { type Situation, sentenceAfter } from "#workbench/core/stream/analysis/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import { partitionSentence } from "#workbench/core/stream/partitions/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { findUncommittedWrite } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { type ElectionSentence, describeCandidate, isFresh } from "./election-summary.ts";
import { describeCutOffLeader, describeMinority } from "./majority-summary.ts";
import { isLong } from "./reading-time.ts";
import { findLastElection } from "./recent-past.ts";
import {
  type SummarySentence,
  sentences,
  summaryText as text,
  withCaveat,
} from "./summary.text.ts";
import { wordsOf } from "./wordings.ts";
import { describePartitionWrites, describeWaitingWrite } from "./write-summary.ts";

/**
 * The sentence about a network split. It is undefined if there is none, or if the source itself
 * reports a problem, because that report names the cause.
 */
export function describePartition(
  { session }: AppState,
  situation: Situation,
  line: ExplainedLine,
): SummarySentence | undefined {
  const { cluster, partition, hasProblem, at } = situation;
  const isReported = hasProblem && session?.findings?.isLeftToSource !== false;
  if (isReported || partition === undefined || session === undefined) return undefined;

  const claims = { partition };
  const write = findUncommittedWrite(session, at, partition);
  const entry = write?.entry;
  const ofWrites = write && describePartitionWrites(write, partition, cluster);
  if (entry && write?.rival && partition.working) {
    const rest = ofWrites ?? text.bothTookWrites(shortLabel(cluster, partition.working.uuid));
    return { lead: text.hasSplit, rest, entry, isAboutEntry: true, claims };
  }

  // Keep saying that the leader is cut off until the other side has elected its own.
  const sentence =
    describeCutOffLeader(situation) ?? partitionSentence(partition, cluster, ofWrites);
  const isSuccessorDown = situation.cause?.type === "successor-down";
  const lead = isSuccessorDown ? `${line.cause} ${sentence.lead}` : sentence.lead;
  const gist = partition.isInferred ? text.hasProbablySplit : text.hasSplit;
  return { ...sentence, lead, gist, ...(entry && { entry }), claims };
}

/**
 * The sentence about a problem, an outage or a lost leader. It is undefined if the cluster simply
 * works, even with members missing.
 */
export function describeTrouble(
  state: AppState,
  situation: Situation,
  line: ExplainedLine,
): SummarySentence | undefined {
  const { headline, remark, cause, problem, outlook } = line;
  const { kind, trouble, hasProblem, cluster } = situation;
  if (kind === "only-problem") {
    // The page's header already states the problem, so add what the source can't tell. An
    // inconclusive source explains itself in its warning, which `summarize` appends.
    const { status, inconclusive } = cluster.origin ?? {};
    const rest =
      status && !inconclusive ? sentenceAfter(problem, status.sentence) : text.leaderNotKnown;
    return withCaveat({ lead: sentences(problem), rest: "" }, rest, text.leaderNotKnown);
  }

  if (hasProblem) {
    return isOnlyChurn(situation) ? undefined : { lead: sentences(problem), rest: "" };
  }

  const isWorking = line.isCalm && (trouble === "quorum-at-risk" || !situation.outlook);
  if (isWorking && kind !== "groups") return undefined;

  const withoutMajority = describeCutOffLeader(situation) ?? describeMinority(situation, headline);
  if (withoutMajority) return withoutMajority;

  // Quote a candidate only if the trouble is no leader. A lost majority matters more.
  const candidate = trouble === "leaderless" && describeCandidate(state, situation);
  if (candidate) return { ...candidate, lead: sentences(cause, candidate.lead) };

  const lead = text.headline(headline, remark);
  const reason = describeNewerLeader(state, situation) ?? cause;
  const { words = outlook, entry } = describeWaitingWrite(state, situation) ?? {};
  return { lead, rest: sentences(reason, words), ...(entry && { entry }) };
}

/** Where no terms tell two leaders apart, names the one that was seen to be elected beside the other. */
function describeNewerLeader(
  state: AppState,
  { cause, claimants, cluster, at }: Situation,
): string | undefined {
  if (cause?.type !== "rivals" || claimants.length !== 2) return undefined;

  const { winner, wasElected, wasSeen, at: wonAt = 0 } = findLastElection(state, at) ?? {};
  const [rival, otherRival] = claimants.filter(({ uuid }) => uuid !== winner);
  const hasLedBefore =
    otherRival === undefined && (rival?.changedAt ?? -Infinity) < wonAt - LATE_REPORT_MS;
  return winner && wasElected && wasSeen && hasLedBefore
    ? text.isNewer(shortLabel(cluster, winner))
    : undefined;
}

/**
 * Whether the only current problem is churn (frequent elections) that Raftglass detected. Churn
 * lasts for minutes, so its sentence must not hide the elections of that time.
 */
function isOnlyChurn({ ongoing }: Situation): boolean {
  return (
    ongoing.length > 0 && ongoing.every(({ kind, isObserved }) => kind === "churn" && isObserved)
  );
}

/**
 * Puts an election in front of what is wrong. One that would come `later` is old news, and only
 * keeps its button.
 */
export function withElection(
  { lead, rest, election }: ElectionSentence,
  wrong: SummarySentence,
  place: "first" | "later",
): SummarySentence {
  // An election that was not seen can't be replayed, so a write may have the slow-motion button.
  const offer = election.wasSeen
    ? { election: place }
    : { ...(wrong.entry && { entry: wrong.entry }) };

  if (place === "later") {
    const gist = wrong.gist && { gist: wrong.gist };
    return { lead: wrong.lead, rest: wrong.rest, ...gist, ...offer, claims: { ...wrong.claims } };
  }

  const claims = { ...wrong.claims, election };
  return { lead, rest: sentences(rest, wordsOf(wrong)), gist: sentences(lead), ...offer, claims };
}

/** Adds a recent election to the sentence about ongoing trouble, unless the trouble is newer. */
export function withFreshElection(
  situation: Situation,
  trouble: SummarySentence,
  election: ElectionSentence | undefined,
): SummarySentence {
  const { kind, ongoing, partition, at: now } = situation;

  // Leave the election out if the leader is in doubt, if there are many Raft groups, or if the
  // sentence says that both leaders took writes, which must be newer than the election.
  const isLeaderInDoubt = kind === "no-majority" || kind === "only-problem";
  const isOvertaken = isLeaderInDoubt || trouble.isAboutEntry || kind === "groups";
  if (election === undefined || isOvertaken) return trouble;

  if (!isFresh(election, now)) {
    // The election that a partition has caused keeps its button for as long as the partition lasts.
    const isOfPartition = partition !== undefined && election.at >= partition.since;
    return isOfPartition ? withElection(election, trouble, "later") : trouble;
  }

  // The election comes first only if no problem began after it. If nobody leads now, its winner has
  // been cut off since, which is newer too.
  const isNewest =
    situation.trouble !== "leaderless" && ongoing.every(({ from }) => from <= election.at);
  if (!isNewest) return withElection(election, trouble, "later");

  const whole = withElection(election, trouble, "first");
  if (!trouble.claims?.partition || !partition?.working || !isLong(whole.lead, whole.rest)) {
    return whole;
  }

  // There is no room to name the sides, and the picture and the card show them anyway.
  const rest = text.onlyCommitter(shortLabel(situation.cluster, partition.working.uuid));
  return withElection(election, { ...trouble, lead: text.hasSplit, rest }, "first");
}
