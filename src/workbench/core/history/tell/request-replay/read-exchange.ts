/**
 * Reads the *exchange* of a write request: the request, the leader's first call to each follower
 * after it, and the answers. Without indexes only their order is known, and not what a call carried
 * or whether it was accepted.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type Cluster, isLeading } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import {
  isHeartbeat,
  isLeaderReply,
  mentionsVote,
  readsAsReply,
  usualKindOf,
} from "#viewer/core/protocol/index.ts";
import type { StepMessage } from "#viewer/core/picture/overlays/index.ts";
import { soundsLikeReply } from "../../../stream/failure-detector/index.ts";
import { SEARCH_LIMIT, type WriteRequest, recordAfter } from "./write-requests.ts";

/** A call or an answer belongs to the exchange if it comes within this time of the request. */
const EXCHANGE_MS = 1_000;
/** Any leader sends a heartbeat within this time, so it shows what the source calls them. */
const HABITS_MS = 5_000;

const CALL = "append-entries";

export interface TimedMessage extends StepMessage {
  readonly at: Instant;
}

export interface Exchange {
  /** The requests that brought the write to the sender of `request`, if it was passed on. */
  readonly earlier: readonly TimedMessage[];
  readonly request: TimedMessage;
  /** Both are empty unless the request went to a leader, and no other request overlaps it. */
  readonly calls: readonly TimedMessage[];
  readonly answers: readonly TimedMessage[];
  /** Whether the calls are known to be neither heartbeats, nor the end of the leader's earlier work. */
  readonly hasEntries: boolean;
  /** Whether the leader's earlier calls were seen to be answered. */
  readonly hadAnswers: boolean;
  /** An exchange is `cut` if the connection is lost during it, or the leader ceases to lead. */
  readonly state: "open" | "over" | "cut";
}

/** Reads what the event log had at `now`. `cluster` has the roles at the time of the request. */
export function readExchange(
  eventLog: EventLog,
  first: WriteRequest,
  cluster: Cluster,
  now: Instant,
): Exchange | undefined {
  const leads = (uuid: string): boolean => {
    const node = cluster.nodes.get(uuid);
    return node !== undefined && isLeading(node);
  };

  const earlier: TimedMessage[] = [];
  let request = messageAt(eventLog, first.record);
  for (let { next } = first; request && next && !leads(request.target); next = next.next) {
    earlier.push(request);
    request = messageAt(eventLog, next.record);
  }
  if (request === undefined) return undefined;

  const { at } = request;
  const { lastRequestAt, followsCalls, ...habits } = readHabits(eventLog, request, earlier);
  const { calls, answers, nextRequest, isCut } = readSequel(eventLog, request, now, followsCalls);
  const state = isCut ? "cut" : now > at + EXCHANGE_MS ? "over" : "open";

  const overlaps =
    at - lastRequestAt <= EXCHANGE_MS ||
    [...calls, ...answers].some((message) => message.record > nextRequest);
  const isTraced = leads(request.target) && !request.isLost && !overlaps;

  return {
    earlier,
    request,
    calls: isTraced ? calls : [],
    answers: isTraced ? answers : [],
    state,
    ...habits,
  };
}

