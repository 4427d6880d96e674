/** Follows who really votes for whom, by the stream's own messages. */
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { electionKindOf, preVoteKindOf } from "#viewer/core/protocol/index.ts";

interface TrueVote {
  readonly voter: string;
  readonly candidate: string;
  readonly term: number | undefined;
  readonly at: number;
  /** The sequence number of its grant. A member's own report of its vote has none. */
  readonly seq?: number;
}

export class TrueVotes {
  readonly votes: TrueVote[] = [];
  readonly #terms = new Map<string, number | undefined>();
  readonly #reported = new Set<string>();
  #next = 0;

  /** A vote that is reported later than the role leaves no record, so this needs the cluster too. */
  read(eventLog: EventLog, { nodes }: Cluster, now: number): void {
    for (; this.#next < eventLog.next; this.#next += 1) this.#readRecord(eventLog, this.#next);
    for (const { uuid, raft } of nodes.values()) this.#noteReport(uuid, raft, now);
  }

  #readRecord(eventLog: EventLog, seq: number): void {
    const note = eventLog.noteAt(seq);
    if (note?.type === "change" && note.change.after !== undefined) {
      const { uuid, raft } = note.change.after;
      this.#terms.set(uuid, raft?.term);
      this.#noteReport(uuid, raft, note.change.at);
    }

    const event = eventLog.eventAt(seq);
    const facts = eventLog.voteFactsAt(seq);
    if (!event || facts?.isPreVote || preVoteKindOf(event.details) !== undefined) return;

    const { source, target, at, isGranted = facts?.isGranted } = event;
    const kind = electionKindOf(event.details);
    if (kind === "reply" && isGranted) {
      const term = facts?.term ?? this.#terms.get(target);
      this.votes.push({ voter: source, candidate: target, term, at, seq });
    }
  }

  #noteReport(voter: string, raft: { term?: number; votedFor?: string } = {}, at: number): void {
    const { term, votedFor } = raft;
    const key = `${voter} ${term} ${votedFor}`;
    if (!votedFor || term === undefined || this.#reported.has(key)) return;
    this.#reported.add(key);
    this.votes.push({ voter, candidate: votedFor, term, at });
  }
}
