/** Moves the playhead: at a speed, or by steps. The wall clock is passed in. */
import { type Instant, clamp, instant } from "#viewer/core/base/index.ts";
import { type EventLog, RECORD } from "#viewer/core/event-log/index.ts";

export interface Loop {
  readonly from: Instant;
  readonly to: Instant;
}

export interface SeekableRange {
  /** The oldest instant in memory. */
  readonly from: Instant;
  readonly to: Instant;
}

const MIN_SPEED = 0.001;
const MAX_SPEED = 1_000;

export class PlayheadClock {
  #at: Instant;
  #wall = 0;
  #isPlaying = false;
  #speed = 1;
  loop: Loop | undefined;

  constructor(at: Instant) {
    this.#at = at;
  }

  get at(): Instant {
    return this.#at;
  }

  get isPlaying(): boolean {
    return this.#isPlaying;
  }

  /** Playback speed; negative when playing backwards. */
  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    const size = clamp(Math.abs(speed), MIN_SPEED, MAX_SPEED);
    this.#speed = speed < 0 ? -size : size;
  }

  /** Starts playing. `wall` is the current wall-clock time in milliseconds. */
  play(wall: number): void {
    this.#isPlaying = true;
    this.#wall = wall;
  }

  pause(): void {
    this.#isPlaying = false;
  }

  seek(at: Instant): void {
    this.#at = at;
  }

  /**
   * Moves the playhead by the wall-clock time since the last call, times the speed. If playback has
   * reached an end of `reach`, returns which one.
   */
  advance(wall: number, reach: SeekableRange): "from" | "to" | undefined {
    const passed = this.#isPlaying ? (wall - this.#wall) * this.#speed : 0;
    this.#wall = wall;
    const wanted = this.#looped(this.#at + passed, reach);
    this.#at = instant(clamp(wanted, reach.from, Math.max(reach.from, reach.to)));
    if (!this.#isPlaying) return undefined;
    if (this.#speed > 0) return this.#at >= reach.to ? "to" : undefined;
    return this.#at <= reach.from ? "from" : undefined;
  }

  #looped(at: number, reach: SeekableRange): number {
    if (this.loop === undefined || !this.#isPlaying) return at;
    const from = Math.max(this.loop.from, reach.from);
    const to = Math.min(this.loop.to, reach.to);
    const length = to - from;
    if (!(length > 0)) return at;
    if (this.#speed > 0 && at >= to) return from + ((at - to) % length);
    if (this.#speed < 0 && at <= from) return to - ((from - at) % length);
    return at;
  }
}

/**
 * What a step of the playhead stops at: any record (`message`), or only a `change` of a node or of
 * the connection. Records of the same instant count as one step.
 */
export type StepUnit = "message" | "change";

/** Returns the instant of the next step after `at`, or before it if `by` is -1. */
export function stepFrom(
  eventLog: EventLog,
  at: Instant,
  by: 1 | -1,
  to: StepUnit,
): Instant | undefined {
  const { columns, first, next } = eventLog;
  let seq = eventLog.seqAt(at);
  if (by < 0) seq -= 1;

  for (; seq >= first && seq < next; seq += by) {
    const index = eventLog.indexOf(seq);
    const there = columns.at[index] ?? 0;
    if (there === at) continue;
    const isChange =
      columns.record[index] === RECORD.note && eventLog.noteAt(seq)?.type !== "request";
    if (to === "message" || isChange) return instant(there);
  }

  return undefined;
}
