/**
 * The state in the page's one store: what the page knows and what the viewer chose. It changes at
 * most once an animation frame; positions, camera and packets are not part of it.
 */
import { type Cluster, EMPTY_CLUSTER } from "../../core/stream/cluster/index.ts";
import type { Duration, Instant } from "../../core/base/index.ts";
import type { Loop } from "../../core/history/playhead/index.ts";
import type { ElectionReplay } from "../../core/history/replay/index.ts";
import type { Violation } from "../../core/history/violations/violation.ts";
import type { EventLog } from "../../core/stream/event-log/index.ts";
import type { ClusterExporters, SourceStatus, Tap } from "../sources/index.ts";
import {
  type Explanations,
  type ObserverJournal,
  type Problems,
  type ProtocolCounts,
  NO_COUNTS,
} from "../../core/stream/observer/index.ts";
import type { Actions, MountedStage } from "./actions.ts";
import type { LessonPlace, PanelTab, Theme, TimeFormat } from "./view-choices.ts";
import type { PlaybackControls, SimulationPlayback } from "./simulation-view.ts";
import type { TimeMarker, Playhead, TimeView } from "./time-view.ts";
import { createStore } from "zustand/vanilla";

/** What is open: an exporter, a recording, or a simulated cluster. */
export type SourceName =
  /** `url` changes when another exporter takes over; `firstUrl` is then the original one. */
  | {
      readonly type: "live";
      readonly url: string;
      readonly firstUrl?: string;
      readonly isPrinted?: never;
    }
  /**
   * `isLogged`: made of logs, which speak when something changes and not at regular intervals.
   * `isPrinted`: made of the lines that a Raft program printed, which have a picture of their own.
   */
  | {
      readonly type: "recording";
      readonly title: string;
      readonly isLogged?: boolean;
      readonly isPrinted?: boolean;
    }
  | { readonly type: "simulation"; readonly title: string; readonly isPrinted?: never };

/**
 * One open source with everything received from it, as of the instant in view. Each opened source
 * has a name object of its own, by which it is recognised: the session object is replaced when the
 * viewer looks at the past.
 */
export interface Session {
  readonly name: SourceName;
  /** Everything up to the instant in view. Mutable: `View.version` grows with it. */
  readonly eventLog: EventLog;
  /** Everything received: the same object while the picture is live. */
  readonly fullEventLog: EventLog;
  /** The log from which the cluster's state at an earlier instant can be rebuilt. */
  readonly journal: ObserverJournal<SourceStatus>;
  playheadTime(): Instant;
  /** The newest instant of the source, whatever is in view. */
  liveTime(): Instant;
  /** Brings the newest state into the store again after an earlier one. */
  showLive(): void;
  /** Sets the one listener that receives everything beside the page. */
  setTap(tap: Tap): void;
  /** What the source says about elections and members. It changes. */
  readonly explanations?: Explanations;
  /** What the source says is wrong, or was. It changes; `view-problems.ts` reads it. */
  readonly problems?: Problems;
  /** Rules of Raft that its messages show broken, in the order of time. It grows. */
  readonly brokenRules?: readonly Violation[];
  /** In the order of time. It grows. */
  readonly testFaults?: readonly TestFault[];
  /** Absent while the picture is live. */
  readonly playhead?: Playhead;
  /** The Unix time of an instant in milliseconds; undefined where nobody knows it. */
  unixTimeAt?(at: Instant): number | undefined;
  /** The clock is stopped: nothing moves until somebody acts. */
  isPaused?(): boolean;
  retry(): void;
  readonly exporters?: ClusterExporters;
  readonly controls?: PlaybackControls;
}

/** What a test itself has done to its cluster, from `at` on. Such trouble is no alarm. */
export interface TestFault {
  readonly at: Instant;
  /** “The test has crashed S1.”; empty once all nodes run and reach each other. */
  readonly cause: string;
}

export function testFaultAt(session: Session | undefined, at: Instant): TestFault | undefined {
  return session?.testFaults?.findLast((fault) => fault.at <= at);
}

/** An election that the picture shows step by step, while the header goes on with the present. */
export interface SlowMotion {
  readonly replay: ElectionReplay;
  /** The index of the step in view. */
  readonly step: number;
  readonly isPlaying: boolean;
}

