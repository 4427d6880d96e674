/** What components can do beside changing the store: open sources and load code. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Playhead } from "./playhead.ts";
import type { SessionLogs } from "./session-logs.ts";

/** A file that somebody chose or dropped. */
export interface OpenedFile {
  /** The file's path, if it came in a folder. */
  readonly name: string;
  readonly data: Blob;
  /** The folder lists the file, but it could not be fetched. */
  readonly isUnreadable?: boolean;
}

/**
 * Where the playground starts. By default S1 leads five servers and three entries are committed.
 */
export interface PlaygroundStart {
  /** The text of a run to continue by hand, from `at` or from its end. */
  readonly run?: string | undefined;
  readonly at?: Instant | undefined;
}

/** Writes the report of `raftglass history --markdown`. */
interface ReportWriter {
  readonly markdownOfLogs: (logs: SessionLogs, keepsTexts: boolean) => string;
  readonly markdownOfRecording: (text: string, keepsTexts: boolean) => string;
}

export interface AppActions {
  /** Connects to the exporter that the viewer typed; returns a sentence if it can't be used. */
  connect(text: string): string | undefined;
  /** Opens a recording, messages or logs. Several files are opened together. */
  openRecording(
    title: string,
    data: string | Blob | readonly OpenedFile[],
    options?: {
      /** Whether a live session goes on in the background. */
      readonly keepsLive: boolean;
    },
  ): Promise<void>;
  openAddress(href: string): Promise<void>;
  openSample(): Promise<void>;
  /** Opens a simulated cluster; the classroom's defaults fill in the rest of the setup. */
  openSimulation(setup?: { readonly voters?: number; readonly seed?: number }): Promise<void>;
  /** Opens the playground, playing; leaves a lesson. */
  openPlayground(start?: PlaygroundStart): Promise<void>;
  /** Opens the end of a run from its text; shows an error if it is invalid. */
  openRun(text: string): Promise<void>;
  /** Opens an exercise at its beginning, or the run that was handed in for it. */
  openExercise(id: string, run?: string): Promise<void>;
  /** Starts the open simulation again, with the setup in view. */
  restartSimulation(): Promise<void>;
  /** Simulates the cluster in view, with its nodes' names and leader, but empty logs. */
  continueInPlayground(): Promise<void>;
  /** Closes all sources, also a live one in the background, and removes them from the address. */
  closeSource(): void;
  /** Closes a lesson or the playground, and returns to what was watched before. */
  leaveClassroom(): void;
  /** While a live session goes on in the background, returns the function that shows it again. */
  wayBackToLive(): (() => unknown) | undefined;
  retry(): void;
  /** Answers the question about `AppState.urlToConfirm`. */
  confirmUrl(connect: boolean): void;
  /** Pauses at the instant in view, and returns the playhead; undefined if nothing is open. */
  openPlayhead(): Playhead | undefined;
  /** Shows an instant and pauses there. A simulation can also go to a future one. */
  seek(at: Instant): void;
  goLive(): void;
  loadReportWriter(): Promise<ReportWriter>;
}
