/** A session is one open source, together with everything received from it. */
import { type Duration, type Instant, START } from "#viewer/core/base/index.ts";
import type { BusyTimes, StreamFindings } from "#workbench/core/history/intake/index.ts";
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import type { EventLog, KeptFrames } from "#viewer/core/event-log/index.ts";
import type { Journal } from "#workbench/core/stream/journal/index.ts";
import type {
  ElectionTimers,
  Explanations,
  Problems,
} from "#workbench/core/stream/stream-state/index.ts";
import type { RecordingEntry } from "#workbench/core/stream/recording/index.ts";
import type { ClusterExporters, Tap } from "../sources/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import type { ColorTerms } from "#viewer/core/picture/theme/index.ts";
import type { Attachments } from "./attachments.ts";
import type { SessionLogs } from "./session-logs.ts";
import type { PlaybackControls } from "./simulation-view.ts";
import type { Playhead } from "./playhead.ts";

/**
 * Names what is open: an exporter, a recording, or a simulated cluster. The object is made once
 * when the source is opened and never changes, so it also serves as the source's id.
 */
export type SourceName =
  | {
      readonly type: "live";
      /** The exporter that was opened. Another may take over later: see `watchedUrl`. */
      readonly url: string;
      readonly isPrinted?: never;
    }
  | {
      readonly type: "recording";
      readonly title: string;
      /** The names of its files, if they are from the viewer's computer. A reload closes those. */
      readonly files?: readonly string[];
      /** Made from logs, which report changes and have no regular heartbeat. */
      readonly isLogged?: boolean;
      /** Made from the lines that somebody's own Raft printed, which get their own screen. */
      readonly isPrinted?: boolean;
    }
  | { readonly type: "simulation"; readonly title: string; readonly isPrinted?: never };

/** The parts of a session that only some kinds of source have. */
export interface SourceExtras {
  /** Plays and pauses a simulation. */
  readonly controls?: PlaybackControls | undefined;
  readonly recording?: RecordingFile | undefined;
  /** The log files that a recording was made from. */
  readonly logs?: SessionLogs | undefined;
}

/**
 * An open source, with all that it has sent. This object is replaced when the viewer looks at the
 * past, so to tell whether the same source is still open, compare `name` by identity.
 */
export interface Session extends SourceExtras {
  readonly name: SourceName;
  /** The events up to the instant in view. It grows in place, and `AppState.version` follows. */
  readonly eventLog: EventLog;
  /** All events received. While the picture is live, this is `eventLog`. */
  readonly fullEventLog: EventLog;
  /** The log from which the cluster's state at an earlier instant can be rebuilt. */
  readonly journal: Journal<SourceStatus>;
  /** Helpers that live as long as this source is open, such as the timeline's lanes and window. */
  readonly attachments: Attachments;
  playheadTime(): Instant;
  /** The newest instant of the source, wherever the playhead is. */
  liveTime(): Instant;
  /** Publishes the newest state again after the past was shown. */
  showLive(): void;
  /** Sets the one listener that gets a copy of every frame, in order to record it. */
  setTap(tap: Tap): void;
  /** What the source reports about elections and members. It changes in place. */
  readonly explanations?: Explanations;
  /** The problems that the source reports. It changes in place; read it with `allProblems`. */
  readonly problems?: Problems;
  /** The problems that our detectors find. `allProblems` uses them if the source reports none. */
  readonly findings?: StreamFindings;
  /** The text of the newest messages. It changes in place. */
  readonly frames?: KeptFrames;
  /** The election timers that the source reports. It grows in place. */
  readonly timers?: ElectionTimers;
  /** The colour that each reported term has got. It grows in place. */
  readonly colorTerms?: ColorTerms;
  /** Violations of Raft's rules found in the messages, oldest first. It grows in place. */
  readonly brokenRules?: readonly Violation[];
  /** Faults that a test injected, oldest first. It grows in place. */
  readonly testFaults?: readonly TestFault[];
  /** Lets a reload check the rules of its past after it has connected. */
  readonly ruleWatch?: { readonly isPostponed: boolean; postpone(): void; checkNext(): void };
  /** Moves through the past. It is absent while the picture is live. */
  readonly playhead?: Playhead;
  /** The Unix time of an instant in milliseconds, if it is known. */
  unixTimeAt?(at: Instant): number | undefined;
  /** Whether a saved past is being replayed. Nothing is shown, and no alarm raised, until it ends. */
  isReplaying?(): boolean;
  /** Whether the source's clock is stopped. */
  isPaused?(): boolean;
  /** How long a live page has waited for messages since `from`, without its own delays. */
  waited?(from: Instant, now: Instant): Duration;
  /** When the last stall of a live page began, while it may be reading what waited in it. */
  stalledSince?(now: Instant): Instant;
  /** When the page read frames that had waited in a stall. */
  readonly busyTimes?: BusyTimes;
  /** Since when a live page has read more slowly than frames come, if no `ts` dates them. */
  behindSince?(): Instant | undefined;
  /** When the machine fell asleep, if a live source has sent nothing since it woke a while ago. */
  unansweredSleep?(): Instant | undefined;
  retry(): void;
  readonly exporters?: ClusterExporters;
}

/** The URL of the exporter that is watched now, without its token. Only a live source has one. */
export function watchedUrl(state: {
  readonly session: Pick<Session, "name"> | undefined;
  readonly takeoverUrl?: string | undefined;
}): string | undefined {
  const name = state.session?.name;
  return name?.type === "live" ? (state.takeoverUrl ?? name.url) : undefined;
}

/** The file behind an open recording, which is read again for excerpts and sharing. */
interface RecordingFile {
  /** The Unix time of the first frame. */
  readonly startedAt: number | undefined;
  /** Whether the recording's header asks for it to be played in a loop. */
  readonly loops: boolean;
  text(): Promise<string>;
  between(
    from: Instant,
    to: Instant,
  ): Promise<readonly Extract<RecordingEntry, { readonly at: Instant }>[]>;
}

/** What a test has done to its own cluster from `at` on. The resulting trouble raises no alarm. */
export interface TestFault {
  readonly at: Instant;
  /**
   * What the test did: “The test has crashed S1.” Empty once all nodes run and reach each other.
   */
  readonly cause: string;
}

export function testFaultAt(session: Session | undefined, at: Instant): TestFault | undefined {
  return session?.testFaults?.findLast((fault) => fault.at <= at);
}

/**
 * Returns the instant for which the page shows the cluster's problems. That is `now` if the
 * connection is open and has delivered a message. Otherwise it is when the source last sent
 * anything, since nothing is known of the time after that.
 */
export function problemsTime(
  state: {
    readonly session: Session | undefined;
    readonly status: SourceStatus | undefined;
    readonly lastFrameAt: Instant | undefined;
    readonly lastMessageAt: Instant | undefined;
  },
  now: Instant = state.session?.playheadTime() ?? START,
): Instant {
  const isHeard = state.status?.type === "open" && state.lastMessageAt !== undefined;
  return isHeard ? now : (state.lastFrameAt ?? now);
}
