/** Places the messages in flight at the playhead on their arrows, as far along as in the graph. */
import { type Instant, instant } from "../../base/index.ts";
import type { Timeline } from "../../stream/timeline/index.ts";
import { flightProgress, longestFlightMs } from "../scene/index.ts";
import { ARROW_FLAG, type Arrows, type FlyingMessage } from "./diagram-scene.ts";
import type { TimeWindow } from "../axis/time-window.ts";

const LIMIT = 500;
/** A dropped message has an arrow of half the length. */
const DROPPED_LENGTH = 0.5;

/** The instants at which messages in flight at `at` can have started. */
export function flightWindow(timeline: Timeline, at: Instant): TimeWindow {
  return { from: instant(at - longestFlightMs(timeline.longestLatency)), to: at };
}

/** `arrows`: those of `flightWindow`. */
export function messagesInFlight(
  timeline: Timeline,
  arrows: Arrows,
  at: Instant,
): readonly FlyingMessage[] {
  const flying: FlyingMessage[] = [];
  for (let n = 0; n < arrows.count && flying.length < LIMIT; n++) {
    const flags = arrows.flags[n] ?? 0;
    if ((flags & ARROW_FLAG.self) !== 0) continue;
    const progress = flightProgress(timeline.columns, timeline.indexOf(arrows.seq[n] ?? 0), at);
    if (progress < 0 || progress >= 1) continue;
    const share = (flags & ARROW_FLAG.dropped) === 0 ? progress : progress / DROPPED_LENGTH;
    const [x, y] = [arrows.x1[n] ?? 0, arrows.y1[n] ?? 0];
    flying.push({
      x: x + ((arrows.x2[n] ?? 0) - x) * share,
      y: y + ((arrows.y2[n] ?? 0) - y) * share,
      kind: arrows.kind[n] ?? 0,
    });
  }
  return flying;
}
