/**
 * Tracks one member's Raft state. Most of it follows at once from the member's messages: only a
 * leader sends entries, and only a follower accepts them. Its polled status adds the rest, such as
 * a leader stepping down. The status lacks the end of the log, which is known only from messages.
 */
import type { LogPosition, NodeRole, RaftFacts } from "#viewer/core/protocol/index.ts";
import type { KnownEntries } from "./known-entries.ts";
import type { PolledStatus } from "./member-client.ts";
import { MESSAGE, type WireMessage } from "./wire-decoder.ts";

export class MemberState {
  /** Undefined after a start, until a message or a status reveals the role. */
  role: NodeRole | undefined;
  term = 0;
  end: LogPosition;
  /**
   * How often a message has changed the role, term or vote. A status is outdated if this count rose
   * while it was being fetched.
   */
  changes = 0;
  readonly #uuid: string;
  readonly #entries: KnownEntries;
  #votedFor: string | undefined;
  #commitIndex = 0;
  #status: PolledStatus | undefined;
  /**
   * The last term in which the member was a candidate. If it wins that term, its log still ends
   * where its vote request said.
   */
  #candidateTerm = 0;
  #snapshotIndex = 0;

  constructor(uuid: string, entries: KnownEntries) {
    this.#uuid = uuid;
    this.#entries = entries;
    this.end = entries.firstEnd;
  }

  /**
   * Forgets everything but the log when the member starts, since the rest may not have survived.
   */
  onStart(): void {
    this.role = undefined;
    this.term = 0;
    this.#votedFor = undefined;
    this.#commitIndex = 0;
    this.#status = undefined;
  }

  /** Updates the state from a message that the member sent, whether or not it arrived. */
  onSent(message: WireMessage, target: string): void {
    const { type, index, logTerm, commit } = message;
    const role = roleShownBy(message);

    // A pre-vote asks about a term that has not begun.
    const term = type === MESSAGE.preVote ? message.term - 1 : message.term;
    const last = type === MESSAGE.append ? this.#entries.addAppend(message) : undefined;
    if (role === "leader") this.#entries.addCommit(term, commit);
    if (role === undefined || term < this.term) return;

    if (term > this.term || this.#mayBecome(role)) {
      this.#become(role, term);
      this.changes += 1;
    }

    if (role !== this.role) return;
    if (type === MESSAGE.vote || type === MESSAGE.preVote) {
      this.end = { index, term: logTerm };
      this.#entries.addEntry(this.end);
      if (type === MESSAGE.vote) this.#candidateTerm = term;
    } else if (type === MESSAGE.voteReply) {
      this.#votedFor = target;
      this.changes += 1;
    } else if (type === MESSAGE.appendReply) {
      this.#extendLog(this.#entries.entryAt(term, index));
    } else if (last !== undefined) {
      this.#extendLog(last);
      this.#commitUpTo(commit);
    }
  }

  onStatus(status: PolledStatus): void {
    const { role, term, commitIndex } = status;
    this.#become(role, term);
    this.#status = status;
    this.#votedFor = status.votedFor;

    if (role === "leader") {
      // A leader's own match index is the end of its log. A cluster of one sends no messages, so
      // this is the only way to learn it there.
      const index = status.progress.get(this.#uuid)?.match ?? 0;
      if (index > this.end.index) {
        this.#entries.addEntry({ index, term });
        this.#extendLog({ index, term });
      }
      this.#entries.addCommit(term, commitIndex);
    }

    this.#commitUpTo(commitIndex);
  }

  /** Records that the member has installed a snapshot up to `index`. */
  onSnapshot(index: number): void {
    this.#snapshotIndex = index;
  }

  /**
   * The member's `raft` fields. If messages were missed, `knowsLog` is false, and the log is left
   * out.
   */
  facts(knowsLog: boolean): RaftFacts {
    const { term, end } = this;
    const status = this.#status;
    const vote = { term, ...(this.#votedFor !== undefined && { votedFor: this.#votedFor }) };
    if (!knowsLog) return { ...vote, ...(status && { commitIndex: status.commitIndex }) };

    const commitIndex = Math.min(this.#commitIndex, end.index);
    return {
      ...vote,
      ...(commitIndex > 0 && { commitIndex }),
      ...(status && commitIndex > 0 && { lastApplied: Math.min(status.lastApplied, commitIndex) }),
      lastLogIndex: end.index,
      lastLogTerm: end.term,
      logTerms: this.#entries.termsUpTo(end),
      ...(this.#snapshotIndex > 0 && { snapshotIndex: this.#snapshotIndex }),
    };
  }

  /**
   * Whether a message may change the role within the current term. A delayed message must not bring
   * back a role that a newer status has ended.
   */
  #mayBecome(role: NodeRole): boolean {
    if (role === this.role || role === "candidate") return false;
    return role === "leader" ? this.role === "candidate" : this.role !== "leader";
  }

  #become(role: NodeRole, term: number): void {
    const hasWon = role === "leader" && (this.role !== "leader" || term > this.term);
    if (term > this.term) {
      this.#votedFor = role === "leader" || role === "candidate" ? this.#uuid : undefined;
    }

    this.role = role;
    this.term = term;

    // Forget a new leader's commit index, which we may have known too low. Correcting it later
    // would look as if the leader had committed an entry of an older term.
    if (hasWon) this.#commitIndex = 0;
    // We know where the winner's log ends if we saw its vote request. In term 2 we know it anyway,
    // since no log has grown yet. That covers a cluster of one, which sends no requests.
    if (hasWon && (this.#candidateTerm === term || term === 2)) {
      this.#entries.addStart(term, this.end);
      // Every new leader appends a no-op.
      this.end = { index: this.end.index + 1, term };
    }
  }

  /**
   * Raises the commit index, and extends the log to the committed entry. A status may report the
   * commit before we see the member accept that entry, and an overwritten entry must never be shown
   * as committed.
   */
  #commitUpTo(index: number): void {
    if (index <= this.#commitIndex) return;
    const { committed } = this.#entries;
    const entry = this.#entries.entryAt(committed.term, Math.min(index, committed.index));
    if (entry === undefined) return;
    this.#extendLog(entry);
    this.#commitIndex = entry.index;
  }

  #extendLog(entry: LogPosition | undefined): void {
    if (entry !== undefined) this.end = this.#entries.endWith(this.end, entry);
  }
}

/**
 * Whether a reply accepts its call. An append reply with index 0 does not: etcd sends it to a
 * leader of an older term.
 */
export function isAccepted({ type, index, isRejected }: WireMessage): boolean {
  return !isRejected && (type !== MESSAGE.appendReply || index > 0);
}

function roleShownBy(message: WireMessage): NodeRole | undefined {
  switch (message.type) {
    case MESSAGE.append:
    case MESSAGE.heartbeat:
      return "leader";
    case MESSAGE.vote:
      return "candidate";
    case MESSAGE.preVote:
      return "pre-candidate";
    case MESSAGE.appendReply:
    case MESSAGE.heartbeatReply:
    case MESSAGE.voteReply:
      return isAccepted(message) ? "follower" : undefined;
    default:
      return undefined;
  }
}
