/**
 * Turns the messages between one caller and one callee into events. etcd's replies carry no id, so
 * each is paired with its call by term and index. Under load only some calls become events.
 */
import { entryOf } from "../../src/core/base/index.ts";
import { ENTRIES_LIMIT, type EventMessage } from "../../src/core/stream/protocol/index.ts";
import { createRateLimiter } from "../http/limits.ts";
import { nameOfEntry } from "./entry-names.ts";
import { isAccepted } from "./member-state.ts";
import { MESSAGE, type WireMessage } from "./wire-decoder.ts";

export type LinkEvent = Pick<EventMessage, "details" | "id" | "payload">;

const CALLS: ReadonlyMap<number, string> = new Map([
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

/** For each reply, the type of its call. */
const ANSWERED: ReadonlyMap<number, number> = new Map([
  [MESSAGE.appendReply, MESSAGE.append],
  [MESSAGE.voteReply, MESSAGE.vote],
  [MESSAGE.heartbeatReply, MESSAGE.heartbeat],
  [MESSAGE.readIndexReply, MESSAGE.readIndex],
  [MESSAGE.preVoteReply, MESSAGE.preVote],
]);

/** For each type of message on a link. Elections never come near it. */
export const EVENT_RATE = { perSecond: 10, burst: 40 };

interface WaitingCall {
  readonly id: string;
  readonly type: number;
  readonly term: number;
  readonly previous: number;
  readonly last: number;
}

export function isWireReply({ type }: WireMessage): boolean {
  return ANSWERED.has(type);
}

export class LinkEvents {
  readonly #name: string;
  readonly #now: () => number;
  readonly #rates = new Map<number, () => boolean>();
  /** By the type of their replies' calls: those that became events and have no reply yet. */
  readonly #waiting = new Map<number, WaitingCall[]>();
  #count = 0;

  /** `name` begins the ids of its events. `now`: milliseconds. */
  constructor(name: string, now: () => number) {
    this.#name = name;
    this.#now = now;
  }

  /** Undefined if the call is left out. */
  onCall(message: WireMessage, isLost: boolean): LinkEvent | undefined {
    const { type, term, index, entries } = message;
    const details = CALLS.get(type);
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
    return { details, id, payload: callPayload(message) };
  }

  /** Undefined if the reply is left out. One that settles a reported call never is. */
  onReply(message: WireMessage): LinkEvent | undefined {
    const callType = ANSWERED.get(message.type) ?? 0;
    const waiting = entryOf(this.#waiting, callType, () => []);
    const place = placeOfCall(waiting, message);
    const call = waiting[place];
    const settled = waiting.splice(0, call ? place + 1 : countCovered(waiting, message));
    if (settled.length === 0 && !this.#isWithinRate(message.type)) return undefined;
    return {
      details: `${CALLS.get(call?.type ?? callType)}-reply`,
      ...(call && { id: `${call.id}-reply` }),
      payload: replyPayload(message),
    };
  }

  #isWithinRate(type: number): boolean {
    return entryOf(this.#rates, type, () => createRateLimiter(EVENT_RATE, this.#now))();
  }
}

/** An accepted append is named by its last index, and a refused one by its previous index. */
function placeOfCall(waiting: readonly WaitingCall[], reply: WireMessage): number {
  const { type, term, index, isRejected } = reply;
  if (type === MESSAGE.appendReply)
    return waiting.findIndex(
      (call) => call.term === term && (isRejected ? call.previous : call.last) === index,
    );
  // A refused vote has the voter's own term.
  return waiting.findLastIndex((call) => isRejected || call.term === term);
}

/** A follower may answer several appends at once, the last of which was left out. */
function countCovered(waiting: readonly WaitingCall[], reply: WireMessage): number {
  if (reply.type !== MESSAGE.appendReply || !isAccepted(reply)) return 0;
  return waiting.findLastIndex(({ term, last }) => term === reply.term && last < reply.index) + 1;
}

function callPayload(message: WireMessage): Record<string, unknown> {
  const { type, term, index, logTerm, entries, commit } = message;
  if (type === MESSAGE.vote || type === MESSAGE.preVote)
    return { term, lastLogIndex: index, lastLogTerm: logTerm };
  if (type === MESSAGE.snapshot)
    return { term, lastIncludedIndex: index, lastIncludedTerm: logTerm };
  // A heartbeat's commit index is capped for each follower, so it is no `leaderCommit`.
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
  if (type === MESSAGE.voteReply || type === MESSAGE.preVoteReply)
    return { term, granted: success };
  if (type === MESSAGE.readIndexReply) return { term, readIndex: index };
  return { term, success, ...(type === MESSAGE.appendReply && success && { matchIndex: index }) };
}
