/**
 * Counts the replies that were expected of one follower, and those that came. A reply is expected
 * when the leader calls the follower, or when the other followers send theirs.
 *
 * For example, ten heartbeats are answered, and the next three are not: `expected` and `received`
 * are 10, and `missed` is 3. The present silence is kept apart like this so that it can be judged
 * by the reply rate before it. It is added to `expected` only when the follower is heard again.
 */

/** Messages that are closer than this are one round. */
export const REPLY_ROUND_MS = 250;
/** A follower replies *reliably* if at least this share of the expected replies come. */
export const REPLY_RATE = 0.8;

/** Calls that are closer than this are a burst: they follow each other faster than a reply can. */
export const FASTEST_REPLY_MS = 25;
/** So many replies in a row show that calls at their pace get replies. */
const STREAK = 4;

export class ReplyCounter {
  /** The kind of call whose replies are counted; empty if they aren't counted by call. */
  readonly call: string;
  /** The replies that were expected until the follower was last heard, and how many came in time. */
  expected = 0;
  received = 0;
  /** How many came before the next call, or the next burst of calls. */
  inTurn = 0;
  /** The interval between calls in the slowest streak that got every reply in turn. */
  slowestAnsweredMs = 0;
  /** The replies expected since it was last heard: their number, rounds, and the first one's time. */
  missed = 0;
  missedRounds = 0;
  missedSince = Infinity;
  /** Like `missedRounds`, but a message of another kind doesn't reset it. */
  unansweredRounds = 0;
  unanswered = 0;
  /** When the first and the newest reply were expected. */
  firstExpectedAt = Infinity;
  expectedAt = -Infinity;
  #roundAt = -Infinity;
  /** The replies that may still come, and until when. */
  #pending = 0;
  #deadline = -Infinity;
  #pendingInTurn = 0;
  /** The present streak's length and shortest interval. A mean would be stretched by one stall. */
  #streak = 0;
  #streakIntervalMs = Infinity;

  constructor(call = "") {
    this.call = call;
  }

  /** Notes that a reply is due. It counts as received only if it comes within `withinMs`. */
  expectReply(at: number, withinMs = Infinity): void {
    this.#pending = at > this.#deadline ? 1 : this.#pending + 1;
    this.#deadline = at + withinMs;
    if (this.#pendingInTurn > 0) this.#streak = 0;
    const intervalMs = at - this.expectedAt;
    this.#streakIntervalMs =
      this.#streak === 0 ? Infinity : Math.min(this.#streakIntervalMs, intervalMs);
    this.#pendingInTurn = intervalMs > FASTEST_REPLY_MS ? 1 : this.#pendingInTurn + 1;
    this.firstExpectedAt = Math.min(this.firstExpectedAt, at);
    this.expectedAt = at;
    if (this.missed === 0) this.missedSince = at;

    if (this.missed === 0 || at - this.#roundAt >= REPLY_ROUND_MS) {
      this.#roundAt = at;
      this.missedRounds += 1;
      this.unansweredRounds += 1;
    }

    this.missed += 1;
    this.unanswered += 1;
  }

  /** Notes a message of the follower. It counts as a reply if one is pending. */
  receive(at: number): void {
    if (this.#pending > 0 && at <= this.#deadline) {
      this.#pending -= 1;
      this.received += 1;
    }
    if (this.#pendingInTurn > 0) this.#receiveInTurn();
    this.unansweredRounds = 0;
    this.unanswered = 0;
    this.endSilence();
  }

  #receiveInTurn(): void {
    this.#pendingInTurn -= 1;
    this.inTurn += 1;
    if (this.#pendingInTurn > 0) return;
    this.#streak += 1;
    if (this.#streak < STREAK) return;
    this.slowestAnsweredMs = Math.max(this.slowestAnsweredMs, this.#streakIntervalMs);
    this.#streak = 0;
  }

  /** The replies that were missed in the silence count against the reply rate. */
  endSilence(): void {
    if (this.missedRounds === 0) return;
    this.expected += this.missed;
    this.missed = 0;
    this.missedRounds = 0;
    this.missedSince = Infinity;
  }

  /** Ends a silence without counting it: an outage says nothing of the usual reply rate. */
  discardSilence(): void {
    this.missed = 0;
    this.#pending = 0;
    this.#pendingInTurn = 0;
    this.#streak = 0;
    this.endSilence();
  }

  /** Halves the weight of the past. */
  decay(): void {
    this.expected /= 2;
    this.received /= 2;
    this.inTurn /= 2;
  }

  /** The mean interval between the replies that it has missed. */
  get missedIntervalMs(): number {
    return (this.expectedAt - this.missedSince) / (this.missed - 1);
  }

  /** Whether the follower replied reliably until it was last heard, and at least so many times. */
  isReliable(least: number): boolean {
    return this.received >= least && this.received >= REPLY_RATE * this.expected;
  }
}

/** Adds counters up, as if they had counted one series of calls. */
export function combineCounters(counters: readonly ReplyCounter[]): ReplyCounter {
  if (counters.length === 1) return counters[0] as ReplyCounter;
  const sum = new ReplyCounter();
  for (const counter of counters) {
    sum.expected += counter.expected;
    sum.received += counter.received;
    sum.inTurn += counter.inTurn;
    sum.slowestAnsweredMs = Math.max(sum.slowestAnsweredMs, counter.slowestAnsweredMs);
    sum.missed += counter.missed;
    sum.missedSince = Math.min(sum.missedSince, counter.missedSince);
    sum.expectedAt = Math.max(sum.expectedAt, counter.expectedAt);
  }

  return sum;
}