export interface AppState {
  readonly session: Session | undefined;
  /** Opens the same exporter or files again, after they were left. */
  readonly reopen: (() => unknown) | undefined;
  readonly status: SourceStatus | undefined;
  readonly simulation: SimulationPlayback | undefined;
  /** Undefined while the picture is live. */
  readonly time: TimeView | undefined;
  readonly slowMotion: SlowMotion | undefined;
  /** Sorted by time: the viewer's own, and those of a recording. */
  readonly markers: readonly TimeMarker[];
  /** The time range of time that the viewer has marked on the timeline; its ends can be dragged. */
  readonly timeRange: Loop | undefined;
  readonly cluster: Cluster;
  /** The same for tables, updated a few times a second together with `version`. */
  readonly tableCluster: Cluster;
  /** Grows when the event log of the session does. */
  readonly version: number;
  readonly counts: ProtocolCounts;
  /** When the last frame arrived, understood or not, on any connection of this session. */
  readonly lastFrameAt: Instant | undefined;
  readonly openedAt: Instant | undefined;
  /** When the last message was understood on the current connection. */
  readonly lastMessageAt: Instant | undefined;
  /** The usual pause between messages of this source. */
  readonly usualPause: Duration | undefined;
  /** The picture is out of date: the connection is gone or silent. */
  readonly greyed: boolean;
  /** No message confirms the state any more: the header says “Last known”, and so do the nodes. */
  readonly isLastKnown: boolean;
  /** The text of the live region for screen readers. */
  readonly announcement: string;

  /** The selected node's uuid. */
  readonly selected: string | undefined;
  /** Kinds of message that the picture leaves out; they are still received. */
  readonly hiddenKinds: ReadonlySet<string>;
  readonly theme: Theme;
  readonly timeFormat: TimeFormat;
  readonly tab: PanelTab;
  readonly panelOpen: boolean;
  /** An instant within the incident whose card is open. */
  readonly incidentAt: Instant | undefined;
  /** The share panel takes the place of the panel. */
  readonly isSharing: boolean;
  /** Only the graph and the health line are shown. */
  readonly stageOnly: boolean;
  /** A simulation or a test is shown as a live cluster is, in place of its own screen. */
  readonly isOperatorView: boolean;
  /** “Learn Raft” covers the page. */
  readonly isListingLessons: boolean;
  readonly lesson: LessonPlace | undefined;
  /** The id of the exercise that the open simulation belongs to. */
  readonly exercise?: string | undefined;
  /** The step whose simulation is ready: the same object as `lesson` by then. */
  readonly openedStep?: LessonPlace;
  /** A URL from a link elsewhere, until the viewer decides: `ws:` exporter or `http:` recording. */
  readonly urlToConfirm: string | undefined;
  /** Exporters opened before, newest first. */
  readonly recent: readonly string[];
  /** A sentence about something that failed, until the viewer dismisses it. */
  readonly errorMessage: string | undefined;
  readonly loading?: LoadingState | undefined;
  /** Present while the open recording is compared with another one. */
  readonly sideBySide?: SideBySide | undefined;
}

export interface SideBySide {
  /** The left one shows the page's recording. Absent until both have been created. */
  readonly panes?: readonly [PaneApp, PaneApp];
}

/** One of two recordings side by side: it opens and shows a source of its own. */
export interface PaneApp {
  readonly view: AppStore;
  readonly actions: Actions;
  readonly mountStage: (host: HTMLElement) => MountedStage;
}

export interface LoadingState {
  readonly title: string;
  /** Bytes loaded so far, and in total where that is known. */
  readonly loadedBytes: number;
  readonly totalBytes: number | undefined;
  /** The first part is on the page. */
  readonly hasFirstPart: boolean;
  /** Stops loading; what has arrived can be played. */
  stop(): void;
}

export const INITIAL_STATE: AppState = {
  session: undefined,
  reopen: undefined,
  status: undefined,
  simulation: undefined,
  time: undefined,
  slowMotion: undefined,
  markers: [],
  timeRange: undefined,
  cluster: EMPTY_CLUSTER,
  tableCluster: EMPTY_CLUSTER,
  version: 0,
  counts: NO_COUNTS,
  lastFrameAt: undefined,
  openedAt: undefined,
  lastMessageAt: undefined,
  usualPause: undefined,
  greyed: false,
  isLastKnown: false,
  announcement: "",
  selected: undefined,
  hiddenKinds: new Set(),
  theme: "system",
  timeFormat: "local",
  tab: "incidents",
  panelOpen: false,
  incidentAt: undefined,
  isSharing: false,
  stageOnly: false,
  isOperatorView: false,
  isListingLessons: false,
  lesson: undefined,
  exercise: undefined,
  urlToConfirm: undefined,
  recent: [],
  errorMessage: undefined,
};

export const createAppStore = (first: Partial<AppState> = {}) =>
  createStore<AppState>()(() => ({ ...INITIAL_STATE, ...first }));

export type AppStore = ReturnType<typeof createAppStore>;
