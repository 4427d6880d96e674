/** The second question of the health rule: does each member have what was committed 5 s ago? */
import { entryOf } from "../../base/index.ts";
import { type ClusterNode, isTakingPart } from "../../stream/cluster/index.ts";
import { type MessageTime, REPLICATION_TIMEOUT_MS, elapsed } from "../../stream/observer/index.ts";
import { CATCH_UP_LIMIT_MS, GapTrend } from "../../stream/replicated-log/index.ts";
import type { Attendance } from "./answers.ts";
import { isFarBehind } from "./commits.ts";
import type { Doubt } from "./doubts.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import {
  type Judgement,
  type Look,
  type Relabelled,
  PROVEN,
  RESUME_MS,
  UNCHECKED,
  newestOf,
} from "./judgement.ts";
import { type Commit, REPORT_DELAY_MS } from "./ledger.ts";
import type { LogEnd, MemberLog } from "./member-log.ts";

/** What is remembered of a member's lag. Neither its restart nor an election resets this. */
interface Lag {
  trend: GapTrend;
  /** The trend is that of the time since this interruption. */
  interruptedAt: number;
  /** Since when it has had the chance to catch up. It gets that time once, until it gains. */
  chance: MessageTime | undefined;
  /** When it first waited for the leader to resume. It gets that time once, too. */
  waited: MessageTime | undefined;
  /** When it was first sent a snapshot. However many follow, it gets one minute until it gains. */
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

  /** For a finding that ends: the most entries that the member has lacked, which is then reset. */
  takeWorstGap(uuid: string): number {
    const lag = this.#members.get(uuid);
    if (lag === undefined) return 0;
    const { worstGap } = lag;
    lag.worstGap = 0;
    return worstGap;
  }

  judge(node: ClusterNode, attendance: Attendance, look: Look): Judgement {
    const { ledger, now } = look;
    const end = ledger.endOf(node, now);
    const committed = ledger.commits.newest?.index;
    if (end === undefined || committed === undefined) return UNCHECKED;
    const lag = entryOf(this.#members, node.uuid, createLag);
    const log = ledger.logOf(node.uuid);
    const entries = committed - end.index;
    // It can't gain while it is down or silent, or while nobody leads.
    const interrupted = newestOf(look.since, attendance.since, attendance.silent);
    if (interrupted.at > lag.interruptedAt) lag.trend = new GapTrend();
    lag.interruptedAt = interrupted.at;
    const isShrinking = lag.trend.add({ at: now.at, entries });

    const relabelled = relabelledEnd(node, end, look);
    const lacked = ledger.commits.firstLacked(end.index, relabelled ? undefined : end.term);
    // The leader reports match indexes together with its commit index, so no delay explains these.
    const isFar = end.field === "matchIndex" && isFarBehind(end.index, committed);
    // The first commit that was seen may be of any age.
    const allowedMs = lacked === ledger.commits.oldest ? REPORT_DELAY_MS : REPLICATION_TIMEOUT_MS;
    const lateMs = lacked === undefined ? 0 : elapsed(lacked.time, now);
    const keepsUp = lacked === undefined || (!isFar && lateMs < allowedMs);
    // A steady lag's gap also shrinks whenever writes slow down, but its time does not.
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
    const transfer = transferOf(log, attendance, lag.firstSnapshot, now);
    if (transfer === "under way") {
      lag.firstSnapshot ??= now;
      lag.chance = now;
      return doubt("snapshot");
    }
    const mayWait = !isBehind && elapsed(lag.waited ?? now, now) < RESUME_MS;
    if (mayWait && awaitsResumption(log, attendance, now)) {
      lag.waited ??= now;
      lag.chance = now;
      return doubt("unsent");
    }
    // A chance that went by while it couldn't hear the leader was none.
    lag.chance = newestOf(lag.chance ?? interrupted, attendance.silent);
    const since = newestOf(lacked.time, lag.chance);
    if (!isBehind && !isFar && elapsed(since, heldAt) < REPLICATION_TIMEOUT_MS)
      return doubt("untried");

    lag.worstLateMs = Math.max(lateMs, lag.worstLateMs ?? 0);
    lag.worstGap = Math.max(entries, lag.worstGap);
    const detail = entries > 0 ? transfer : "differs";
    return {
      finding: {
        ...FINDING_DEFAULTS,
        kind: "behind",
        members: [node.uuid],
        from: newestOf(lacked.time, attendance.since, attendance.silent).at,
        ...(entries > 0 && { amount: entries }),
        ...(detail !== undefined && { detail }),
        evidence: [{ text: evidenceOf(end, lacked, committed) }],
      },
    };
  }
}

/** The member's last entry is a committed one of the leader's, although their terms differ. */
function relabelledEnd(
  { uuid }: ClusterNode,
  { index, term }: LogEnd,
  { ledger, leader }: Look,
): Relabelled | undefined {
  if (!ledger.habits.relabelsEntries || term === undefined) return undefined;
  const rival = ledger.commits.firstLacked(index, term);
  if (rival?.index !== index || rival.term === undefined) return undefined;
  const leaders = { node: leader.uuid, index, term: rival.term };
  const sameness = ledger.ids.compare({ node: uuid, index, term }, leaders);
  const leadsIn = leader.raft?.term ?? ledger.logOf(leader.uuid).calls?.term;
  // What it has stored in this leader's term has come from this leader.
  const isFromLeader = sameness === "unknown" && term === leadsIn;
  return sameness === "same" || isFromLeader ? { index, hasSameId: !isFromLeader } : undefined;
}

/** A member that is back has been sent no entries yet, and the leader's pause may not be over. */
function awaitsResumption(
  { offeredAt }: MemberLog,
  { isBack, since }: Attendance,
  now: MessageTime,
): boolean {
  // A stream that never showed entries for this member wouldn't show the next ones either.
  const isUnsent = offeredAt !== undefined && offeredAt.at < since.at;
  return isBack && isUnsent && elapsed(since, now) < RESUME_MS;
}

/**
 * How a snapshot for the member fares, if one is being sent. Its log doesn't move until it has all
 * of the snapshot, so it is given a minute. After that the answer is a `detail` of its finding.
 */
function transferOf(
  { snapshot }: MemberLog,
  { since }: Attendance,
  firstSnapshot: MessageTime | undefined,
  now: MessageTime,
): "under way" | "snapshot" | "failing" | undefined {
  // A call from before a restart has failed, even if no reply says so.
  if (snapshot === undefined || elapsed(snapshot.called, since) >= REPORT_DELAY_MS)
    return undefined;
  if (snapshot.hasFailed) return "failing";
  if (snapshot.answered && elapsed(snapshot.answered, now) >= REPLICATION_TIMEOUT_MS)
    return undefined;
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
