/** Which screen the page shows: the operator's view, a lesson, an exercise or a comparison. */
import type { PlaybackState } from "./playback.ts";
import type { Slice } from "./slice.ts";

/** A place in the lessons. It may come from a link, and so may not exist. */
export interface LessonPlace {
  /** A run in a lecture has the id "run", and its number, counted from 1, as the step. */
  readonly id: string;
  /** The step's id; empty for the first step. */
  readonly step: string;
  /** Opens the step at its question, or answered at its end, instead of at its start. */
  readonly part?: "question" | "end";
  /** An embedding page has loaded the step, and decides when it plays. */
  readonly isSteered?: true;
}

/** `Pane` is the app of one pane. It is a parameter because that app contains a whole store. */
interface SideBySide<Pane> {
  /** The apps of the two panes, once both exist. The left one shows the page's recording. */
  readonly panes?: readonly [Pane, Pane];
}

export interface ScreenState<Pane = unknown> {
  /** Only the graph and the health line are shown. */
  readonly stageOnly: boolean;
  /** A simulation or a test is shown like a live cluster, instead of on its own screen. */
  readonly isOperatorView: boolean;
  /** “Learn Raft” covers the page. */
  readonly isListingLessons: boolean;
  readonly lesson: LessonPlace | undefined;
  /** The step whose simulation is ready. It is the same object as `lesson` once that has loaded. */
  readonly openedStep: LessonPlace | undefined;
  /** The id of the exercise that the open simulation belongs to. */
  readonly exercise: string | undefined;
  /** Present while the open recording is compared with another one. */
  readonly sideBySide: SideBySide<Pane> | undefined;
}

/** What an entry of the browser's history remembers about the screen. */
interface SavedScreen extends Pick<ScreenState, "exercise" | "isOperatorView"> {
  readonly isSideBySide: boolean;
  readonly isSlowMotion: boolean;
}

export interface ScreenActions<Pane> {
  setStageOnly: (isOn: boolean) => void;
  setOperatorView: (isOn: boolean) => void;
  setListingLessons: (isOpen: boolean) => void;
  /** Goes to a step of a lesson; `undefined` leaves the lesson and keeps its cluster. */
  setLesson: (place: LessonPlace | undefined) => void;
  markStepOpened: (place: LessonPlace) => void;
  setExercise: (id: string | undefined) => void;
  openSideBySide: () => void;
  showPanes: (panes: readonly [Pane, Pane]) => void;
  closeSideBySide: () => void;
  restoreScreen: (saved: SavedScreen) => void;
}

/**
 * The fields that are reset with the source. `lesson` is not, since each step opens a new source.
 */
export const SCREEN_RESET = { isOperatorView: false, exercise: undefined };

type Used = Pick<PlaybackState, "slowMotion">;

export function createScreenSlice<Pane>(): Slice<ScreenState<Pane> & ScreenActions<Pane>, Used> {
  return (set) => ({
    ...SCREEN_RESET,
    stageOnly: false,
    isListingLessons: false,
    lesson: undefined,
    openedStep: undefined,
    sideBySide: undefined,
    setStageOnly: (stageOnly) => set({ stageOnly }),
    setOperatorView: (isOperatorView) => set({ isOperatorView }),
    setListingLessons: (isListingLessons) => set({ isListingLessons }),
    setLesson: (lesson) => set({ lesson }),
    markStepOpened: (openedStep) => set({ openedStep }),
    setExercise: (exercise) => set({ exercise }),
    openSideBySide: () => set({ sideBySide: {} }),
    showPanes: (panes) => set({ sideBySide: { panes } }),
    closeSideBySide: () => set({ sideBySide: undefined }),
    restoreScreen: ({ exercise, isOperatorView, isSideBySide, isSlowMotion }) =>
      set(({ sideBySide, slowMotion }) => ({
        exercise,
        isOperatorView,
        sideBySide: isSideBySide ? (sideBySide ?? {}) : undefined,
        slowMotion: isSlowMotion ? slowMotion : undefined,
      })),
  });
}
