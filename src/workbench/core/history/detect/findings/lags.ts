/** The second question of the health rule: does each member have what was committed 5 s ago? */
import { entryOf, instant } from "#viewer/core/base/index.ts";
import { changeBy } from "../../../problems/index.ts";
import { type ClusterNode, isTakingPart } from "#viewer/core/cluster/index.ts";
import {
  type MessageTime,
  REPLICATION_TIMEOUT_MS,
  elapsed,
} from "../../../stream/failure-detector/index.ts";
import { CATCH_UP_LIMIT_MS, GapTrend } from "../../../stream/replicated-log/index.ts";
import { SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { MemberTimestamps } from "./answer-state.ts";
import { isFarBehind } from "./commits.ts";
import type { Doubt } from "./doubts.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import {
  type Judgement,
  type Scan,
  type Relabelled,
  type ReplicationFinding,
  RESUME_MS,
  UNCHECKED,
  newestOf,
} from "./judgement.ts";
import type { Commit } from "./ledger.ts";
import type { LogEnd, MemberLog } from "./member-log.ts";

/** What is remembered of a member's lag. Neither its restart nor an election resets this. */
interface Lag {
  trend: GapTrend;
  /** When the member's catching up was last interrupted. `trend` covers only the time since. */
  interruptedAt: number;
  /**
   * Since when the member has been able to catch up. It gets one grace period from then, and
   * another only after it has gained on the leader.
   */
  graceSince: MessageTime | undefined;
  /** When the member was last judged, which takes a leader. */
  judged: MessageTime | undefined;
  /**
   * When the member first waited for the leader to resume sending. That wait is excused only once.
   */
  waited: MessageTime | undefined;
  /**
   * When the member was first sent a snapshot. It has one minute from then to gain on the leader,
   * however many snapshots follow.
   */
  firstSnapshot: MessageTime | undefined;
  /** Its longest lag, in milliseconds, since it was found to be behind; absent if it isn't. */
  worstLateMs: number | undefined;
  /** The most entries that it has lacked during its present finding. */
  worstGap: number;
}

/** What one scan shows of a member that lacks committed entries for too long, and isn't gaining. */
interface Shortfall {
  readonly end: LogEnd;
  /** The first commit that it lacks, and how old that is. */
  readonly lacked: Commit;
  readonly lateMs: number;
  /** How long a member may lack that commit. */
  readonly allowedMs: number;
  /** The highest commit index, and how many entries the member's log ends before it. */
  readonly committed: number;
  readonly entries: number;
  /** The gap is so large that it counts at once. */
  readonly isFar: boolean;
  /** The last time at which the member could not catch up. */
  readonly interrupted: MessageTime;
}

function createLag(): Lag {
  const trend = new GapTrend();
  return {
    trend,
    interruptedAt: -Infinity,
    graceSince: undefined,
    judged: undefined,
    waited: undefined,
    firstSnapshot: undefined,
    worstLateMs: undefined,
    worstGap: 0,
  };
}

export class Lags {
  readonly #members = new Map<string, Lag>();

  forget(): void {
    this.#members.clear();
  }

  remove(uuid: string): void {
    this.#members.delete(uuid);
  }

  /**
   * Returns the most entries that the member has lacked, and resets that. Called as a finding ends.
   */
  takeWorstGap(uuid: string): number {
    const lag = this.#members.get(uuid);
    if (lag === undefined) return 0;
    const { worstGap } = lag;
    lag.worstGap = 0;
    return worstGap;
  }

