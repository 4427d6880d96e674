/**
 * The ledger: one record of how far a cluster has committed, and where each member's log ends.
 *
 * The problem is that no single source of these indexes is always there. The leader's reports stop
 * when its exporter is cut off, a follower may have no exporter, and a restart or an election
 * resets what a member reports. So the ledger collects indexes from all reports, calls (a leader's
 * heartbeats and appends) and replies, and keeps three things:
 *
 * - what is committed, and since when: the highest `commitIndex` or `leaderCommit` of anybody;
 * - where each member's log ends (`member-log.ts`);
 * - the oldest entry that waits to be committed, and since when.
 *
 * The end of a member's log is in one of four states:
 *
 * - Unknown: nothing has shown it.
 * - Reported: the source gave an index for the member. While such reports are current, they win.
 * - Accepted: the member accepted a call, so its log reaches at least that far.
 * - Refused: it refused a call, so its log agrees with the leader's at most that far.
 *
 * For example, n1 leads and reports nothing. n2 reports `commitIndex` 517, and n3 refuses a call
 * with `lastLogIndex` 440. The ledger then shows that n3 lacks entry 441, and since when that entry
 * is known to be committed. Whether that is a problem is decided by `replication.ts`.
 */
import { type JsonObject, entryOf, isObject } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type KnownNodes,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import { type MessageTime, elapsed } from "../../../stream/failure-detector/index.ts";
import { endInRefusal, wholeNumber } from "../../../stream/journal/index.ts";
import {
  type EventMessage,
  type NodeReport,
  committedIn,
  habitsOf,
  originTraits,
  parseNodeState,
  SKEW_MS,
} from "#viewer/core/protocol/index.ts";
import { EntryIds } from "../../../stream/replicated-log/index.ts";
import { Commits, type ObservedCommit } from "./commits.ts";
import { type LogEnd, MemberLog } from "./member-log.ts";

export type Commit = ObservedCommit<MessageTime>;

const createLog = (): MemberLog => new MemberLog();

export class Ledger {
  /** When the commit index reached each value. */
  commits = new Commits<MessageTime>();
  habits = habitsOf(undefined);
  /**
   * The ids of entries. They are kept only for systems like pfsd, in which two copies of one entry
   * may have different terms.
   */
  readonly ids = new EntryIds();
  /** When the ledger last began anew, and the committed index that the leader then lacked. */
  lastReset: Commit | undefined;
  /** Where the newest leader's log ends, by its reports and its calls. */
  leaderEnd: number | undefined;
  /**
   * Since when the newest leader has had an entry of its own term. Only from then on must it commit
   * its whole log.
   */
  ownEntrySince: MessageTime | undefined;
  /** When a leader's log reached each index, with an entry of that leader's own term. */
  readonly #made = new Commits<MessageTime>();
  /**
   * The highest commit index so far. It is added to `commits` only in `update`, and not at every
   * message, to keep that list short.
   */
  #highest: Commit | undefined;
  readonly #logs = new Map<string, MemberLog>();
  /**
   * The roles for which the source has been seen to update indexes. Some sources report a node's
   * indexes only when its role changes.
   */
  readonly #updatedRoles = new Set<ClusterNode["role"]>();
  #traits = originTraits(undefined);

