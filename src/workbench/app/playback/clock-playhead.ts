/**
 * The base class of the playheads: play, pause, seek and step. One subclass plays the open source,
 * and another plays two recordings side by side.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type Loop,
  PlayheadClock,
  type SeekableRange,
  type StepUnit,
} from "#workbench/core/history/playhead/index.ts";
import type { Playhead } from "../store/index.ts";

/**
 * A playhead driven by a clock. By default it plays a fixed time range, so “go live” seeks to the
 * end. A subclass with a live source overrides that.
 */
export abstract class ClockPlayhead implements Playhead {
  protected readonly clock: PlayheadClock;
  /** Returns the real (wall-clock) time in milliseconds. */
  protected readonly wall: () => number;

  constructor(at: Instant, wall: () => number) {
    this.clock = new PlayheadClock(at);
    this.wall = wall;
  }

  protected abstract get range(): SeekableRange;
  /** Moves the clock up to the real time, and handles the ends of the range. */
  protected abstract advance(): void;
  /** Advances the clock, and shows its instant at once. */
  protected abstract show(): void;
  protected abstract nextStep(by: 1 | -1, to: StepUnit): Instant | undefined;
  abstract publish(wall: number): number;

  /**
   * Whether forward playback has reached the end of the range. A loop never has, even if it ends
   * there.
   */
  protected get isAtEnd(): boolean {
    const { at, speed, loop } = this.clock;
    return speed > 0 && at >= this.range.to && loop === undefined;
  }

  play(): void {
    if (this.isAtEnd) this.clock.seek(this.range.from);
    this.clock.play(this.wall());
    this.show();
  }

  pause(): void {
    this.advance();
    this.clock.pause();
    this.show();
  }

  seek(at: Instant): void {
    this.clock.pause();
    this.clock.seek(at);
    this.show();
  }

  setSpeed(speed: number): void {
    this.advance();
    this.clock.speed = speed;
    this.show();
  }

  step(by: 1 | -1, to: StepUnit): boolean {
    const at = this.nextStep(by, to);
    if (at === undefined) {
      this.pause();
    } else {
      this.seek(at);
    }
    return at !== undefined;
  }

  setLoop(loop: Loop | undefined): void {
    const { clock } = this;
    clock.loop = loop;
    if (loop !== undefined && (clock.at < loop.from || clock.at > loop.to)) clock.seek(loop.from);
    this.show();
  }

  goLive(): void {
    this.seek(this.range.to);
  }

  pauseLive(): void {
    this.goLive();
  }

  fork(): void {
    // Only a simulation can be forked.
  }
}
