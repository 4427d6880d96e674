/** The playhead: which instant is in view when it is not the live one, and what moves it. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Loop, StepUnit } from "#workbench/core/history/playhead/index.ts";
import type { Connection } from "./connection-view.ts";

/** The state of playback while an earlier instant is in view. */
export interface TimeView {
  readonly playing: boolean;
  /** Played time per real time; negative backwards. */
  readonly speed: number;
  readonly loop: Loop | undefined;
  readonly newMessages: number;
  /** The oldest instant that can be shown. */
  readonly from: Instant;
  readonly connection: Connection;
}

export interface Playhead {
  play(): void;
  pause(): void;
  seek(at: Instant): void;
  /** Sets the speed, from 0.001 to 1,000; negative plays backwards. Going live resets it to 1. */
  setSpeed(speed: number): void;
  /** Pauses one step of that unit later or earlier. Returns false if there is no such step. */
  step(by: 1 | -1, to: StepUnit): boolean;
  setLoop(loop: Loop | undefined): void;
  goLive(): void;
  /** Goes to the newest instant; a simulation pauses there. */
  pauseLive(): void;
  /**
   * Continues a simulation from the instant in view, as a new run. `playsOn` says whether it then
   * plays; by default it does if the past was playing forwards.
   */
  fork(playsOn?: boolean): void;
  /** Updates the store; returns the milliseconds until the next update. `wall`: real time. */
  publish(wall: number): number;
}

export interface TimeMarker {
  readonly at: Instant;
  readonly name: string;
  /**
   * The recording that the marker comes from, if two are side by side. The viewer's own have none.
   */
  readonly recording?: "A" | "B";
}
