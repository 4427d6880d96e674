/**
 * Turns the messages between one caller and one callee into events. etcd's replies carry no id, so
 * each is paired with its request by term and index. Under load only some requests become events.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import { ENTRIES_LIMIT, type EventMessage } from "#viewer/core/protocol/index.ts";
import { createRateLimiter } from "../http/limits.ts";
import { nameOfEntry } from "./entry-names.ts";
import { isAccepted } from "./member-state.ts";
import { MESSAGE, type WireMessage } from "./wire-decoder.ts";

export type LinkEvent = Pick<EventMessage, "details" | "id" | "payload">;

const REQUESTS: ReadonlyMap<number, string> = new Map([
  [MESSAGE.proposal, "write-request"],
  [MESSAGE.append, "append-entries"],
  [MESSAGE.vote, "request-vote"],
  [MESSAGE.snapshot, "install-snapshot"],
  [MESSAGE.heartbeat, "heartbeat"],
  [MESSAGE.transferLeader, "transfer-leader"],
  [MESSAGE.timeoutNow, "timeout-now"],
  [MESSAGE.readIndex, "read-index"],
  [MESSAGE.preVote, "pre-vote"],
]);

/** For each reply, the type of its request. */
const REQUEST_OF_REPLY: ReadonlyMap<number, number> = new Map([
  [MESSAGE.appendReply, MESSAGE.append],
  [MESSAGE.voteReply, MESSAGE.vote],
  [MESSAGE.heartbeatReply, MESSAGE.heartbeat],
  [MESSAGE.readIndexReply, MESSAGE.readIndex],
  [MESSAGE.preVoteReply, MESSAGE.preVote],
]);

/** How many messages of one type become events on one link. Elections stay far below this limit. */
const EVENT_RATE = { perSecond: 10, burst: 40 };

interface WaitingRequest {
  readonly id: string;
  readonly type: number;
  readonly term: number;
  readonly previous: number;
  readonly last: number;
}

export function isWireReply({ type }: WireMessage): boolean {
  return REQUEST_OF_REPLY.has(type);
}

export class LinkEvents {
  readonly #name: string;
  readonly #now: () => number;
  readonly #rates = new Map<number, () => boolean>();
  /** The requests that became events and have no reply yet, by message type. */
  readonly #waiting = new Map<number, WaitingRequest[]>();
  #count = 0;

  /** `name` is the prefix of the events' ids. `now` returns the time in milliseconds. */
  constructor(name: string, now: () => number) {
    this.#name = name;
    this.#now = now;
  }

  /** Returns the event for a request, or undefined if its type is unknown or over the rate limit. */
  onRequest(message: WireMessage, isLost: boolean): LinkEvent | undefined {
    const { type, term, index, entries } = message;
    const details = REQUESTS.get(type);
    if (details === undefined || !this.#isWithinRate(type)) return undefined;

    this.#count += 1;
    const id = `${this.#name}-${this.#count}`;
    if (!isLost) {
      // A snapshot is answered like an append.
      const answeredAs = type === MESSAGE.snapshot ? MESSAGE.append : type;
      const waiting = entryOf(this.#waiting, answeredAs, () => []);
      waiting.push({ id, type, term, previous: index, last: index + entries.length });
      if (waiting.length > EVENT_RATE.burst) waiting.shift();
    }

    return { details, id, payload: requestPayload(message) };
  }

  /**
   * Returns the event for a reply, or undefined if it is over the rate limit. A reply to a request
   * that became an event is exempt from the limit.
   */
  onReply(message: WireMessage): LinkEvent | undefined {
    const requestType = REQUEST_OF_REPLY.get(message.type) ?? 0;
    const waiting = entryOf(this.#waiting, requestType, () => []);
    const place = indexOfRequest(waiting, message);
    const request = waiting[place];
    const settled = waiting.splice(0, request ? place + 1 : countCovered(waiting, message));
    if (settled.length === 0 && !this.#isWithinRate(message.type)) return undefined;

    return {
      details: `${REQUESTS.get(request?.type ?? requestType)}-reply`,
      ...(request && { id: `${request.id}-reply` }),
      payload: replyPayload(message),
    };
  }

  #isWithinRate(type: number): boolean {
    return entryOf(this.#rates, type, () => createRateLimiter(EVENT_RATE, this.#now))();
  }
}

/**
 * Finds the request that a reply answers, or returns -1. A reply that accepts an append carries the
 * append's last index, and a refusal carries its previous index.
 */
function indexOfRequest(waiting: readonly WaitingRequest[], reply: WireMessage): number {
  const { type, term, index, isRejected } = reply;
  if (type === MESSAGE.appendReply) {
    return waiting.findIndex(
      (request) =>
        request.term === term && (isRejected ? request.previous : request.last) === index,
    );
  }
  // A refusal carries the voter's own term, which may differ from that of the request.
  return waiting.findLastIndex((request) => isRejected || request.term === term);
}

/**
 * Counts the waiting appends that this reply confirms indirectly, by accepting a later append that
 * did not become an event.
 */
function countCovered(waiting: readonly WaitingRequest[], reply: WireMessage): number {
  if (reply.type !== MESSAGE.appendReply || !isAccepted(reply)) return 0;
  return waiting.findLastIndex(({ term, last }) => term === reply.term && last < reply.index) + 1;
}

function requestPayload(message: WireMessage): Record<string, unknown> {
  const { type, term, index, logTerm, entries, commit } = message;
  if (type === MESSAGE.vote || type === MESSAGE.preVote) {
    return { term, lastLogIndex: index, lastLogTerm: logTerm };
  }

  if (type === MESSAGE.snapshot) {
    return { term, lastIncludedIndex: index, lastIncludedTerm: logTerm };
  }

  // Only appends report `leaderCommit`: etcd caps a heartbeat's commit index for each follower.
  if (type !== MESSAGE.append) return term > 0 ? { term } : {};
  const named = entries
    .slice(-ENTRIES_LIMIT)
    .map((entry) => ({ index: entry.index, term: entry.term, ...nameOfEntry(entry) }));
  const isWhole = named.length === entries.length;

  return {
    term,
    prevLogIndex: index,
    prevLogTerm: logTerm,
    leaderCommit: commit,
    ...(isWhole ? { entries: named } : { entryCount: entries.length, lastEntries: named }),
  };
}

function replyPayload(message: WireMessage): Record<string, unknown> {
  const { type, term, index } = message;
  const success = isAccepted(message);
  if (type === MESSAGE.voteReply || type === MESSAGE.preVoteReply) {
    return { term, granted: success };
  }
  if (type === MESSAGE.readIndexReply) return { term, readIndex: index };
  return { term, success, ...(type === MESSAGE.appendReply && success && { matchIndex: index }) };
}
