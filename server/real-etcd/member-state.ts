/**
 * What one member has shown of its Raft state. Its messages tell most, and at once: only a leader
 * sends entries, and only a follower accepts them. Its status tells the rest, such as a leader that
 * steps down. The status has no log end, so the log is followed through the messages.
 */
import type { LogPosition, NodeRole, RaftFacts } from "../../src/core/stream/protocol/index.ts";
import type { KnownEntries } from "./known-entries.ts";
import type { MemberStatus } from "./member-client.ts";
import { MESSAGE, type WireMessage } from "./wire-decoder.ts";

export class MemberState {
  /** Undefined until it has shown one since its start. */
  role: NodeRole | undefined;
  term = 0;
  end: LogPosition;
  /** Counts what its messages have changed. A status that was asked for earlier may be outdated. */
  changes = 0;
  readonly #uuid: string;
  readonly #entries: KnownEntries;
  #votedFor: string | undefined;
  #commitIndex = 0;
  #status: MemberStatus | undefined;
  /** The term in which it last asked for votes. Its log can't change before it wins that term. */
  #stoodIn = 0;
  #snapshotIndex = 0;

  constructor(uuid: string, entries: KnownEntries) {
    this.#uuid = uuid;
    this.#entries = entries;
    this.end = entries.firstEnd;
  }

  /** Only its log is sure to survive a restart. */
  onStart(): void {
    this.role = undefined;
    this.term = 0;
    this.#votedFor = undefined;
    this.#commitIndex = 0;
    this.#status = undefined;
  }

  /** Takes a message that it sent, whether or not that arrived. */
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
      if (type === MESSAGE.vote) this.#stoodIn = term;
    } else if (type === MESSAGE.voteReply) {
      this.#votedFor = target;
      this.changes += 1;
    } else if (type === MESSAGE.appendReply) this.#hold(this.#entries.entryAt(term, index));
    else if (last !== undefined) {
      this.#hold(last);
      this.#commitUpTo(commit);
    }
  }

  onStatus(status: MemberStatus): void {
    const { role, term, commitIndex } = status;
    this.#become(role, term);
    this.#status = status;
    this.#votedFor = status.votedFor;
    if (role === "leader") {
      // A leader's own progress is the end of its log. A cluster of one shows nothing else.
      const index = status.progress.get(this.#uuid)?.match ?? 0;
      if (index > this.end.index) {
        this.#entries.addEntry({ index, term });
        this.#hold({ index, term });
      }
      this.#entries.addCommit(term, commitIndex);
    }
    this.#commitUpTo(commitIndex);
  }

  /** It has installed a snapshot. */
  onSnapshot(index: number): void {
    this.#snapshotIndex = index;
  }

  /** `knowsLog` is false if messages were missed: the log's end is then left out. */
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

  /** Within one term. A message may be a moment older than the status that ended its role. */
  #mayBecome(role: NodeRole): boolean {
    if (role === this.role || role === "candidate") return false;
    return role === "leader" ? this.role === "candidate" : this.role !== "leader";
  }

  #become(role: NodeRole, term: number): void {
    const hasWon = role === "leader" && (this.role !== "leader" || term > this.term);
    if (term > this.term)
      this.#votedFor = role === "leader" || role === "candidate" ? this.#uuid : undefined;
    this.role = role;
    this.term = term;
    // What we knew may be too low. Catching up would look like a commit of an older term's entry.
    if (hasWon) this.#commitIndex = 0;
    // A member that is alone asks nobody. Before the second term, nobody has added an entry.
    if (hasWon && (this.#stoodIn === term || term === 2)) {
      this.#entries.addStart(term, this.end);
      // Every new leader appends a no-op.
      this.end = { index: this.end.index + 1, term };
    }
  }

  /**
   * A member has what it has committed. Its status may say so before its reply does, and the
   * commit index must never be reported beside an entry that was overwritten meanwhile.
   */
  #commitUpTo(index: number): void {
    if (index <= this.#commitIndex) return;
    const { committed } = this.#entries;
    const entry = this.#entries.entryAt(committed.term, Math.min(index, committed.index));
    if (entry === undefined) return;
    this.#hold(entry);
    this.#commitIndex = entry.index;
  }

  #hold(entry: LogPosition | undefined): void {
    if (entry !== undefined) this.end = this.#entries.endWith(this.end, entry);
  }
}

/** etcd answers a leader of an older term with an append reply that confirms nothing. */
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
