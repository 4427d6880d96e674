/**
 * Stores the details of election messages that the event log's columns have no room for. The
 * slow-motion replay of an election needs them.
 */
import { hashOf } from "../base/index.ts";
import {
  type EventMessage,
  type LogPosition,
  ElectionFields,
  electionKindOf,
  isVoteGranted,
  preVoteKindOf,
} from "../protocol/index.ts";

export interface VoteFacts {
  /** A hash of the event's `id`, which may be long. */
  readonly id?: number | undefined;
  /** For a reply whose `id` is its request's with `-reply` added, the hash of that request's. */
  readonly requestId?: number | undefined;
  /** Unix milliseconds by the sender's clock. */
  readonly ts?: number | undefined;
  /**
   * The number of the call, if the program gives one. It is the same on a request and its reply.
   */
  readonly call?: number | undefined;
  readonly term?: number | undefined;
  readonly lastLog?: LogPosition | undefined;
  readonly isGranted?: boolean | undefined;
  readonly isPreVote?: boolean;
}

/**
 * The most messages whose facts are kept, about 10 MB. Older elections are replayed without terms
 * and reasons.
 */
const VOTE_FACTS_LIMIT = 65_536;
const REPLY = "-reply";

export class VoteFactStore {
  /** The facts by sequence number, in two halves, so that the older half can be dropped at once. */
  #newer = new Map<number, VoteFacts>();
  #older = new Map<number, VoteFacts>();
  /** The sequence number at which the newer half began. */
  #newerFrom = 0;

  /** Whether each kind belongs to an election, indexed by kind id. */
  readonly #isOfElection: boolean[] = [];

  /**
   * Stores the facts of an election message. Returns whether it grants a vote, if known. `first` is
   * the log's oldest record: the facts of earlier ones may go.
   */
  add(seq: number, kind: number, event: EventMessage, first: number): boolean | undefined {
    const { details, ts, payload } = event;
    this.#isOfElection[kind] ??= (electionKindOf(details) ?? preVoteKindOf(details)) !== undefined;
    if (!this.#isOfElection[kind]) return undefined;

    if (this.#newer.size >= VOTE_FACTS_LIMIT / 2 || this.#newerFrom <= first) {
      this.#newerFrom = seq;
      this.#older = this.#newer;
      this.#newer = new Map<number, VoteFacts>();
    }

    const id = event.id === undefined ? undefined : hashOf(event.id);
    if (payload !== undefined) {
      const requestId = event.id?.endsWith(REPLY)
        ? hashOf(event.id.slice(0, -REPLY.length))
        : undefined;
      const { term, call, lastLog, isGranted, isPreVote } = new ElectionFields(event);
      this.#newer.set(seq, { id, requestId, ts, term, call, lastLog, isGranted, isPreVote });
    } else if ((id ?? ts ?? this.at(seq)) !== undefined) {
      // An event without a payload has only an id and a time to store. Store even empty facts if
      // this sequence number has old ones: `EventLog.cut` drops records and reuses their numbers.
      this.#newer.set(seq, { id, ts });
    }

    return isVoteGranted(event);
  }

  at(seq: number): VoteFacts | undefined {
    return this.#newer.get(seq) ?? this.#older.get(seq);
  }
}
