/** The interface of a source: a live exporter, a recording or a simulation, which emits frames. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Delay } from "#workbench/core/stream/recording/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { ExporterState } from "#workbench/core/stream/merge/index.ts";
import type { Stamp } from "#workbench/core/stream/merge/missed-past.ts";
import type { DecodeResult, Frame } from "#viewer/core/protocol/index.ts";
import type { Close, Connection, FrameSink } from "#viewer/app/socket/connection.ts";

export interface Source {
  /** Calls the sink from now on, until the source is closed. */
  open(sink: Sink): OpenSource;
}

export interface OpenSource extends Connection {
  /** The Unix time of instant 0, in milliseconds, where the source itself says it. */
  readonly startedAt?: (() => number | undefined) | undefined;
  /** The duration of the exporter's past, by which all later instants were shifted. */
  pastMs?(): number;
  /** Whether a saved past is being replayed. What the sink has so far is then not the present. */
  isReplaying?(): boolean;
  /** Whether the source's clock is paused. Absent for sources that can't pause. */
  isPaused?(): boolean;
  readonly exporters?: ClusterExporters;
}

/** The exporters of a live cluster. Their URLs may contain tokens: never display them. */
export interface ClusterExporters {
  /** The current instant on the clock of the frames that `listen` delivers. */
  connectionTime(): Instant;
  /** The URLs that the user entered, including their tokens. */
  named(): readonly string[];
  /** The URL of the exporter whose connection the page shows. */
  watched(): string;
  /** Exporters that were not named, and that may hear a member which is unreachable now. */
  offers(): readonly string[];
  /** The exporters other than the one being watched. */
  others(): ReadonlyMap<string, ExporterState>;
  add(url: string): void;
  /** Adds an exporter, and switches to it if it lists a known member. */
  moveTo(url: string): void;
  /** Sets the exporters to compare with. Their streams are merged, too. */
  setCompared(urls: readonly string[]): void;
  /** Shares the connection to an exporter, because it may serve only one viewer. */
  listen(url: string, sink: Sink): Close;
}

/** Receives all that a source sends. The page's sink is the inbox. */
export interface Sink extends Required<FrameSink> {
  /**
   * Receives a text frame, with its `messages` if the source has already decoded them. `isVerbatim`
   * says that the text is exactly what came off a socket.
   */
  onFrame(frame: Frame, messages?: readonly DecodeResult[], isVerbatim?: boolean): void;
  /** When the newest frame was sent. That is before it arrived, if it was read late. */
  knownUntil?(): Instant | undefined;
  knownCluster?(): Cluster;
  /** From this instant on, and without a gap, the frames are those of another exporter. */
  onSwitch?(at: Instant): void;
  /** The page that first read these frames was late in reading. */
  onDelay?(delay: Delay): void;
  /**
   * Discards everything after this instant, because a simulation was rewound or later log lines
   * changed the history. A complete state follows.
   */
  onCut(at: Instant): void;
}

/** What this tab knew of a live cluster before the page was reloaded. */
export interface SavedPast {
  /** The Unix time of its first frame. */
  readonly start: number;
  /** For how long from then on the cluster was watched. */
  readonly durationMs: number;
  /** Passes it to the sink over time, with the first frame at instant 0, and then calls `onEnd`. */
  replay(sink: Sink, onEnd: (end: ReplayEnd) => void): Close;
}

export interface ReplayEnd {
  /** The instant of the last frame, or of a later change of the connection. */
  readonly lastLineAt: Instant;
  /** The cluster is known up to this instant. */
  readonly until: Instant;
  /** The last `ts`, and when it came. */
  readonly lastStamp: Stamp | undefined;
}

/** A second listener that gets a copy of what the sink receives, in order to record it. */
export interface Tap extends Omit<Sink, "onCut">, Partial<Pick<Sink, "onCut">> {
  /** The page has closed the source. One that goes on in the background is not closed. */
  readonly onClose?: () => void;
}
