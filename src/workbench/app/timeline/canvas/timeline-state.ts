/**
 * The state of the timeline for one source: its lanes, incidents, window and markers. It changes
 * with every frame, so it is attached to the session instead of being kept in the store.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import {
  type DayShift,
  type TimelineMarker,
  type TimelineGroups,
  type TimelineIncidents,
  NO_INCIDENTS,
  NO_PROBLEMS,
  type TimelineProblems,
  type TimelineRange,
  Timeline,
  timelineIncidentsOf,
  timelineProblemsOf,
} from "#workbench/core/picture/timeline/index.ts";
import type { TimeWindow } from "#workbench/core/picture/axis/time-window.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import type { Attachments } from "../../store/index.ts";

export interface TimelineSource {
  /** The history of everything received. */
  readonly history: EventLogHistory;
  /** The cluster at the end of the event log. */
  cluster(): Cluster;
  /** All problems, sorted by when they began. It returns the same array until one changes. */
  problems?(): readonly Problem[];
  /** Whether an incident is the expected result of a fault that a test injected. */
  readonly isExpected?: (incident: Incident) => boolean;
  /** What the timeline shows of the groups, if the source is log files with many Raft groups. */
  readonly groups?: TimelineGroups | undefined;
  /** Undefined while live. */
  playheadTime(): Instant | undefined;
  /** The first instant that can be shown; the event log may have kept more or less. */
  from?(): Instant;
  liveTime(): Instant;
  /**
   * The last instant at which messages confirmed the state. Whether an incident lasted beyond it is
   * unknown.
   */
  confirmedTime?(): Instant;
  /** The first instant to seek to, if another recording begins before this one. */
  readonly begin?: Instant;
  /** The last instant to seek to. It is after `liveTime` if a simulation has gone back in time. */
  end(): Instant;
  /** Whether the source is still running, so that its end moves on. It is false for a recording. */
  readonly hasNow: boolean;
  /** Whether the past is being played again after a reload. Drawing it meanwhile would prolong that. */
  isReplaying?(): boolean;
  /** The offset that turns an instant into the time of day, if times are shown that way. */
  dayShiftAt?(at: Instant): DayShift;
  /** The markers and time range that the page shares. If absent, the timeline keeps its own. */
  readonly marks?: TimelineMarks;
  /**
   * The object on which the timeline's state is stored, so that it looks the same when reopened.
   */
  readonly owner: Attachments;
}

interface TimelineMarks {
  /** The viewer's markers, sorted by time. */
  markers: readonly TimelineMarker[];
  timeRange: TimelineRange | undefined;
}

export interface TimelineState extends TimelineMarks {
  readonly timeline: Timeline;
  readonly incidents: TimelineIncidents;
  readonly problems: TimelineProblems;
  catchUp(source: TimelineSource): void;
  /** The time window in view; undefined before the first frame. */
  window: TimeWindow | undefined;
  /** Whether the viewer has panned or zoomed. The window then keeps its span. */
  isMovedByViewer: boolean;
  /** The window follows the live time. */
  follows: boolean;
  /** Whether the window shows the whole history, and grows with it. */
  showsAll: boolean;
  /** The instant of the chosen marker, whose name can be edited. */
  chosen: number | undefined;
  /** The chosen marker is new: its name gets the focus. */
  isNaming: boolean;
  /** The instant at which the viewer began to mark a range by keyboard. It ends at the playhead. */
  anchor: number | undefined;
}

/**
 * How often the incidents are read again if nothing else has changed. Ongoing ones grow with time.
 */
const READ_EVERY_MS = 200;

export function createTimelineState(
  history: EventLogHistory,
  marks: TimelineMarks = { markers: [], timeRange: undefined },
): TimelineState {
  const timeline = new Timeline(history);
  let incidents = NO_INCIDENTS;
  let problems = NO_PROBLEMS;
  let version = -1;
  let readAt = -Infinity;

  return {
    timeline,
    get incidents() {
      return incidents;
    },
    get problems() {
      return problems;
    },
    catchUp(source) {
      const list = source.problems?.() ?? NO_PROBLEMS.list;
      if (list !== problems.list) problems = timelineProblemsOf(list);
      const liveTime = source.liveTime();

      timeline.catchUp(
        { cluster: source.cluster(), until: history.eventLog.next },
        source.from?.(),
        liveTime,
      );

      const isOld = Math.abs(liveTime - readAt) >= READ_EVERY_MS;
      if (timeline.version === version && !isOld) return;

      version = timeline.version;
      readAt = liveTime;
      const confirmed = source.confirmedTime?.() ?? liveTime;

      incidents = timelineIncidentsOf(
        [...history.incidents, ...history.silences.gaps].toSorted((a, b) => a.begin - b.begin),
        confirmed < liveTime ? confirmed : Infinity,
        source.isExpected,
      );
    },
    window: undefined,
    isMovedByViewer: false,
    follows: true,
    showsAll: false,
    get markers() {
      return marks.markers;
    },
    set markers(markers) {
      marks.markers = markers;
    },
    get timeRange() {
      return marks.timeRange;
    },
    set timeRange(timeRange) {
      marks.timeRange = timeRange;
    },
    chosen: undefined,
    isNaming: false,
    anchor: undefined,
  };
}

/** The most characters in a marker's name. A longer one would cover half of the timeline. */
const NAME_LIMIT = 40;

/** Renames the chosen marker; without a name it is deleted. */
export function renameChosenMarker(state: TimelineState, name: string | undefined): void {
  const { chosen } = state;
  state.markers = state.markers.flatMap((marker) => {
    if (marker.at !== chosen) return [marker];
    return name === undefined ? [] : [{ at: marker.at, name: name.slice(0, NAME_LIMIT) }];
  });
  if (name === undefined) state.chosen = undefined;
}
