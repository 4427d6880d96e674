/**
 * Opens a lesson's simulation at the chosen step, and reports when it is ready. Closes the lesson
 * when another source replaces the simulation.
 *
 * The page's store says which step the user wants, and which source is open. `openStepState` says
 * how far the opening has come. For example, the user goes to the first step of a lesson:
 *
 * 1. `LessonDriver` sees the new place, and `openStep` notes it as `requested`.
 * 2. `openCluster` opens an empty simulation, and notes it as `session`. Later steps reuse it.
 * 3. `openStep` loads the step's run into that simulation.
 * 4. The simulation publishes the step's state. `isOpen` turns true, and with it `useIsStepOpen`.
 *
 * During each wait the user may choose another step or source, so each is followed by a check.
 */
import { useEffect } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { duration, instant } from "#viewer/core/base/index.ts";
import {
  type SimulationSetup,
  decodeRun,
  encodeRun,
  inMilliseconds,
} from "#classroom/core/simulation/index.ts";
import { LECTURE_RUN, readAddress, whenSeen } from "#workbench/app/browser/index.ts";
import { type PageContextValue, usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { LessonPlace, Session, AppState, AppStore } from "#workbench/app/store/index.ts";
import { lessonText } from "./lessons.text.ts";
import { controlsOf, simulationOf } from "../simulation-view.ts";
import {
  findStep,
  hasReached,
  instantOfPlace,
  needsNoSimulation,
  missingStepText,
} from "./lesson-plans.ts";

interface OpenStepState {
  /** The simulation that was opened for lessons. */
  readonly session: Session | undefined;
  /** The newest request: results of older ones are ignored. */
  readonly requested: LessonPlace | undefined;
  /** Whether the simulation has reached the requested place. */
  readonly isOpen: boolean;
}

const CLOSED: OpenStepState = {
  session: undefined,
  requested: undefined,
  isOpen: false,
};
const openStepState = createStore<OpenStepState>()(() => CLOSED);

export function useIsStepOpen(place: LessonPlace): boolean {
  return useStore(openStepState, ({ requested, isOpen }) => requested === place && isOpen);
}

/** Whether `session` is the simulation that was opened for lessons. */
function isOwn(session: Session | undefined): boolean {
  const { session: own } = openStepState.getState();
  // Compare names, not sessions: viewing the past of a source creates another session object.
  return own !== undefined && session?.name === own.name;
}

/** Whether the user has opened another source. */
function wasReplaced(session: Session | undefined): boolean {
  return openStepState.getState().session !== undefined && !isOwn(session);
}

/**
 * After Finish has led from a lecture to the playground, returns the end of the lecture's last
 * step, so that Back can return there. Otherwise returns undefined.
 */
export function finishedStep({ lesson, session }: AppState): LessonPlace | undefined {
  if (lesson !== undefined || !isOwn(session)) return undefined;
  const { requested } = openStepState.getState();
  const last = readAddress().lecture.at(-1);
  const isLast = last !== undefined && last.id === requested?.id && last.step === requested.step;
  return isLast ? { ...last, part: "end" } : undefined;
}

function forgetSession(): void {
  openStepState.setState(CLOSED);
}

/** Returns false when the step could not be opened. */
async function openStep(requested: LessonPlace, page: PageContextValue): Promise<boolean> {
  const { store } = page;
  if (requested.id === LECTURE_RUN) return openLectureRun(requested, page);

  const found = findStep(requested);
  if (found === undefined) return failWith(missingStepText(requested), page);

  const hasCluster = isOwn(store.getState().session);
  openStepState.setState({ requested, isOpen: false });
  if (!hasCluster && !(await openCluster(found.plan.lesson.setup, requested, page))) return false;

  // Return to the live view first. That publishes a state, which must not be taken for the step's.
  store.getState().session?.playhead?.pauseLive();
  const { session } = store.getState();
  const before = simulationOf(store.getState())?.state;
  const { run, step } = found.planned;
  const at = instantOfPlace(found.planned, requested);
  const controls = controlsOf(session);
  controls?.setSpeed(step.speed ?? 1);
  controls?.openRun(encodeRun(run), at);

  // Start paused. `useStep` decides when the step plays.
  controls?.pause();

  // After quick presses, the states of the places in between arrive first.
  await waitInSession(session, store, (now) => {
    const view = simulationOf(now);
    if (openStepState.getState().requested !== requested) return true;
    if (view === undefined || view.state === before) return false;
    const isThere = hasReached(view.state.at, at) && hasReached(at, view.state.at);
    return isThere && view.script.until === run.until;
  });

  if (openStepState.getState().requested === requested) openStepState.setState({ isOpen: true });
  return true;
}

/**
 * Opens one of a lecture's runs: at its end if that is requested, or else at its first caption. A
 * run without captions plays from start to end.
 */
async function openLectureRun(requested: LessonPlace, page: PageContextValue): Promise<boolean> {
  const { store } = page;
  const text = readAddress().lectureRuns[Number(requested.step) - 1];
  if (text === undefined) return failWith(lessonText.lecture.noRun(requested.step), page);

  const run = decodeRun(text);
  if (!run.ok) return failWith(run.error, page);

  openStepState.setState({ ...CLOSED, requested });
  const { setup, until, captions } = run.value;
  if (!(await openCluster(setup, requested, page))) return false;

  const { session } = store.getState();
  const controls = controlsOf(session);
  const from = requested.part === "end" ? until : captions?.[0]?.at;
  controls?.openRun(text, instant(inMilliseconds(from ?? 0)));
  controls?.pause();
  const before = simulationOf(store.getState())?.state;
  await waitInSession(session, store, (now) => simulationOf(now)?.state !== before);

  if (from === undefined) {
    whenSeen(() => {
      if (isCurrent(requested, session, store)) controls?.playFor(duration(inMilliseconds(until)));
    });
  }

  return true;
}

/** Opens a simulation of `setup` without any actions. The caller then loads a run into it. */
async function openCluster(
  setup: SimulationSetup,
  requested: LessonPlace,
  { store, actions }: PageContextValue,
): Promise<boolean> {
  openStepState.setState({ session: undefined });
  await actions.openRun(encodeRun({ setup, actions: [], until: 0 }));
  const { session } = store.getState();
  if (session?.controls === undefined || !isCurrent(requested, session, store)) return false;
  openStepState.setState({ session });
  await waitInSession(session, store, (now) => now.simulation !== undefined);
  return isCurrent(requested, session, store);
}

/** The check after a wait: `place` is still the latest request, and `session` is still open. */
function isCurrent(place: LessonPlace, session: Session | undefined, store: AppStore): boolean {
  return openStepState.getState().requested === place && store.getState().session === session;
}

function failWith(errorMessage: string, { store }: PageContextValue): false {
  store.getState().showError(errorMessage);
  return false;
}

/** Waits until the condition holds, or until `session` is no longer open. */
function waitInSession(
  session: Session | undefined,
  store: AppStore,
  condition: (state: AppState) => boolean,
): Promise<void> {
  const isOver = (state: AppState): boolean => state.session !== session || condition(state);
  return new Promise((resolve) => {
    if (isOver(store.getState())) return resolve();
    const stop = store.subscribe((state) => {
      if (!isOver(state)) return;
      stop();
      resolve();
    });
  });
}

export function LessonDriver() {
  const page = usePage();
  const place = useAppStore((state) => state.lesson);
  const session = useAppStore((state) => state.session);

  useEffect(() => {
    if (place === undefined) return;
    // The simulation of an earlier lesson may have been closed since.
    if (wasReplaced(page.store.getState().session)) forgetSession();
    if (needsNoSimulation(place)) return page.store.getState().markStepOpened(place);

    void openStep(place, page).then((isOpen) => {
      if (page.store.getState().lesson !== place) return;
      if (isOpen) {
        page.store.getState().markStepOpened(place);
      } else {
        page.actions.setLesson(undefined);
      }
    });
  }, [place, page]);

  // Opening another source leaves the lesson.
  useEffect(() => {
    if (!wasReplaced(session)) return;
    forgetSession();
    page.actions.setLesson(undefined);
  }, [session, page]);

  return null;
}
