/** Describes an instant of the timeline in words: for the line above it, and for screen readers. */
import { clamp, instant } from "../../../core/base/index.ts";
import { instantText } from "../../../core/picture/timeline/index.ts";
import type { Problem } from "../../../core/stream/protocol/index.ts";
import type { TimelineSituation } from "./moving-window.ts";
import type { TimelineSource, TimelineState } from "./timeline-state.ts";

export function describeInstant(
  { timeline, incidents, problems }: TimelineState,
  source: TimelineSource,
  at: number,
  liveTime: number,
  pointed?: Problem,
): string {
  const confirmedTime = source.confirmedTime?.() ?? liveTime;
  return instantText(
    timeline,
    incidents,
    at,
    { liveTime, confirmedTime, problems, pointed, groups: source.groups, hasNow: source.hasNow },
    source.dayShiftAt?.(instant(at)),
  );
}

/** The timeline is a slider whose value is the instant in view. Answers the description. */
export function updateSliderAria(
  host: HTMLElement,
  state: TimelineState,
  source: TimelineSource,
  { bounds, playheadTime, liveTime }: TimelineSituation,
): string {
  const at = clamp(playheadTime ?? liveTime, bounds.from, bounds.to);
  const text = describeInstant(state, source, at, liveTime);
  host.setAttribute("aria-valuemin", `${Math.floor(bounds.from)}`);
  host.setAttribute("aria-valuemax", `${Math.ceil(bounds.to)}`);
  host.setAttribute("aria-valuenow", `${Math.round(at)}`);
  host.setAttribute("aria-valuetext", text);
  return text;
}
