/** The second question of the health rule: does each member have what was committed 5 s ago? */
import { entryOf, instant } from "../../../base/index.ts";
import { changeBy } from "../../../problems/index.ts";
import { type ClusterNode, isTakingPart } from "../../../stream/cluster/index.ts";
import {
  type MessageTime,
  REPLICATION_TIMEOUT_MS,
  elapsed,
} from "../../../stream/failure-detector/index.ts";
import { CATCH_UP_LIMIT_MS, GapTrend } from "../../../stream/replicated-log/index.ts";
import { SKEW_MS } from "../../../stream/protocol/index.ts";
import type { MemberTimestamps } from "./answer-state.ts";
import { isFarBehind } from "./commits.ts";
import type { Doubt } from "./doubts.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import {
  type Judgement,
  type Scan,
  type Relabelled,
  PROVEN,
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
  chance: MessageTime | undefined;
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

function createLag(): Lag {
  const trend = new GapTrend();
  return {
    trend,
    interruptedAt: -Infinity,
    chance: undefined,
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

  judge(node: ClusterNode, timestamps: MemberTimestamps, scan: Scan): Judgement {
    const { ledger, now } = scan;
    const ahead = judgeAhead(node, scan);
    if (ahead !== undefined) return ahead;

    const end = ledger.endOf(node, now);
    const committed = ledger.commits.newest?.index;
    if (end === undefined || committed === undefined) return UNCHECKED;

    const lag = entryOf(this.#members, node.uuid, createLag);
    const log = ledger.logOf(node.uuid);
    const entries = committed - end.index;
    lag.chance = chanceUnder(scan.since, lag);
    lag.judged = now;

    // Restart the trend after an interruption: a member can't catch up while it is down or silent,
    // or while nobody leads.
    const interrupted = newestOf(scan.since, timestamps.since, timestamps.silent);
    if (interrupted.at > lag.interruptedAt) lag.trend = new GapTrend();
    lag.interruptedAt = interrupted.at;
    const isShrinking = lag.trend.add({ at: now.at, entries });

    const relabelled = relabelledEnd(node, end, scan);
    const lacked = ledger.commits.firstLacked(end.index, relabelled ? undefined : end.term);

    // A huge gap in `matchIndex` counts at once. The leader reports that index together with its
    // commit index, so a late report can't explain the gap.
    const isFar = end.field === "matchIndex" && isFarBehind(end.index, committed);
    // Allow less time for the first commit that we saw, because it may have been old by then.
    const allowedMs = lacked === ledger.commits.oldest ? SKEW_MS : REPLICATION_TIMEOUT_MS;
    const lateMs = lacked === undefined ? 0 : elapsed(lacked.time, now);
    const keepsUp = lacked === undefined || (!isFar && lateMs < allowedMs);

    // To count as gaining, a member that was behind must also have halved its lag in time. The gap
    // in entries shrinks by itself whenever writes slow down.
    const isGaining = isShrinking && 2 * lateMs <= (lag.worstLateMs ?? Infinity);
    const isBehind = lag.worstLateMs !== undefined;
    if (keepsUp || isGaining) {
      lag.worstLateMs = undefined;
      lag.chance = undefined;
      lag.waited = undefined;
      lag.firstSnapshot = undefined;
      if (!keepsUp) return { catchingUp: entries };
      if (relabelled && lacked === undefined) return { relabelled };
      // A log of the right length may still hold other entries.
      return end.field === "lastLogIndex" && end.term === undefined ? UNCHECKED : PROVEN;
    }

    const doubt = (reason: Doubt["reason"]): Judgement => ({
      doubt: { reason, member: node.uuid, entries },
    });
    const { heldAt } = end;
    const isCounterProof = heldAt && (isFar || elapsed(lacked.time, heldAt) >= allowedMs);
    if (!isCounterProof || isTakingPart(node) !== "yes") {
      const isOldReport = end.field !== "accepted" && end.field !== "refused";
      return isOldReport && !ledger.isUpdated(node) ? UNCHECKED : doubt("unseen");
    }

    const transfer = transferOf(log, timestamps, lag.firstSnapshot, now);
    // A snapshot ends no problem: only the entries that it brings do.
    if (transfer === "under way" && !isBehind) {
      lag.firstSnapshot ??= now;
      lag.chance = now;
      return doubt("snapshot");
    }

    const mayWait = !isBehind && elapsed(lag.waited ?? now, now) < RESUME_MS;
    if (mayWait && awaitsResumption(log, timestamps, now)) {
      lag.waited ??= now;
      lag.chance = now;
      return doubt("unsent");
    }

    // The time in which the member didn't answer the leader doesn't count against its grace period.
    lag.chance = newestOf(lag.chance ?? interrupted, timestamps.silent);
    const since = newestOf(lacked.time, lag.chance);
    if (!isBehind && !isFar && elapsed(since, heldAt) < REPLICATION_TIMEOUT_MS) {
      return doubt("untried");
    }

    lag.worstLateMs = Math.max(lateMs, lag.worstLateMs ?? 0);
    lag.worstGap = Math.max(entries, lag.worstGap);
    const sending = transfer === "under way" ? "snapshot" : transfer;
    const detail = entries > 0 ? sending : "differs";

    return {
      finding: {
        ...FINDING_DEFAULTS,
        kind: "behind",
        members: [node.uuid],
        from: newestOf(lacked.time, timestamps.since, timestamps.silent).at,
        ...(entries > 0 && { amount: entries }),
        ...(detail !== undefined && { detail }),
        evidence: [{ text: evidenceOf(end, lacked, committed) }],
      },
    };
  }
}

/** A grace period pauses while nobody leads, so a new leader begins with what was left of it. */
function chanceUnder(ledSince: MessageTime, { chance, judged }: Lag): MessageTime | undefined {
  if (chance === undefined || judged === undefined || ledSince.at <= judged.at) return chance;
  const usedMs = elapsed(chance, judged);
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
function relabelledEnd(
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
 * pausing after its failed calls.
 */
function awaitsResumption(
  { offeredAt }: MemberLog,
  { isBack, since }: MemberTimestamps,
  now: MessageTime,
): boolean {
  // A stream that never showed entries for this member wouldn't show the next ones either.
  const isUnsent = offeredAt !== undefined && offeredAt.at < since.at;
  return isBack && isUnsent && elapsed(since, now) < RESUME_MS;
}

/**
 * The state of the snapshot that the member is being sent, if any. Its log doesn't move until it
 * has the whole snapshot, so the transfer counts as "under way" for a minute. The other two results
 * become the `detail` of the member's finding.
 */
function transferOf(
  { snapshot }: MemberLog,
  { since }: MemberTimestamps,
  firstSnapshot: MessageTime | undefined,
  now: MessageTime,
): "under way" | "snapshot" | "failing" | undefined {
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

function evidenceOf({ index, term, field }: LogEnd, lacked: Commit, committed: number): string {
  if (index < committed) {
    const has = field === "refused" ? `refuses the entries after ${index}` : `${field}: ${index}`;
    return `${has}, the leader's commitIndex: ${committed}`;
  }
  const leaders = lacked.index === index ? "the leader's" : `the leader's entry ${lacked.index}`;
  return `entry ${index} has term ${term}, ${leaders} has term ${lacked.term}`;
}
