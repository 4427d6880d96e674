/**
 * One follower's messages of one kind, such as b's `ack`s to its leader. The name may not say
 * whether they are replies, so two kinds of evidence are counted, which `follower-status.ts`
 * judges:
 * - `calls`: does an `ack` follow each of the leader's calls of some kind?
 * - `rounds`: does b send an `ack` whenever the other followers do?
 */
import {
  FASTEST_REPLY_MS,
  REPLY_ROUND_MS,
  ReplyCounter,
  combineCounters,
} from "./reply-counter.ts";

/**
 * The counts are halved whenever they exceed both of these, so that recent traffic weighs more.
 * Keep them plain numbers: read from a constant object, they made V8 recompile `receive` endlessly.
 */
const MEMORY_MS = 120_000;
const MEMORY_MESSAGES = 64;

/** Stands for all kinds together that aren't named as replies, since `ack` and `nack` take turns. */
export const POOL = Symbol("pool");

/** One kind of message that followers send to their leader. */
export interface InboundKind {
  readonly name: string | typeof POOL;
  /** If it is named as a reply: the kind of its call. */
  readonly repliesTo: string | undefined;
  /** It may take any time whatever its name, because every follower sends one for each call. */
  mayBeLate: boolean;
  /** One for each follower that is up. */
  readonly series: MessageSeries[];
  /** When the newest round began in which followers sent it. */
  roundAt: number;
  /** What `surveyOf` has found since the counters last changed. */
  readonly surveys: Map<string, unknown>;
}

/**
 * Answers a question about all followers once. Each silent one is compared with the others, which
 * would otherwise take a time that grows with the square of their number.
 */
export function surveyOf<Answer>(kind: InboundKind, question: string, find: () => Answer): Answer {
  if (!kind.surveys.has(question)) kind.surveys.set(question, find());
  return kind.surveys.get(question) as Answer;
}

/** The leader's calls of one kind to one follower. */
export interface CallSeries {
  readonly name: string;
  /** Its place among that follower's kinds of call. */
  readonly index: number;
  lastAt: number;
  /** The running mean of the intervals; Infinity until the second call. */
  periodMs: number;
}

export class MessageSeries {
  readonly kind: InboundKind;
  /** For each of the follower's `CallSeries`: expects a message after each call. */
  readonly calls: ReplyCounter[] = [];
  /** Expects a message in each round in which any follower sends this kind. */
  readonly rounds = new ReplyCounter();
  /** The number of messages, the time that they span without outages, and the last one's time. */
  messages = 0;
  spanMs = 0;
  heardAt = -Infinity;

  constructor(kind: InboundKind) {
    this.kind = kind;
  }

  /**
   * Notes a call. A reply that is named after its call may take any time; others have a timeout.
   */
  expectReply({ name, index, lastAt, periodMs }: CallSeries): void {
    if (index === this.calls.length) this.calls.push(new ReplyCounter(name));
    const withinMs = name === this.kind.repliesTo ? Infinity : timeoutOf(this.kind, periodMs);
    this.calls[index]?.expectReply(lastAt, withinMs);
  }

  /**
   * The follower is heard again. What it missed lowers its reply rate, unless that was an outage.
   */
  endSilence(wasOutage: boolean): void {
    if (wasOutage) for (const counter of [this.rounds, ...this.calls]) counter.discardSilence();
    this.rounds.endSilence();
    for (const counter of this.calls) counter.endSilence();
  }

  /** Counts one message of this kind. */
  receive(at: number, endsOutage: boolean): void {
    if (!endsOutage) {
      if (this.heardAt > -Infinity) this.spanMs += at - this.heardAt;
      this.messages += 1;
    }

    // The pool may hold requests, so only prompt replies to calls count there.
    if (this.kind.name !== POOL && at - this.kind.roundAt > REPLY_ROUND_MS) {
      this.#beginRoundIfDue(at);
    }
    this.rounds.receive(at);
    for (const counter of this.calls) counter.receive(at);
    this.heardAt = at;
    if (this.spanMs > MEMORY_MS && this.messages > MEMORY_MESSAGES) this.#decay();
  }

  /** A round ends when a follower sends again, or when its time is up. */
  #beginRoundIfDue(at: number): void {
    const { kind } = this;
    const guessedMs = timeoutOf(kind, this.spanMs / (this.messages || 1));
    const longestMs = kind.repliesTo === undefined ? Math.max(REPLY_ROUND_MS, guessedMs) : Infinity;
    if (this.heardAt < kind.roundAt && at - kind.roundAt <= longestMs) return;
    kind.roundAt = at;
    kind.mayBeLate = kind.series.every(isOnePerCall);
    for (const { rounds } of kind.series) rounds.expectReply(at, longestMs);
  }

  #decay(): void {
    this.spanMs /= 2;
    this.messages /= 2;
    for (const counter of [this.rounds, ...this.calls]) counter.decay();
  }
}

/** How long a reply may take. A message that is nearer to the next call may be that call's cause. */
function timeoutOf({ mayBeLate }: InboundKind, periodMs: number): number {
  return mayBeLate ? Infinity : Math.max(FASTEST_REPLY_MS, periodMs / 2);
}

/** Whether there are as many messages as calls, of one kind or of all, give or take 4 %. */
function isOnePerCall({ calls, messages }: MessageSeries): boolean {
  const matches = ({ expected }: ReplyCounter): boolean =>
    Math.abs(expected - messages) <= Math.max(1, messages / 25);
  return (
    messages > 0 && (calls.length === 0 || calls.some(matches) || matches(combineCounters(calls)))
  );
}
