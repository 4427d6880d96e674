/** Paints an election timer that stands still. */
import { type Palette, type TimerRing, circlePath, timerColors } from "../theme/index.ts";
import type { Pen } from "./pen.ts";

/** Paints around (0, 0). `share` is the part of the timeout that is left, from 0 to 1. */
export function paintTimer(pen: Pen, ring: TimerRing, share: number, palette: Palette): void {
  const { radius, width } = ring;
  const { track, left } = timerColors(palette);
  pen.path(circlePath(radius), { stroke: track, width });
  if (share > 0) pen.path(arcPath(radius, share), { name: "timer", stroke: left, width });
}

/** Clockwise from the top. It has two halves, because one SVG arc can't be a full circle. */
function arcPath(radius: number, share: number): string {
  const r = radius.toFixed(2);
  const arcTo = (angle: number): string => {
    const x = radius * Math.sin(angle);
    const y = -radius * Math.cos(angle);
    return `A${r} ${r} 0 0 1 ${x.toFixed(2)} ${y.toFixed(2)}`;
  };
  return `M0 -${r}${arcTo(share * Math.PI)}${arcTo(share * 2 * Math.PI)}`;
}
