/** The interface between the timeline and the page. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { TimeWindow } from "#workbench/core/picture/axis/time-window.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import type { NodeGap, TimelineRange } from "#workbench/core/picture/timeline/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { TimeRangeInView } from "./time-range.ts";
import type { TimelineCommand } from "./timeline-commands.ts";
import type { TimelineState, TimelineSource } from "./timeline-state.ts";

export interface TimelineProps {
  readonly source: TimelineSource;
  readonly theme: "system" | ThemeName;
  /** The range that playback repeats. */
  readonly loop: TimelineRange | undefined;
  /** The incident that the viewer looks at, with a little time around it. */
  readonly incident?: TimelineRange | undefined;
  /** Periods in which a node itself reports nothing: its lane is hatched there. */
  readonly gaps?: readonly NodeGap[] | undefined;
}

export interface TimelineDeps {
  seek(at: Instant): void;
  goLive(): void;
  setLoop(loop: TimelineRange | undefined): void;
  /** Called when the viewer clicks a problem on the timeline. */
  openProblem(problem: Problem): void;
  /** Called when the markers or the marked time range have changed. */
  onChange(): void;
  /**
   * Receives a description of the instant under the pointer; undefined when the pointer has left.
   */
  onHint(text: string | undefined): void;
  /** Receives a description of the instant in view; undefined while live. */
  onDescribe(text: string | undefined): void;
  /** Called after each frame, so that the plots below the timeline can be drawn to match. */
  onDraw(timeline: DrawnTimeline): void;
}

export interface DrawnTimeline {
  readonly source: TimelineSource;
  readonly window: TimeWindow;
  /** The beginning of the known history and the live time, in the source's milliseconds. */
  readonly from: number;
  readonly liveTime: number;
  /** Undefined while live. */
  readonly playheadTime: number | undefined;
  readonly theme: ThemeName;
  /** The timeline's width, and the x at which its time axis begins, in CSS pixels. */
  readonly width: number;
  readonly left: number;
  /** The visible part of the marked time range or of the incident. */
  readonly timeRange: TimeRangeInView | undefined;
}

export interface TimelineStage {
  update(props: TimelineProps): void;
  /** Undefined while live. */
  setPlayhead(playheadTime: Instant | undefined): void;
  /** Passes on the event log's version. If that has changed, an idle timeline is redrawn soon. */
  setVersion(version: number): void;
  run(command: TimelineCommand): void;
  /** Moves the playhead, but not beyond the ends of the timeline. */
  seek(at: number): void;
  /** The instant at `x`, in CSS pixels from the timeline's left edge. */
  instantAt(x: number): number;
  redraw(): void;
  /** Renames the chosen marker; without a name it is deleted. */
  rename(name: string | undefined): void;
  readonly state: TimelineState;
  /** The number of frames drawn so far. */
  readonly frames: number;
  close(): void;
}
