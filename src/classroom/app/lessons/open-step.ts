/**
 * Opens a lesson's simulation at the chosen step, and reports when it is ready. Closes the lesson
 * when another source replaces the simulation.
 */
import { useEffect } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { duration, instant } from "../../../core/base/index.ts";
import {
  type SimulationSetup,
  decodeRun,
  encodeRun,
  inMilliseconds,
} from "../../core/simulation/index.ts";
import { LECTURE_RUN, readAddress } from "../../../app/browser/index.ts";
import { type PageContextValue, usePage, useAppStore } from "../../../app/ui/page/index.ts";
import type { LessonPlace, Session, AppState } from "../../../app/store/index.ts";
import { lessonText } from "./lessons.text.ts";
import { type SimulationState, controlsOf, simulationOf } from "../simulation-view.ts";
import { findStep, instantOfPlace, needsNoSimulation, missingStepText } from "./lesson-plans.ts";

interface OpenStepState {
  /** The simulation that was opened for lessons. */
  readonly session: Session | undefined;
  /** The newest request: results of older ones are ignored. */
  readonly requested: LessonPlace | undefined;
  /** The state before the step was opened; "unknown" while the simulation itself is opening. */
  readonly previousState: SimulationState | undefined | "unknown";
}

const CLOSED: OpenStepState = {
  session: undefined,
  requested: undefined,
  previousState: "unknown",
};
const openStepState = createStore<OpenStepState>()(() => CLOSED);

export function useIsStepOpen(place: LessonPlace, state: SimulationState | undefined): boolean {
  const { requested, previousState } = useStore(openStepState);
  return (
    requested === place &&
    previousState !== "unknown" &&
    state !== undefined &&
    state !== previousState
  );
}

/** Whether the user has opened another source. */
function wasReplaced(session: Session | undefined): boolean {
  const { session: own } = openStepState.getState();
  // Compare names, not sessions: viewing the past of a source creates another session object.
  return own !== undefined && session?.name !== own.name;
}

/**
 * After Finish has led from a lecture to the playground, returns the end of the lecture's last
 * step, so that Back can return there. Otherwise returns undefined.
 */
export function finishedStep({ lesson, session }: AppState): LessonPlace | undefined {
  const { session: own, requested } = openStepState.getState();
  if (lesson !== undefined || own === undefined || wasReplaced(session)) return undefined;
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
  const { session } = openStepState.getState();
  const isOpen = session !== undefined && session.name === store.getState().session?.name;
  openStepState.setState({ requested, previousState: "unknown" });
  if (!isOpen && !(await openCluster(found.plan.lesson.setup, requested, page))) return false;
  // Return to the live view first. That publishes a state, which must not be taken for the step's.
  store.getState().session?.playhead?.pauseLive();
  openStepState.setState({ previousState: simulationOf(store.getState())?.state });
  const { run, step } = found.planned;
  const controls = controlsOf(store.getState().session);
  controls?.setSpeed(step.speed ?? 1);
  controls?.openRun(encodeRun(run), instantOfPlace(found.planned, requested));
  // Start paused. `useStep` decides when the step plays.
  controls?.pause();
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
  await waitUntil(store, (now) => now.session !== session || simulationOf(now)?.state !== before);
  if (from === undefined && isWanted(requested) && store.getState().session === session)
    controls?.playFor(duration(inMilliseconds(until)));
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
  if (!isWanted(requested) || session?.controls === undefined) return false;
  openStepState.setState({ session });
  await waitUntil(store, (state) => state.session !== session || state.simulation !== undefined);
  return isWanted(requested) && store.getState().session === session;
}

/** Whether `place` is still the latest request. The user may have moved on while it was opening. */
const isWanted = (place: LessonPlace): boolean => openStepState.getState().requested === place;

function failWith(errorMessage: string, { store }: PageContextValue): false {
  store.getState().showError(errorMessage);
  return false;
}

function waitUntil(
  store: PageContextValue["store"],
  condition: (state: AppState) => boolean,
): Promise<void> {
  return new Promise((resolve) => {
    if (condition(store.getState())) return resolve();
    const stop = store.subscribe((state) => {
      if (!condition(state)) return;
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
      if (isOpen) page.store.getState().markStepOpened(place);
      else page.actions.setLesson(undefined);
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
