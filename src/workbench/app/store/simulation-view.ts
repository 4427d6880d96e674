/**
 * The types by which the playback controls, sharing and embedding use a simulation. The simulation
 * itself is in `classroom/app`.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Close } from "#viewer/app/socket/index.ts";

export interface SimulationPlayback {
  readonly playing: boolean;
  /** Simulated time per real time; 0.001 to 100. */
  readonly speed: number;
  /**
   * The instant up to which the run is simulated. After a step back, the one in view is earlier.
   */
  readonly end: Instant;
  /** The run so far as text for the address, `#run=…`; undefined if it is too long. */
  readonly runText: string | undefined;
  /**
   * The instant from which the event log is complete. Some or all earlier messages were skipped.
   */
  readonly completeFrom: Instant;
  /** Runs that were replaced by another one, newest first; at most 10. */
  readonly savedRuns: readonly SavedRun[];
}

export interface SavedRun {
  readonly id: number;
  /** Where the run that replaced it branches off; undefined where nothing is shared. */
  readonly forkedAt: Instant | undefined;
  readonly until: Instant;
  readonly actionCount: number;
}

/** The earlier instant in view, and whether it is playing. */
export interface PastView {
  readonly at: Instant;
  readonly playing: boolean;
}

/** Progress and result of a job beside the simulation; `done` or `failed` comes last. */
export type JobEvent<Progress, Outcome> =
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "done"; readonly outcome: Outcome }
  | { readonly type: "failed"; readonly sentence: string };

/** A run as a recording: everything that an exporter of that cluster would have sent. */
export interface RunRecording {
  readonly file: Blob;
  readonly messages: number;
  /** Where the recording begins. That is after the run's beginning if the whole run did not fit. */
  readonly from: Instant;
  readonly until: Instant;
  readonly limits: { readonly messages: number; readonly bytes: number };
}

export type JobListener<Progress, Outcome> = (event: JobEvent<Progress, Outcome>) => void;

export interface PlaybackControls {
  play(): void;
  pause(): void;
  step(): void;
  seek(at: Instant): void;
  /** Shows the state at an earlier instant, paused; `undefined` ends that. */
  viewPast(at: PastView | undefined, goesOn?: boolean): void;
  /** Continues from the instant in view, and saves what came after as a run. */
  fork(playsOn: boolean, done: () => void): void;
  /** Opens the end of a saved run, and saves the current one. */
  openSavedRun(id: number): void;
  /** Converts a run's text for sharing, so that its captions open in the student's view. */
  readonly runTextForStudents: (text: string) => string;
  setSpeed(speed: number): void;
  chooseMessage(id: number | undefined): void;
  /**
   * Writes the run so far as a recording, with progress from 0 to 1. Returns a function to cancel.
   */
  record(listener: JobListener<number, RunRecording>): Close;
}
