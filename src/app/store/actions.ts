/** Everything that the page can do: panels and stage call these actions and nothing else. */
import type { Instant } from "../../core/base/index.ts";
import type { Scene } from "../../core/picture/scene/index.ts";
import type { Playhead } from "./time-view.ts";
import type { LessonPlace, PanelTab, Theme, TimeFormat } from "./view-choices.ts";

/** A file that somebody chose or dropped. */
export interface OpenedFile {
  /** With its folders, if it came in one. */
  readonly name: string;
  readonly data: Blob;
  /** It is in the folder, but could not be fetched. */
  readonly isUnreadable?: boolean;
}

/** Without any of these, S1 leads five servers and three entries are committed. */
export interface PlaygroundStart {
  /** The number of the server that leads, from 1 on. */
  readonly leader?: number | undefined;
  /** The leader crashes at once, as a copy of a live cluster's leader. */
  readonly crashLeader?: boolean | undefined;
  /** The text of a run to continue by hand, from `at` or from its end. */
  readonly run?: string | undefined;
  readonly at?: Instant | undefined;
}

export interface Actions {
  /** Connects to the exporter that the viewer typed; returns a sentence if it can't be used. */
  connect(text: string): string | undefined;
  /** Opens a recording, messages or logs. Several files are opened together. */
  openRecording(title: string, data: string | Blob | readonly OpenedFile[]): Promise<void>;
  openAddress(href: string): Promise<void>;
  openSample(): Promise<void>;
  /** Opens a simulated cluster; what the setup leaves out is as in a classroom. */
  openSimulation(setup?: { readonly voters?: number; readonly seed?: number }): Promise<void>;
  /** Opens the playground, playing; leaves a lesson. */
  openPlayground(start?: PlaygroundStart): Promise<void>;
  /** Opens the end of a run from its text; complains about an invalid one. */
  openRun(text: string): Promise<void>;
  /** Opens an exercise at its beginning, or the run that was handed in for it. */
  openExercise(id: string, run?: string): Promise<void>;
  /** Starts the open simulation again, with the setup in view. */
  restartSimulation(): Promise<void>;
  /** Simulates the cluster in view, with its nodes' names and leader, but empty logs. */
  continueInPlayground(): Promise<void>;
  closeSource(): void;
  /** Closes a lesson or the playground, and returns to what was watched before. */
  leaveClassroom(): void;
  retry(): void;
  /** The answer to `View.asked`. */
  confirmUrl(connect: boolean): void;
  /** Pauses at the instant in view, and returns what moves it; undefined if nothing is open. */
  openPlayhead(): Promise<Playhead | undefined>;
  /** Shows an instant and pauses there. A simulation can also go to a future one. */
  seek(at: Instant): Promise<void>;
  goLive(): void;
  forget(recent: string): void;
  select(uuid: string | undefined): void;
  toggleKind(kind: string): void;
  /** Hides every other kind; shows all again if they are hidden already. */
  onlyKind(kind: string): void;
  /** Goes to a step of a lesson; `undefined` leaves the lesson and keeps its cluster. */
  setLesson(place: LessonPlace | undefined): void;
  /** Opens or closes “Learn Raft”. */
  setListingLessons(isOpen: boolean): void;
  setTheme(theme: Theme): void;
  setTimeFormat(format: TimeFormat): void;
  /** Also unfolds the side panel. */
  setTab(tab: PanelTab): void;
  /** The viewer's own choice, which is remembered. */
  setPanelOpen(open: boolean): void;
  /** Unfolds the side panel, unless the viewer has folded it. */
  suggestPanel(): void;
  /** Opens the card of the incident at that instant, with its panel; `undefined` closes it. */
  openIncident(at: Instant | undefined): void;
  /** Stops slow motion at the step with this index. */
  showStep(step: number): void;
  setSharing(isSharing: boolean): void;
  setStageOnly(only: boolean): void;
  setOperatorView(isOn: boolean): void;
  dismissComplaint(): void;
}

/** What the graph's canvas offers the controls that lie on it. */
export interface StageControls {
  fit(): void;
  zoomBy(factor: number): void;
  pin(uuid: string, pinned: boolean): void;
  isPinned(uuid: string): boolean;
  /** The viewer has pinned a node or moved the camera; `resetLayout` undoes both. */
  readonly isRearranged: boolean;
  resetLayout(): void;
  positionOf(uuid: string): { readonly x: number; readonly y: number } | undefined;
  /** Folded flows: one of how many packets is drawn; 1 when every one is. */
  readonly packetsPerSymbol: number;
  readonly hasFailingLinks: boolean;
  /** The node under the pointer. */
  readonly hovered: string | undefined;
  /** The scene painted last. Its arrays are reused for the next frame. */
  readonly scene: Scene | undefined;
  subscribe(listener: () => void): () => void;
}

export type MountedStage = StageControls & { close(): void };
