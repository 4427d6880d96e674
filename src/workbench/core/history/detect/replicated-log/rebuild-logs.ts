/**
 * Rebuilds each member's log from what it reported, sent and accepted.
 *
 * The problem is that no source sends whole logs. A report gives little more than the last entry, a
 * call gives a few entries, and any message may be missing. Two rules of Raft fill in the rest:
 * terms never fall along a log, and two logs that share an entry are equal up to there. A log is
 * kept as runs of entries that have the same term (`runs.ts`).
 *
 * Each entry of a member is in one of four states:
 *
 * - Unknown: the log reaches that far, but nothing has shown the entry's term. An entry becomes
 *   unknown again if a newer leader may have replaced it unseen.
 * - Stored: its term is known, from a report or from a call that the member accepted.
 * - Committed: it is stored, and a commit index covers it.
 * - Overwritten: it was seen, and the log now has entries that conflict with it.
 *
 * For example, a reports that its log ends with entry 5 of term 1, and later with entry 7 of term
 * 1. So entry 6 has term 1 too. Then b leads term 2, and a accepts its call with entry 6 of term 2,
 * which follows entry 5 of term 1. Now a's log ends at 6, and its entries 6 and 7 of term 1 are
 * overwritten. They count as a lost write once b's entry 6 is committed.
 */
import { type Instant, entryOf } from "#viewer/core/base/index.ts";
import {
  type CallFact,
  type ReplicationFact,
  type ReplyFact,
  type ReportFact,
  type SnapshotFact,
  CELL_MEMBERS_LIMIT,
  impliedLeaderLog,
  wholeNumber,
} from "../../../stream/journal/index.ts";
import { type EntryName, type ExporterHabits, committedIn } from "#viewer/core/protocol/index.ts";
import {
  type EntryId,
  type SettledWrites,
  type MemberLog,
  type ReplicatedLogs,
  letterOf,
  within,
} from "../../../stream/replicated-log/index.ts";
import { KnownNames } from "./known-names.ts";
import { LeaderLogs } from "./leader-logs.ts";
import { type Runs, mergeRuns, parseLogTerms, conflictingRuns, runOf } from "./runs.ts";
import { SentIds } from "./sent-ids.ts";
import { RebuiltMember } from "./rebuilt-member.ts";
import { WriteOrdinals } from "./write-ordinals.ts";

/** A polled report may be this much older than a message that came before it. */
export const POLL_DELAY_MS = 2_000;

export function rebuildLogs(
  facts: Iterable<ReplicationFact>,
  habits: ExporterHabits,
  ordinals?: WriteOrdinals,
): RebuiltLogs {
  const logs = new RebuiltLogs(habits, ordinals);
  for (const fact of facts) logs.add(fact);
  return logs;
}

export class RebuiltLogs {
  readonly members = new Map<string, RebuiltMember>();
  committed: Runs = [];
  names = new KnownNames();
  #leaders = new LeaderLogs();
  #ids = new SentIds();
  readonly #habits: ExporterHabits;
  readonly #ordinals: WriteOrdinals;

  constructor(habits: ExporterHabits, ordinals = new WriteOrdinals()) {
    this.#ordinals = ordinals;
    this.#habits = habits;
  }

  add(fact: ReplicationFact): void {
    if (fact.type === "report") {
      this.#onReport(fact);
      this.#extendSender(fact);
    } else if (fact.type === "call") {
      this.#onCall(fact);
    } else if (fact.type === "reply") {
      this.#onReply(fact);
    } else if (fact.type === "snapshot") {
      this.#onSnapshot(fact);
    } else if (fact.type === "gap") {
      for (const each of this.members.values()) {
        each.proof = undefined;
        each.snapshots.interrupt();
      }
    } else if (fact.type === "removal") {
      this.members.delete(fact.member);
      if (this.members.size === 0 || this.members.size === CELL_MEMBERS_LIMIT) this.#startOver();
    }
  }