  onChange({ before, after }: ClusterChange): void {
    const uuid = (after ?? before)?.uuid ?? "";
    if (after === undefined) {
      this.#logs.delete(uuid);
    } else {
      entryOf(this.#logs, uuid, createLog);
    }

    const isSameRole = before?.role === after?.role && before?.raft?.term === after?.raft?.term;
    if (before === undefined || after === undefined || !isSameRole) return;

    if ((progressOf(after) ?? 0) > (progressOf(before) ?? Infinity)) {
      this.#updatedRoles.add(after.role);
    }
  }

  onReport(report: NodeReport, now: MessageTime): void {
    const { uuid, state, raft } = report;
    if (this.habits.relabelsEntries) this.ids.onReport(report);
    this.logOf(uuid).onReport(raft, state !== undefined, now);
    // Ignore the commit index of a member that is down: it may be left over from an earlier
    // cluster.
    if (raft !== undefined && (state === undefined || !parseNodeState(state).isInactive)) {
      this.#addCommit(this.logOf(uuid), committedIn(raft, this.habits), now);
    }
  }

  onSent(event: EventMessage, now: MessageTime): void {
    const sender = this.#logs.get(event.source);
    const receiver = this.#logs.get(event.target);
    if (sender === undefined || receiver === undefined || !this.#traits.showsRealCalls) return;

    if (this.habits.relabelsEntries) this.ids.onSent(event);
    switch (event.details) {
      case "append-entries":
        receiver.offeredAt = now;
        receiver.snapshot = undefined;
        return this.#onCall(event, sender, receiver, now);
      case "heartbeat":
        return this.#onCall(event, sender, receiver, now);
      case "append-entries-reply":
      case "heartbeat-reply":
        return this.#onReply(event, sender, receiver, now);
      case "install-snapshot":
        receiver.offeredAt = now;
        return receiver.onSnapshotCall(now);
      case "install-snapshot-reply":
        return sender.onSnapshotReply(event.payload, now);
      default:
    }
  }

  /** Drops what rests on replies, because messages were missed. The commits are kept. */
  forget(): void {
    for (const log of this.#logs.values()) log.forgetReplies();
  }

  /**
   * Brings the commits and the end of the leader's log up to date. `leader` is the leader of the
   * newest term, if that is known.
   */
  update({ origin, nodes }: KnownNodes, leader: ClusterNode | undefined, now: MessageTime): void {
    this.#traits = originTraits(origin);
    const habits = habitsOf(origin);
    if (habits !== this.habits) this.#adoptHabits(habits, nodes, now);
    if (this.#highest !== undefined) this.commits.add(this.#highest);
    if (leader === undefined) return;

    this.#adoptHistoryOf(leader, nodes, now);
    this.#noteTermOfNewestCommit(leader);
    this.#updateLeaderEnd(leader, now);
  }

  logOf(uuid: string): MemberLog {
    return this.#logs.get(uuid) ?? createLog();
  }

  /** Where the member's log ends, by the best evidence. Undefined if nothing has shown it. */
  endOf(node: ClusterNode, now: MessageTime): LogEnd | undefined {
    // A bridge may have old values of a member's own indexes, so only its `matchIndex` is trusted.
    return this.logOf(node.uuid).end(
      this.isUpdated(node) ? now : undefined,
      !this.#traits.isBridge,
    );
  }

  /** Whether the source is known to report each change of this node's indexes. */
  isUpdated({ role }: ClusterNode): boolean {
    return this.#traits.includesPeerReports || this.#updatedRoles.has(role);
  }

  /** The oldest entry that the leader has appended beyond this commit index. */
  oldestWaiting(committed = this.commits.newest?.index): Commit | undefined {
    if (committed === undefined || this.ownEntrySince === undefined) return undefined;
    return this.#made.firstLacked(committed);
  }

  /** The last time at which the leader's commit index was confirmed, by a report or a call. */
  commitHeldAt(leader: ClusterNode, now: MessageTime): MessageTime | undefined {
    const { report, reportsSince, calls } = this.logOf(leader.uuid);
    const reported = report?.raft.commitIndex === undefined ? undefined : report.time;
    if (reported !== undefined && reportsSince !== undefined && this.isUpdated(leader)) return now;
    return (calls?.toldCommit?.at ?? -Infinity) > (reported?.at ?? -Infinity)
      ? calls?.toldCommit
      : reported;
  }

  /**
   * Reads the commit indexes again when the system becomes known. The reports of the first `state`
   * came before its origin, so they were read without that system's habits.
   */
  #adoptHabits(habits: Ledger["habits"], nodes: KnownNodes["nodes"], now: MessageTime): void {
    this.habits = habits;
    for (const { uuid, raft, isInactive } of nodes.values()) {
      if (!isInactive) this.#addCommit(this.logOf(uuid), committedIn(raft, habits), now);
    }
  }

  /** Where the members' histories differ, the one that counts is the leader's. */
  #adoptHistoryOf(leader: ClusterNode, nodes: KnownNodes["nodes"], now: MessageTime): void {
    const own = this.logOf(leader.uuid);

    // If we had set the leader's commit index aside, it keeps its age.
    if (own.ahead !== undefined && own.ahead.index > (this.#highest?.index ?? -1)) {
      this.#highest = own.ahead;
      this.commits.add(own.ahead);
    }
    own.ahead = undefined;

    if (this.#hasStartedAnew(leader, now) && !isSuperseded(leader, nodes)) {
      this.#reset(Math.max(leader.raft?.lastLogIndex ?? -1, own.committed), now);
      this.#addCommit(own, own.committed, now);
    }
  }

  /** If the newest commit is the leader's last entry, the leader's report gives its term. */
  #noteTermOfNewestCommit({ raft }: ClusterNode): void {
    const highest = this.#highest;
    if (highest === undefined || raft?.lastLogIndex !== highest.index) return;

    const isAllCommitted = (committedIn(raft, this.habits) ?? highest.index) === highest.index;
    if (isAllCommitted) this.commits.add({ ...highest, term: raft.lastLogTerm });
  }

  /** Notes where the leader's log ends, and which of its entries wait for a commit. */
  #updateLeaderEnd(leader: ClusterNode, now: MessageTime): void {
    const own = this.logOf(leader.uuid);
    const { lastLogIndex, lastLogTerm, term = own.calls?.term } = leader.raft ?? {};
    const sent = own.calls?.term === term ? own.calls : undefined;
    const end = Math.max(wholeNumber(lastLogIndex) ?? -1, sent?.last ?? -1);

    // Only a log that ends in the leader's own term counts as waiting for a commit. Entries of
    // earlier terms may rightly wait for ever (Raft paper, 5.4.2).
    const isOfOwnTerm = sent?.isOfOwnTerm || reportsOwnEntry(leader, own, term);
    this.ownEntrySince = isOfOwnTerm ? (this.ownEntrySince ?? now) : undefined;
    this.leaderEnd = end < 0 ? undefined : end;
    if (end < 0) return;

    // An earlier leader's entry that this one lacks waits no more. Another may take its index.
    this.#made.cutTo(end, isOfOwnTerm ? term : lastLogTerm);
    if (isOfOwnTerm) this.#made.add({ index: end, term, time: now });
  }

  /**
   * Whether the cluster was set up anew or restored from a backup. That shows in a leader that
   * lacks a committed entry, which Raft otherwise rules out.
   */
  #hasStartedAnew(leader: ClusterNode, now: MessageTime): boolean {
    const reported = this.endOf(leader, now);
    const end = reported?.field === "lastLogIndex" ? reported : this.#lastCommitOf(leader);
    if (end?.heldAt === undefined) return false;
    const lacked = this.commits.firstLacked(Math.max(end.index, this.logOf(leader.uuid).committed));
    return lacked !== undefined && elapsed(lacked.time, end.heldAt) >= SKEW_MS;
  }