/** What the messages before a request show of the source's names for them. */
function readHabits(
  eventLog: EventLog,
  { record: end, at, target: leader }: TimedMessage,
  earlier: readonly TimedMessage[],
) {
  const begin = Math.max(eventLog.seqAt(instant(at - HABITS_MS)), end - SEARCH_LIMIT);
  let isWatched = at - eventLog.from >= HABITS_MS;
  let lastRequestAt = -Infinity;
  const justCalled = new Set<string>();
  let hasHeartbeats = false;
  let hasIdleCalls = false;
  let hadAnswers = false;
  const counts = new Map<string, number>();
  const count = (key: string) => counts.set(key, (counts.get(key) ?? 0) + 1);

  for (let record = begin; record < end; record += 1) {
    const event = eventLog.eventAt(record);
    const kind = usualKindOf(event?.details ?? "");
    if (event === undefined) {
      // A new leader, or one that was out of sight, has not shown its heartbeats yet.
      isWatched &&= !isInterruption(eventLog, record, leader);
    } else if (kind === "write-request") {
      if (!earlier.some((hop) => hop.record === record)) lastRequestAt = event.at;
    } else if (event.source === leader) {
      count(event.target);
      if (kind === CALL && at - event.at <= EXCHANGE_MS) justCalled.add(event.target);
      hasHeartbeats ||= kind === "heartbeat";
      hasIdleCalls ||= kind === CALL && event.at - lastRequestAt > EXCHANGE_MS;
    } else if (event.target === leader) {
      count(`${event.source}\n${event.details}`);
      hadAnswers ||=
        isLeaderReply(event.details) ||
        (soundsLikeReply(event.details) && !mentionsVote(event.details));
    }
  }

  // A call that follows no request is a heartbeat, or else has a write of the leader's own.
  const areNamedApart = hasHeartbeats || (isWatched && !hasIdleCalls);
  // A round of entries may be followed by an empty one, with its commit. Retries go to one follower.
  const hasEntries = areNamedApart && justCalled.size <= 1;

  // Whatever its name, a message is a reply if its sender has sent one for each call.
  const followsCalls = ({ source, details }: TimedMessage): boolean => {
    const sent = counts.get(`${source}\n${details}`) ?? 0;
    return sent > 2 && Math.abs(sent - (counts.get(source) ?? 0)) <= 1;
  };
  return { lastRequestAt, followsCalls, hasEntries, hadAnswers };
}

/** Whether this is an exporter's own word, which says nothing of a heartbeat or a vote. */
function mayAnswerEntries(details: string): boolean {
  const isOfHeartbeat = isHeartbeat(details) && !/append/i.test(details);
  return usualKindOf(details) === undefined && !isOfHeartbeat && !mentionsVote(details);
}

/** The first call to each follower after a request, its answer, and the next request's record. */
function readSequel(
  eventLog: EventLog,
  request: TimedMessage,
  now: Instant,
  followsCalls: (message: TimedMessage) => boolean,
) {
  const leader = request.target;
  const end = recordAfter(eventLog, Math.min(now, request.at + EXCHANGE_MS));
  const calls = new Map<string, TimedMessage>();
  const answers = new Map<string, TimedMessage>();
  const lastKinds = new Map<string, string | undefined>();
  let nextRequest = Infinity;
  let isCut = false;

  for (let record = request.record + 1; record < end && !isCut; record += 1) {
    isCut = record - request.record > SEARCH_LIMIT || isInterruption(eventLog, record, leader);
    const message = messageAt(eventLog, record);
    if (message === undefined) continue;

    const { source, target, details, isLost } = message;
    const kind = usualKindOf(details);
    if (kind === "write-request") {
      nextRequest = Math.min(nextRequest, record);
    } else if (source === leader && ![leader, ""].includes(target)) {
      lastKinds.set(target, kind);
      if (kind === CALL && !calls.has(target)) calls.set(target, message);
    } else if (target === leader && !isLost && calls.has(source) && !answers.has(source)) {
      const isOwnReply =
        soundsLikeReply(details) || (lastKinds.get(source) === CALL && followsCalls(message));
      const isAnswer = kind === `${CALL}-reply` || (mayAnswerEntries(details) && isOwnReply);
      if (isAnswer) answers.set(source, { ...message, isReply: true });
    }
  }

  return { calls: [...calls.values()], answers: [...answers.values()], nextRequest, isCut };
}

/** Whether this record is a break in the connection, or says that `leader` began or ceased to lead. */
function isInterruption(eventLog: EventLog, record: number, leader: string): boolean {
  const note = eventLog.noteAt(record);
  if (note?.type === "connection") return note.state === "lost" || note.pause === "gap";
  if (note?.type !== "change") return false;

  const { before, after } = note.change;
  const [led, leads] = [before, after].map((node) => node?.uuid === leader && isLeading(node));
  return led !== leads;
}

function messageAt(eventLog: EventLog, record: number): TimedMessage | undefined {
  const event = eventLog.eventAt(record);
  if (event === undefined) return undefined;

  const { at, source, target, details, outcome } = event;
  const isLost = outcome !== "delivered";
  return { record, at, source, target, details, isReply: readsAsReply(details), isLost };
}