  /** The logs as they are to be drawn. `now` decides which entries are still on their way. */
  logs(now: Instant): ReplicatedLogs {
    return this.#logs(now, false);
  }

  /** The same, and the last known logs of the members that are down and unseen since a gap. */
  lastKnownLogs(now: Instant): ReplicatedLogs {
    return this.#logs(now, true);
  }

  #logs(now: Instant, includesOld: boolean): ReplicatedLogs {
    const members = new Map<string, MemberLog>();
    for (const [uuid, member] of this.members) {
      const log = member.logAt(now, this.#habits);
      if (log !== undefined && (includesOld || !member.isOld)) members.set(uuid, log);
    }
    const { contested } = this.#ids;
    const names = this.names.all;
    return { members, committed: this.committed, names, ...(contested && { contested }) };
  }

  /**
   * The newest write that is lost: overwritten, and in conflict with a committed entry. Being
   * overwritten is not enough, since the entry may live on in another log.
   */
  get lastLostWrite(): SettledWrites | undefined {
    const lost = [...this.members.values()].flatMap(({ overwritten, overwrittenAt }) =>
      conflictingRuns(overwritten, this.committed).flatMap(({ first, last, term }) => {
        const at = overwrittenAt.get(term);
        return at === undefined ? [] : { index: first, last, term, at };
      }),
    );
    return lost.toSorted((a, b) => b.term - a.term || a.index - b.index || b.at - a.at)[0];
  }

  /** The term of the entry that this term's leader has at the index. */
  leadersTermAt(term: number, index: number): number | undefined {
    return this.#original(this.#leaders.of(term, index, index))[0]?.term;
  }

  #onReport(report: ReportFact, mayStartOver = true): void {
    const member = entryOf(this.members, report.member, () => new RebuiltMember());
    const { raft, role, at } = report;
    const { term = 0 } = raft;
    if (role === "leader") this.#noteWin(member, term);
    const before = member.report;
    member.report = report;
    member.isOld = report.isOld === true;

    if (role === "out") {
      member.proof = undefined;
      member.incoming = undefined;
      member.snapshots.interrupt();
    }

    const lastIndex = wholeNumber(raft.lastLogIndex);
    if (lastIndex === undefined || this.members.size > CELL_MEMBERS_LIMIT) return;
    if (raft === before?.raft) return;

    const end = runOf(lastIndex, lastIndex, wholeNumber(raft.lastLogTerm));
    const shown = mergeRuns(parseLogTerms(raft.logTerms, lastIndex), end);
    const hasShrunk = lastIndex < (member.lastIndex ?? 0);
    const isRecent = member.proof !== undefined && at - member.proof.at < POLL_DELAY_MS;
    const commitIndex = wholeNumber(committedIn(raft, this.#habits));

    // The report of a member that drops out repeats its last end, which messages may have passed.
    const isRepeated = role === "out" && hasShrunk && lastIndex === before?.raft.lastLogIndex;
    const isOvertaken = isRepeated || (isRecent && isOutdated(member, term, lastIndex, end));
    if (!isOvertaken) member.takeEnd(report, lastIndex, shown, this.#leaders);
    this.#nameReported(report);

    member.commitIndex =
      isRecent && commitIndex !== undefined
        ? Math.max(commitIndex, member.commitIndex ?? 0)
        : commitIndex;

    const isOtherCluster = !this.#settle(member, at) || (hasShrunk && this.#isCommitGone());
    if (isOtherCluster && mayStartOver) {
      this.#startOver();
    } else if (this.#habits.relabelsEntries && role === "leader" && before?.role !== role) {
      for (const each of this.members.values()) this.#settle(each, at);
    }
  }

  #nameReported({ raft, at }: ReportFact): void {
    for (const entry of raft.lastEntries ?? []) {
      const { index } = entry;
      const [run] = this.#original(runOf(index, index, entry.term));
      if (run !== undefined) this.#name({ index, term: run.term }, entry, at);
    }
  }

  #name(entry: EntryId, name: EntryName, at: Instant): void {
    const letter = letterOf(entry, name);
    this.names.add(entry, name, letter ? this.#ordinals.assign(entry, letter, at, this) : 1);
  }

  #nameSent(call: CallFact): void {
    for (const entry of call.entries) {
      const { index, kind, label } = entry;
      const id = this.#habits.relabelsEntries && entry.id;
      const isNamed = (kind ?? label ?? id) !== undefined;
      const term = isNamed ? this.leadersTermAt(call.term, index) : undefined;
      if (term === undefined) continue;

      this.#name({ index, term }, entry, call.at);
      if (id !== undefined) this.#ids.add({ index, term }, id);
    }
  }