  /** Judges whether a member keeps up, gains on the leader, or is behind. */
  judge(node: ClusterNode, timestamps: MemberTimestamps, scan: Scan): Judgement {
    const { ledger, now } = scan;
    const ahead = judgeAhead(node, scan);
    if (ahead !== undefined) return ahead;

    const end = ledger.endOf(node, now);
    const committed = ledger.commits.newest?.index;
    if (end === undefined || committed === undefined) return UNCHECKED;

    const lag = entryOf(this.#members, node.uuid, createLag);
    const entries = committed - end.index;
    lag.graceSince = resumeGrace(scan.since, lag);
    lag.judged = now;

    // A member can't catch up while it is down or silent, or while nobody leads.
    const interrupted = newestOf(scan.since, timestamps.since, timestamps.silent);
    const isShrinking = addToTrend(lag, entries, interrupted, now);

    const relabelled = findRelabelledEnd(node, end, scan);
    const lacked = ledger.commits.firstLacked(end.index, relabelled ? undefined : end.term);
    if (lacked === undefined) {
      clearLag(lag);
      return relabelled ? { relabelled, keepsUp: true } : confirmLog(end);
    }

    // A huge gap in `matchIndex` counts at once. The leader reports that index together with its
    // commit index, so a late report can't explain the gap.
    const isFar = end.field === "matchIndex" && isFarBehind(end.index, committed);
    // Allow less time for the first commit that we saw, because it may have been old by then.
    const allowedMs = lacked === ledger.commits.oldest ? SKEW_MS : REPLICATION_TIMEOUT_MS;
    const lateMs = elapsed(lacked.time, now);
    const keepsUp = !isFar && lateMs < allowedMs;

    // To count as gaining, a member that was behind must also have halved its lag in time. The gap
    // in entries shrinks by itself whenever writes slow down.
    const isGaining = isShrinking && 2 * lateMs <= (lag.worstLateMs ?? Infinity);
    if (keepsUp || isGaining) {
      clearLag(lag);
      return keepsUp ? confirmLog(end) : { catchingUp: entries };
    }

    const shortfall = { end, lacked, lateMs, allowedMs, committed, entries, isFar, interrupted };
    return judgeShortfall(node, shortfall, lag, timestamps, scan);
  }
}

/** Returns whether the gap shrinks fast enough. The trend restarts after an interruption. */
function addToTrend(
  lag: Lag,
  entries: number,
  interrupted: MessageTime,
  now: MessageTime,
): boolean {
  if (interrupted.at > lag.interruptedAt) lag.trend = new GapTrend();
  lag.interruptedAt = interrupted.at;
  return lag.trend.add({ at: now.at, entries });
}

/** A member that keeps up or gains is no longer behind, and may be excused again. */
function clearLag(lag: Lag): void {
  lag.worstLateMs = undefined;
  lag.graceSince = undefined;
  lag.waited = undefined;
  lag.firstSnapshot = undefined;
}

/** A log of the right length may still hold other entries, so its own index needs a term. */
function confirmLog({ field, term }: LogEnd): Judgement {
  return { keepsUp: true, ...(field === "lastLogIndex" && term === undefined && UNCHECKED) };
}

/**
 * A shortfall is a finding once it is proved, and the member has had its grace period. Until then
 * it is a doubt.
 */
function judgeShortfall(
  node: ClusterNode,
  shortfall: Shortfall,
  lag: Lag,
  timestamps: MemberTimestamps,
  { ledger, now }: Scan,
): Judgement {
  const { end, lacked, entries, isFar } = shortfall;
  const { heldAt } = end;
  const isCounterProof = heldAt && (isFar || elapsed(lacked.time, heldAt) >= shortfall.allowedMs);
  if (!isCounterProof || isTakingPart(node) !== "yes") {
    const isOldReport = end.field !== "accepted" && end.field !== "refused";
    return isOldReport && !ledger.isUpdated(node) ? UNCHECKED : doubtLog(node, "unseen", entries);
  }

  // Nothing excuses a member that is behind already. Even a snapshot ends no problem: only the
  // entries that it brings do.
  const isBehind = lag.worstLateMs !== undefined;
  const log = ledger.logOf(node.uuid);
  const transfer = judgeTransfer(log, timestamps, lag.firstSnapshot, now);
  if (!isBehind && transfer === "under way") {
    lag.firstSnapshot ??= now;
    lag.graceSince = now;
    return doubtLog(node, "snapshot", entries);
  }

  if (!isBehind && awaitsResumption(log, timestamps, lag.waited, now)) {
    lag.waited ??= now;
    lag.graceSince = now;
    return doubtLog(node, "unsent", entries);
  }

  // The time in which the member didn't answer the leader doesn't count against its grace period.
  lag.graceSince = newestOf(lag.graceSince ?? shortfall.interrupted, timestamps.silent);
  const since = newestOf(lacked.time, lag.graceSince);
  if (!isBehind && !isFar && elapsed(since, heldAt) < REPLICATION_TIMEOUT_MS) {
    return doubtLog(node, "untried", entries);
  }

  lag.worstLateMs = Math.max(shortfall.lateMs, lag.worstLateMs ?? 0);
  lag.worstGap = Math.max(entries, lag.worstGap);
  return { finding: createFinding(node, shortfall, transfer, timestamps) };
}

function doubtLog({ uuid }: ClusterNode, reason: Doubt["reason"], entries: number): Judgement {
  return { doubt: { reason, member: uuid, entries } };
}

function createFinding(
  { uuid }: ClusterNode,
  { end, lacked, committed, entries }: Shortfall,
  transfer: TransferState | undefined,
  timestamps: MemberTimestamps,
): ReplicationFinding {
  const sending = transfer === "under way" ? "snapshot" : transfer;
  const detail = entries > 0 ? sending : "differs";
  const from = newestOf(lacked.time, timestamps.since, timestamps.silent).at;

  return {
    ...FINDING_DEFAULTS,
    kind: "behind",
    members: [uuid],
    from,
    // It lacked the entry while it was away too, although only the time since counts against it.
    began: changeBy(from, from === lacked.time.at),
    ...(entries > 0 && { amount: entries }),
    ...(detail !== undefined && { detail }),
    evidence: [{ text: describeEvidence(end, lacked, committed) }],
  };
}

/** A grace period pauses while nobody leads, so a new leader begins with what was left of it. */
function resumeGrace(ledSince: MessageTime, { graceSince, judged }: Lag): MessageTime | undefined {
  if (graceSince === undefined || judged === undefined) return graceSince;
  if (ledSince.at <= judged.at) return graceSince;

  const usedMs = elapsed(graceSince, judged);
  const { at, ts } = ledSince;
  return { at: instant(at - usedMs), ts: ts === undefined ? undefined : ts - usedMs };
}

/**
 * Judges a member that has committed entries that the leader lacks. The leader's report may only be
 * late, so this is a doubt until the leader has given its indexes again.
 */
function judgeAhead({ uuid, raft }: ClusterNode, { ledger, leader }: Scan): Judgement | undefined {
  const { ahead } = ledger.logOf(uuid);
  const leaders = ledger.logOf(leader.uuid);
  if (ahead === undefined || raft?.commitIndex === undefined || ahead.index <= leaders.committed) {
    return undefined;
  }

  const heldAt = newestOf(ahead.time, leaders.report?.time, leaders.calls?.toldCommit);
  if (elapsed(ahead.time, heldAt) < REPLICATION_TIMEOUT_MS) {
    return { doubt: { reason: "ahead", member: uuid } };
  }

  return {
    finding: {
      ...FINDING_DEFAULTS,
      kind: "behind",
      members: [uuid],
      from: ahead.time.at,
      began: changeBy(ahead.time.at),
      detail: "ahead",
      evidence: [{ text: `commitIndex: ${ahead.index}, beyond the leader's log` }],
    },
  };
}

/**
 * Returns the member's last entry if that is one of the leader's committed entries, stored under
 * another term. pfsd's followers store entries under their own term.
 */
function findRelabelledEnd(
  { uuid }: ClusterNode,
  { index, term }: LogEnd,
  { ledger, leader }: Scan,
): Relabelled | undefined {
  if (!ledger.habits.relabelsEntries || term === undefined) return undefined;
  const rival = ledger.commits.firstLacked(index, term);
  if (rival?.index !== index || rival.term === undefined) return undefined;

  const leaders = { node: leader.uuid, index, term: rival.term };
  const sameness = ledger.ids.compare({ node: uuid, index, term }, leaders);
  const leadsIn = leader.raft?.term ?? ledger.logOf(leader.uuid).calls?.term;

  // Without ids, trust an entry that the member stored in this leader's term: only this leader can
  // have sent it.
  const isFromLeader = sameness === "unknown" && term === leadsIn;
  return sameness === "same" || isFromLeader ? { index, hasSameId: !isFromLeader } : undefined;
}

/**
 * Whether a member that is back still waits for its first entries, while the leader may still be
 * pausing after its failed calls. `waited` is when the member first waited for that.
 */
function awaitsResumption(
  { offeredAt }: MemberLog,
  { isBack, since }: MemberTimestamps,
  waited: MessageTime | undefined,
  now: MessageTime,
): boolean {
  if (elapsed(waited ?? now, now) >= RESUME_MS) return false;

  // A stream that never showed entries for this member wouldn't show the next ones either.
  const isUnsent = offeredAt !== undefined && offeredAt.at < since.at;
  return isBack && isUnsent && elapsed(since, now) < RESUME_MS;
}

type TransferState = "under way" | "snapshot" | "failing";

/**
 * The state of the snapshot that the member is being sent, if any. Its log doesn't move until it
 * has the whole snapshot, so the transfer counts as "under way" for a minute. The other two results
 * become the `detail` of the member's finding.
 */
function judgeTransfer(
  { snapshot }: MemberLog,
  { since }: MemberTimestamps,
  firstSnapshot: MessageTime | undefined,
  now: MessageTime,
): TransferState | undefined {
  // A call from before a restart has failed, even if no reply says so.
  if (snapshot === undefined || elapsed(snapshot.called, since) >= SKEW_MS) return undefined;
  if (snapshot.hasFailed) return "failing";

  if (snapshot.answered && elapsed(snapshot.answered, now) >= REPLICATION_TIMEOUT_MS) {
    return undefined;
  }

  const begins = [newestOf(snapshot.since, since), firstSnapshot ?? now];
  return begins.every((begin) => elapsed(begin, now) < CATCH_UP_LIMIT_MS)
    ? "under way"
    : "snapshot";
}

function describeEvidence(
  { index, term, field }: LogEnd,
  lacked: Commit,
  committed: number,
): string {
  if (index < committed) {
    const has = field === "refused" ? `refuses the entries after ${index}` : `${field}: ${index}`;
    return `${has}, the leader's commitIndex: ${committed}`;
  }
  const leaders = lacked.index === index ? "the leader's" : `the leader's entry ${lacked.index}`;
  return `entry ${index} has term ${term}, ${leaders} has term ${lacked.term}`;
}