  /**
   * The index to which the leader last raised its commit index in its present term. That covers all
   * that earlier leaders committed, so it can stand in for the end of the leader's log.
   */
  #lastCommitOf({ uuid, raft }: ClusterNode): LogEnd | undefined {
    const { advanced } = this.logOf(uuid);
    const index = wholeNumber(advanced?.raft.commitIndex);
    const isOfThisTerm = raft?.term !== undefined && advanced?.raft.term === raft.term;
    if (index === undefined || !isOfThisTerm || !this.#traits.showsRealCalls) return undefined;
    return { index, field: "commitIndex", heldAt: advanced?.time };
  }

  /**
   * Forgets the commits, and marks the members that have committed beyond the leader's log.
   * Otherwise their next reports would cause another reset, and nothing would ever be 5 s old.
   */
  #reset(leaderEnd: number, now: MessageTime): void {
    this.lastReset = this.#highest && { index: this.#highest.index, time: now };
    this.commits = new Commits();
    this.#highest = undefined;
    for (const log of this.#logs.values()) {
      if (log.committed > leaderEnd) log.ahead ??= { index: log.committed, time: now };
    }
  }

  #addCommit(log: MemberLog, value: unknown, time: MessageTime): void {
    const index = wholeNumber(value);
    if (index === undefined) return;
    const highest = this.#highest?.index ?? -1;
    // A member that is ahead rejoins when it starts over, or the others have got as far.
    if (index < log.committed || (log.ahead?.index ?? 0) <= highest) log.ahead = undefined;
    log.committed = index;
    if (log.ahead === undefined && index > highest) this.#highest = { index, time };
  }

  #onCall({ id, payload }: EventMessage, from: MemberLog, to: MemberLog, now: MessageTime): void {
    const term = wholeNumber(payload?.["term"]);
    if (payload === undefined || term === undefined || term < (from.calls?.term ?? 0)) return;

    if (from.calls?.term !== term) from.calls = { term, last: -1, isOfOwnTerm: false };
    const { calls } = from;
    if (payload["leaderCommit"] != null) calls.toldCommit = now;
    this.#addCommit(from, payload["leaderCommit"], now);
    const last = lastIndexIn(payload);
    if (last === undefined) return;

    if (last > calls.last) {
      calls.last = last;
      calls.isOfOwnTerm ||= lastTermIn(payload) === term;
    }

    if (!this.#needsReplies(to)) return;
    // A pfsd member may answer with success and store nothing. Once it has been caught at that, its
    // success proves only that it has the entry before those of the call.
    const isDoubted = this.habits.acceptsUnstored && to.hasWithdrawn;
    to.onCall(id, isDoubted ? (wholeNumber(payload["prevLogIndex"]) ?? last) : last);
  }

  #onReply(event: EventMessage, from: MemberLog, to: MemberLog, now: MessageTime): void {
    const { id, details, payload } = event;
    if (payload === undefined || !this.#needsReplies(from)) return;

    const last = from.takeCall(id);
    if (payload["success"] !== false) {
      const index = wholeNumber(payload["matchIndex"]) ?? last;
      const isOfEntries = index !== undefined || details === "append-entries-reply";
      if (isOfEntries) from.onAccepted(payload["success"] === true ? index : undefined);
      return;
    }

    // Ignore a refusal from a later term: it rejects the leader, and says nothing about the log.
    if ((wholeNumber(payload["term"]) ?? 0) > (to.calls?.term ?? Infinity)) return;
    const hint = endInRefusal(payload) ?? Infinity;

    // A pfsd member may refuse an entry that it has already accepted, because it keeps that entry
    // under another term than the leader does. That is no sign of a shorter log.
    const isOfTerm = hint === Infinity && last !== undefined && from.hasAccepted(last);
    if (this.habits.relabelsEntries && isOfTerm) return;

    const end = Math.min(hint, (last ?? this.#highest?.index ?? Infinity) - 1);
    if (end >= 0 && end < Infinity) from.onRefused(end, now);
  }

  /**
   * Whether this member's replies must be paired with their calls. That takes time, so it is
   * skipped for a member whose own reports are always current.
   */
  #needsReplies({ report, reportsSince }: MemberLog): boolean {
    const isReported = reportsSince !== undefined && report?.raft.lastLogIndex !== undefined;
    return !(isReported && this.#traits.includesPeerReports);
  }
}

/**
 * Whether a running member is in a later term than this leader. Such a leader may lack committed
 * entries because it was cut off, which is no sign of a new cluster.
 */
function isSuperseded({ raft }: ClusterNode, nodes: KnownNodes["nodes"]): boolean {
  return [...nodes.values()].some(
    (node) => isTakingPart(node) === "yes" && (node.raft?.term ?? 0) > (raft?.term ?? Infinity),
  );
}

/**
 * Whether a leader's reports show that its last entry is of its own term. Without terms, they do if
 * its log has grown since it became leader.
 */
function reportsOwnEntry(
  { raft, changedAt }: ClusterNode,
  { grew }: MemberLog,
  term: number | undefined,
): boolean {
  if (term !== undefined && raft?.lastLogTerm !== undefined) return raft.lastLogTerm === term;
  return grew !== undefined && grew.time.at > (changedAt ?? -Infinity);
}

/** The index that shows a node's progress: a leader's commit index, or the end of another's log. */
function progressOf({ role, raft }: ClusterNode): number | undefined {
  if (role === "leader") return raft?.commitIndex;
  return raft?.lastLogIndex ?? raft?.matchIndex ?? raft?.commitIndex;
}

/** The index of a call's last entry, or of the entry before it if it has none. */
function lastIndexIn(payload: JsonObject): number | undefined {
  const previous = wholeNumber(payload["prevLogIndex"]);
  const entries = payload["entries"];
  const count = Array.isArray(entries) ? entries.length : wholeNumber(payload["entryCount"]);
  return previous === undefined ? undefined : previous + (count ?? 0);
}

/**
 * The term of a call's last entry. If the call doesn't give it, this is `prevLogTerm`, which may be
 * lower.
 */
function lastTermIn(payload: JsonObject): unknown {
  const entries = payload["entries"] ?? payload["lastEntries"];
  const last: unknown = Array.isArray(entries) ? entries.at(-1) : undefined;
  return (isObject(last) ? last["term"] : undefined) ?? payload["prevLogTerm"];
}
