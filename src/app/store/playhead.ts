/** The playhead: which instant is in view when it is not the live one, and what moves it. */
import type { Instant } from "../../core/base/index.ts";
import type { Loop, StepUnit } from "../../core/history/playhead/index.ts";
import type { Connection } from "./connection.text.ts";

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
  /** 0.001 to 1,000; negative backwards. 1 again once the picture is live. */
  setSpeed(speed: number): void;
  /** Pauses at the next or previous such instant; returns whether there is one. */
  step(by: 1 | -1, to: StepUnit): boolean;
  setLoop(loop: Loop | undefined): void;
  goLive(): void;
  /** Goes to the newest instant; a simulation pauses there. */
  pauseLive(): void;
  /** Continues a simulation from here; `playsOn`: by default if the past was playing forwards. */
  fork(playsOn?: boolean): void;
  /** Updates the store; returns the milliseconds until the next update. `wall`: real time. */
  publish(wall: number): number;
}

export interface TimeMarker {
  readonly at: Instant;
  readonly name: string;
  /** Side by side: the recording that it comes from. The viewer's own markers have none. */
  readonly recording?: "A" | "B";
}