  /**
   * Extends a leader's log by the entries that this report shows to have come from it. A leader
   * that died or was cut off may have sent much more than it last reported.
   */
  #extendSender(report: ReportFact): void {
    const sent = impliedLeaderLog(report);
    if (sent === undefined || report.role === "out" || this.members.size > CELL_MEMBERS_LIMIT) {
      return;
    }

    const { term, index } = sent;
    const leader = [...this.members.values()].find((each) => each.report?.ledTerm === term);
    if (leader === undefined || leader.term > term || index <= (leader.lastIndex ?? index)) return;

    leader.takeEntries(
      { term, index, at: report.at },
      this.#leaders.of(term, 1, index),
      this.#leaders,
    );

    this.#settle(leader, report.at);
  }

  /**
   * Takes a candidate's last reported log as the log with which it begins to lead. A candidate's
   * log doesn't change before it wins.
   */
  #noteWin({ report, labels, lastIndex, term: seenIn }: RebuiltMember, term: number): void {
    if (report?.role !== "candidate" || report.raft.term !== term || seenIn !== term) return;
    if (lastIndex === undefined || lastIndex !== report.raft.lastLogIndex) return;
    this.#leaders.add(term, labels);
    this.#leaders.beginsAfter(term, lastIndex);
  }

  #onCall(call: CallFact): void {
    const { term, previous, last, commitIndex, at } = call;
    const leader = this.members.get(call.leader);
    const member = this.members.get(call.member);
    if (leader === undefined || member === undefined) return;

    this.#noteWin(leader, term);
    if (last > previous && !call.isDropped) member.snapshots.onEntries(previous);
    const sent = call.entries.flatMap((entry) => runOf(entry.index, entry.index, entry.term));
    this.#leaders.add(term, [...runOf(previous, previous, call.previousTerm), ...sent]);
    this.#nameSent(call);

    if (last > previous && term >= member.term && member.report?.role !== "out") {
      member.incoming = call.isDropped ? undefined : call;
    }

    this.committed = mergeRuns(
      this.committed,
      this.#original(this.#leaders.of(term, 1, commitIndex)),
    );

    // Leave the sender's log alone if it has crashed or stepped down: the call was reported late.
    const { role, raft } = leader.report ?? {};
    const hasLeft = raft?.term === term && (role === "other" || role === "out");
    if (term < leader.term || hasLeft) return;

    const end = Math.max(last, commitIndex);
    leader.takeEntries({ term, index: end, at }, this.#leaders.of(term, 1, end), this.#leaders);
    if (commitIndex > (leader.commitIndex ?? 0)) leader.commitIndex = commitIndex;
    this.#settle(leader, at);
  }

  #onSnapshot(fact: SnapshotFact): void {
    const member = this.members.get(fact.member);
    if (member?.lastIndex !== undefined) member.snapshots.onSent(fact, member.lastIndex);
    const leader = this.members.get(fact.leader);
    if (leader !== undefined && this.#habits.compactsFully) {
      leader.snapshots.index = Math.max(fact.index, leader.snapshots.index);
    }
  }

  /**
   * Cuts a member's log back to `end`, if its refusal shows that it lacks entries that it has
   * accepted. pfsd answers with success even when it fails to store them.
   */
  #withdraw(member: RebuiltMember, end: number, at: Instant): void {
    if (end >= (member.proof?.index ?? 0)) return;
    member.proof = undefined;
    member.withdrewTo = end;
    member.lastIndex = end;
    member.labels = within(member.labels, 1, end);
    member.former = within(member.former, 1, end);
    member.commitIndex &&= Math.min(member.commitIndex, end);
    this.#settle(member, at);
  }

  #onReply({ member: uuid, term, matched, end, call, isPaired, at }: ReplyFact): void {
    const member = this.members.get(uuid);
    if (member === undefined) return;

    if (end !== undefined && this.#habits.acceptsUnstored) this.#withdraw(member, end, at);
    if (call === undefined || matched === undefined) return;

    const { previous } = call;
    // Don't trust a successful reply from a member that once accepted entries and then turned out
    // to lack them (see `#withdraw`). Trust it again when its log is known to reach beyond
    // `withdrewTo`, from its own report or from the `prevLogIndex` of a call that it accepts.
    if (Math.max(previous, member.lastIndex ?? 0) <= (member.withdrewTo ?? -1)) return;

    member.withdrewTo = undefined;
    member.isOld = false;
    const shown = this.#habits.relabelsEntries
      ? [...runOf(previous, previous, call.previousTerm), ...runOf(previous + 1, matched, term)]
      : this.#leaders.of(term, previous, matched);
    if (term < member.term) return;

    member.takeEntries({ term, index: matched, at }, shown, this.#leaders);
    const learnt = isPaired ? Math.min(call.commitIndex, matched) : 0;
    if (learnt > (member.commitIndex ?? 0)) member.commitIndex = learnt;
    this.#settle(member, at);
  }

  /**
   * Updates a member's `runs`, its overwritten entries and the committed log after a change.
   * Returns false if the member has committed entries that conflict with those of the others.
   */
  #settle(member: RebuiltMember, at: Instant): boolean {
    member.snapshots.onEnd(member.lastIndex ?? 0, member.report?.raft.snapshotIndex, at);
    const runs = this.#original(member.labels);
    if (runs !== member.runs) {
      const newest = member.labels.at(-1);
      const source = this.#original(this.#leaders.of(newest?.term, 1, newest?.last ?? 0));
      member.setRuns(runs, source, at);
    }

    const committed = within(runs, 1, member.commitIndex ?? 0);
    if (conflictingRuns(committed, this.committed).length > 0) return false;

    this.committed = mergeRuns(this.committed, committed);
    return true;
  }

  #original(labels: Runs): Runs {
    return this.#habits.relabelsEntries ? mergeRuns([], this.#leaders.original(labels)) : labels;
  }

  #isCommitGone(): boolean {
    const last = this.committed.at(-1)?.last ?? 0;
    return [...this.members.values()].every(({ lastIndex = last }) => lastIndex < last);
  }

  /**
   * Forgets everything but the newest reports, as when a cluster is set up anew with the same
   * names.
   */
  #startOver(): void {
    const reports = [...this.members.values()].flatMap(({ report }) => report ?? []);
    this.members.clear();
    this.committed = [];
    this.names = new KnownNames();
    this.#leaders = new LeaderLogs();
    this.#ids = new SentIds();
    for (const report of reports) this.#onReport(report, false);
  }
}

/** Whether a report shows the log as it was before the member's last message. */
function isOutdated(
  { proof, labels }: RebuiltMember,
  term: number,
  lastIndex: number,
  end: Runs,
): boolean {
  if (proof === undefined || term > proof.term) return false;
  return lastIndex < proof.index || conflictingRuns(end, within(labels, 1, proof.index)).length > 0;
}
