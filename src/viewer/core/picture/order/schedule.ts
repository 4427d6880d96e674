/**
 * Keeps what has been decided about the drawn moment: when the packets of an election or a write
 * fly, and where the picture is held until they have landed.
 */
import { JUST_MS, type Instant, instant } from "../../base/index.ts";
import type { RecordPlan } from "../arrows/index.ts";

/** Nothing is drawn later than this after it happened. */
export const MOST_BEHIND_MS = 3_000;
/** The time between two things that are to be seen one after the other. */
export const BEAT_MS = 150;
/** A record's plan is kept for this long, which is longer than its packet and label are in view. */
const KEPT_MS = 10_000;

/** A state that the cluster has had: the event log up to a position. */
interface Hold {
  /** The sequence number of the first record that is not drawn yet. */
  readonly next: number;
  /** The true instant of that state. */
  readonly at: Instant;
  /** When the picture moves on. */
  readonly until: number;
}

export interface DrawnMoment extends Hold {
  /**
   * The instant that clocks and ages show. It is later than `at` if a busy page has drawn the time
   * of a record before reading it.
   */
  readonly clockAt: Instant;
  /**
   * The answers whose senders have acted in the picture, by sequence number. An answer counts for
   * its receiver only once it has landed, but its sender has voted, or stored the entries, before.
   */
  readonly answers: readonly number[];
  /** The member whose campaign is drawn, and whose crown follows. */
  readonly winner: string | undefined;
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
  #holds: Hold[] = [];
  /** The answers among them, each with the time from which its sender has acted. */
  #answers: { readonly seq: number; readonly from: number }[] = [];
  /** The wins among them, each with the positions of its candidacy and its crown. */
  #wins: { readonly winner: string; readonly stood: number; readonly won: number }[] = [];
  /** The last moment that was returned, and the hold that it shows. */
  #last: { readonly hold: Hold; readonly moment: DrawnMoment } | undefined;
  /** When the true moment was last drawn. */
  #trueAt = -Infinity;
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
   * is held, and up to `apartMs` later, to be seen apart from the answer before.
   */
  flyAnswer(seq: number, at: number, readyAt: number, flightMs: number, apartMs: number): number {
    const { heldUntil } = this;
    const landsAt = Math.max(readyAt + flightMs, heldUntil + fitStep(at, heldUntil, apartMs));

    this.flyStep(seq, landsAt - flightMs, flightMs);
    this.holdBefore(seq, at, landsAt);
    return landsAt;
  }

  /** Shows from then on what this answer says of its sender. */
  showSender(seq: number, from: number): void {
    this.#answers.push({ seq, from });
  }

  /** Notes that the records from `stood` up to `won` are a campaign that wins. */
  showWin(winner: string, stood: number, won: number): void {
    this.#wins.push({ winner, stood, won });
  }

  /** Keeps the record, and all that follows it, out of the picture until then. */
  holdBefore(seq: number, at: number, until: number): void {
    this.#hold({ next: seq, at: instant(at - JUST_MS), until }, at);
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

    const [hold] = this.#holds;
    if (hold === undefined) this.#trueAt = now;
    this.#wins = this.#wins.filter(({ won }) => hold !== undefined && won >= hold.next);
    // A sender's own report may be held for as long as any record is.
    this.#answers = this.#answers.filter(({ from }) => hold && from > now - MOST_BEHIND_MS);
    return hold && this.#momentOf(hold, now);
  }

  /** It is the same object until the picture changes. */
  #momentOf(hold: Hold, now: number): DrawnMoment {
    const answers = this.#answers.flatMap(({ seq, from }) => (from <= now ? seq : []));
    const coming = this.#answers.flatMap(({ from }) => (from > now ? from : []));
    const until = Math.min(hold.until, ...coming);
    const winner = this.#wins.find(({ stood }) => stood < hold.next)?.winner;

    const last = this.#last?.hold === hold ? this.#last.moment : undefined;
    const isSame = last?.until === until && last.winner === winner;
    if (isSame && last.answers.length === answers.length) return last;

    const clockAt = instant(Math.max(hold.at, this.#trueAt));
    this.#last = { hold, moment: { ...hold, clockAt, until, answers, winner } };
    return this.#last.moment;
  }

  /** Draws all that waits at once. Packets that have not left by `at` are left out. */
  jump(at: number): void {
    this.#holds = [];
    this.#answers = [];
    this.#wins = [];

    const waiting = [...this.#plans].filter(([, { shownAt }]) => shownAt > at);
    for (const [seq] of waiting) this.plan(seq, { shownAt: at });
    if (waiting.length > 0) this.jumps += 1;
  }

  /** Takes the steps out of the air that have not landed by `at`. */
  cancelSteps(at: number): void {
    for (const [seq, { shownAt, flightMs = 0, isStep }] of this.#plans) {
      if (isStep && shownAt + flightMs > at) this.plan(seq, { shownAt: at });
    }
    this.jumps += 1;
  }

  /** Forgets all plans, so that what has been read is drawn as if nothing had waited. */
  clear(): void {
    this.#holds = [];
    this.#plans.clear();
  }

  #hold(moment: Hold, recordAt: number): void {
    const until = Math.min(moment.until, recordAt + MOST_BEHIND_MS);
    if (until <= Math.max(recordAt, this.heldUntil)) return;

    // Messages that arrive together have one instant, and the members' logs go by instants. So an
    // earlier moment ends before it, or it would show what this one has yet to draw.
    const before = instant(recordAt - JUST_MS);
    const earlier = this.#holds.map((held) => (held.at > before ? { ...held, at: before } : held));
    this.#holds = [...earlier, { ...moment, until }];
  }
}
