/**
 * Keeps what has been decided about the drawn moment: when the packets of an election or a write
 * fly, and where the picture is held until they have landed.
 */
import { type Instant, instant } from "../../base/index.ts";
import type { RecordPlan } from "../arrows/index.ts";

/** Nothing is drawn later than this after it happened. */
export const MOST_BEHIND_MS = 2_000;
/** The time between two things that are to be seen one after the other. */
export const BEAT_MS = 150;
/** Less than the difference between any two instants. */
const MOMENT_MS = 0.0005;
/** A record's plan is kept for this long, which is longer than its packet and label are in view. */
const KEPT_MS = 10_000;

/** A state that the cluster has had: the event log up to a position. */
export interface DrawnMoment {
  /** The sequence number of the first record that is not drawn yet. */
  readonly next: number;
  /** The true instant of that state. */
  readonly at: Instant;
  /** When the picture moves on. */
  readonly until: number;
}

/**
 * Returns how long a step lasts that begins at `from`, for a record of the instant `at`. It takes at
 * most a `share` of the time that is left, so steps hurry when they are late, and never run out.
 */
export function fitStep(at: number, from: number, usualMs: number, share = 1 / 4): number {
  return Math.max(0, Math.min(usualMs, (at + MOST_BEHIND_MS - from) * share));
}

export class Schedule {
  /** Grows when plans are given up. */
  jumps = 0;
  /** The moments that are yet to be drawn, in order. */
  #holds: DrawnMoment[] = [];
  /** By sequence number, in order. */
  readonly #plans = new Map<number, RecordPlan>();

  /** When all that is held will have been drawn. */
  get heldUntil(): number {
    return this.#holds.at(-1)?.until ?? -Infinity;
  }

  planOf(seq: number): RecordPlan | undefined {
    return this.#plans.get(seq);
  }

  plan(seq: number, plan: RecordPlan): void {
    this.#plans.set(seq, plan);
  }

  /** Plans the flight of a packet of an election or a write, and returns when it lands. */
  flyStep(seq: number, leavesAt: number, flightMs: number): number {
    this.plan(seq, { shownAt: leavesAt, flightMs: Math.max(1, flightMs), isStep: true });
    return leavesAt + flightMs;
  }

  /**
   * Like `flyStep`, for an answer, which counts only once it has landed. So it lands after all that
   * is held, and a beat later if it is to be seen `isApart` from the answer before.
   */
  flyAnswer(seq: number, at: number, readyAt: number, flightMs: number, isApart: boolean): number {
    const { heldUntil } = this;
    const apartMs = isApart ? fitStep(at, heldUntil, BEAT_MS, 1 / 5) : 0;
    const landsAt = Math.max(readyAt + flightMs, heldUntil + apartMs);

    this.flyStep(seq, landsAt - flightMs, flightMs);
    this.holdBefore(seq, at, landsAt);
    return landsAt;
  }

  /** Keeps the record, and all that follows it, out of the picture until then. */
  holdBefore(seq: number, at: number, until: number): void {
    this.#hold({ next: seq, at: instant(at - MOMENT_MS), until }, at);
  }

  /** Keeps all that follows the record out of the picture until then. */
  holdAfter(seq: number, at: number, until: number): void {
    this.#hold({ next: seq + 1, at: instant(at), until }, at);
  }

  /** Returns the moment to draw at `now`, or undefined for the true one. Time must not run back. */
  momentAt(now: number): DrawnMoment | undefined {
    while ((this.#holds[0]?.until ?? Infinity) <= now) this.#holds.shift();

    for (const [seq, { shownAt }] of this.#plans) {
      if (shownAt > now - KEPT_MS) break;
      this.#plans.delete(seq);
    }

    return this.#holds[0];
  }

  /** Draws all that waits at once. Packets that have not left by `at` are left out. */
  jump(at: number): void {
    this.#holds = [];

    const waiting = [...this.#plans].filter(([, { shownAt }]) => shownAt > at);
    for (const [seq] of waiting) this.plan(seq, { shownAt: at });
    if (waiting.length > 0) this.jumps += 1;
  }

  /** Forgets all plans, so that what has been read is drawn as if nothing had waited. */
  clear(): void {
    this.#holds = [];
    this.#plans.clear();
  }

  #hold(moment: DrawnMoment, recordAt: number): void {
    const until = Math.min(moment.until, recordAt + MOST_BEHIND_MS);
    if (until <= Math.max(recordAt, this.heldUntil)) return;

    // Messages that arrive together have one instant, and the members' logs go by instants. So an
    // earlier moment ends before it, or it would show what this one has yet to draw.
    const before = instant(recordAt - MOMENT_MS);
    const earlier = this.#holds.map((held) => (held.at > before ? { ...held, at: before } : held));
    this.#holds = [...earlier, { ...moment, until }];
  }
}
