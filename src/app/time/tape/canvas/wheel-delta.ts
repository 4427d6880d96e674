/** Turns wheel events on the tape into gestures: zoom, or pan with Shift. */
import type { TapeGesture } from "./pointer-gestures.ts";

const NEARER = 0.0015;
/** Pixels for each unit of `deltaMode`: pixels, lines and pages. */
const UNITS = [1, 16, 400];

export type WheelDelta = Pick<WheelEvent, "deltaX" | "deltaY" | "deltaMode" | "shiftKey">;

/** `x`: the pointer's position. */
export function gestureOfWheel(
  { deltaX, deltaY, deltaMode, shiftKey }: WheelDelta,
  x: number,
): TapeGesture {
  const unit = UNITS[deltaMode] ?? 1;
  const sideways = shiftKey && deltaX === 0 ? deltaY : deltaX;
  if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) {
    return { type: "pan", by: -sideways * unit };
  }
  return { type: "zoom", factor: Math.exp(-deltaY * unit * NEARER), x };
}
