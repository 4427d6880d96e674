/**
 * Controls the open step: plays it up to its question, plays the rest after the answer, and moves
 * to the next or previous step.
 */
import { useEffect, useEffectEvent, useState } from "react";
import { type Instant, duration, since } from "../../../../core/base/index.ts";
import { setHash } from "../../../../app/browser/index.ts";
import type { LessonPlace, AppState } from "../../../../app/store/index.ts";
import { type SimulationState, controlsOf, simulationOf } from "../../simulation-view.ts";
import { useActions, usePage, useAppStore } from "../../../../app/ui/page/index.ts";
import {
  type StepInLesson,
  type StepScreen,
  type StepState,
  type StopPlace,
  earliestStop,
  hasReached,
  instantInStep,
  instantOfPlace,
  instantOfStop,
  lastStop,
  paragraphsAt,
  stepStateOf,
  navigationOf,
} from "../lesson-plans.ts";
import { markFinished } from "../lesson-progress.ts";
import { useIsStepOpen } from "../open-step.ts";

export interface OpenStep {
  readonly state: StepState;
  /** The step's simulation is being opened. */
  readonly isOpening: boolean;
  readonly at: Instant;
  /** The state to draw. While this step is opening, it is still the previous step's state. */
  readonly simulation: SimulationState | undefined;
  /** The text in view. */
  readonly paragraphs: readonly string[];
  readonly goOn: () => void;
  readonly goBack: () => void;
  readonly replay: () => void;
  readonly isPaused: boolean;
  /** Pauses or resumes the step. Undefined unless the step is under way. */
  readonly togglePause: (() => void) | undefined;
  /** Call this when toggling the projector view, to stay at the same paragraph or question. */
  readonly keepPlace: () => void;
}

export function useStep(place: StopPlace, found: StepInLesson, screen: StepScreen): OpenStep {
  const { planned } = found;
  const { store } = usePage();
  const actions = useActions();
  const simulation = useAppStore((appState) => simulationOf(appState)?.state);
  const isOpen = useIsStepOpen(place, simulation);
  const [answered, setAnswered] = useState<LessonPlace | undefined>(undefined);
  const isAnswered = place.part === "end" || answered === place;
  const at = isOpen && simulation !== undefined ? simulation.at : instantOfPlace(planned, place);
  const last = lastStop(planned);
  const earliest = earliestStop(planned, screen);
  const [stop, playToStop] = useStop(place, earliest, last);
  const stopsAt = instantOfStop(planned, stop);
  const state =
    stop < last && hasReached(at, stopsAt) ? "reading" : stepStateOf(planned, at, isAnswered);
  const paragraphs = paragraphsAt(planned, at, stop);
  const endsAt = instantInStep(planned, "end");
  const hasQuestion = planned.step.prediction !== undefined;
  const key = `${place.id}/${planned.step.id}`;

  const playOn = useEffectEvent((end: Instant): void => {
    if (place.part === undefined && place.isSteered !== true) playTo(store.getState(), end);
  });
  useEffect(() => {
    if (isOpen) playOn(stopsAt);
  }, [isOpen, stopsAt]);
  useEffect(() => {
    if (isOpen && state === "finished") markFinished(key);
  }, [isOpen, state, key]);

  const open = (part: LessonPlace["part"]): void =>
    actions.setLesson({ ...found.place, ...(part && { part }) });

  const openStop = (next: number): void => {
    const target: StopPlace = { ...found.place, stop: next };
    if (next < last) {
      actions.setLesson(target);
    } else {
      open(hasQuestion ? "question" : "end");
    }
  };

  const answer = (): void => {
    setAnswered(place);
    // Note the answer in the address, so that it is still shown after a reload.
    setHash({ lesson: { ...found.place, part: "end" } });
    playTo(store.getState(), endsAt);
  };

  const pause = usePause(place, isOpen ? state : undefined, isAnswered ? endsAt : stopsAt);
  return {
    ...pause,
    state,
    isOpening: !isOpen,
    at,
    simulation,
    paragraphs: screen === "projector" ? paragraphs.slice(-1) : paragraphs,
    goOn() {
      if (state === "asking") {
        answer();
      } else if (state === "reading") {
        playToStop(stop + 1);
      } else if (state === "playing") {
        openStop(stop);
      } else {
        actions.setLesson(navigationOf(found).next);
      }
    },
    goBack() {
      if (hasQuestion && isAnswered) {
        open("question");
      } else if (stop > earliest) {
        openStop(stop - 1);
      } else {
        actions.setLesson(navigationOf(found).before);
      }
    },
    replay: () => open(undefined),
    keepPlace() {
      if (state === "playing" || state === "reading") {
        openStop(paragraphs.length - 1);
      } else {
        playToStop(last);
      }
    },
  };
}

function playTo(state: AppState, end: Instant): void {
  const now = simulationOf(state);
  const left = now === undefined ? 0 : since(now.state.at, end);
  if (left > 0) controlsOf(state.session)?.playFor(duration(left));
}

/** Returns the index of the stop that the step plays to, and a function that changes it. */
function useStop(place: StopPlace, earliest: number, last: number) {
  const [chosen, setChosen] = useState<{ place: StopPlace; stop: number } | undefined>(undefined);
  const first = place.stop ?? (place.part === undefined ? 0 : last);
  const current = chosen?.place === place ? chosen.stop : first;
  return [Math.max(earliest, current), (stop: number) => setChosen({ place, stop })] as const;
}

/** Lets the user pause a playing step. Going elsewhere in the lesson ends the pause. */
function usePause(place: StopPlace, state: StepState | undefined, end: Instant) {
  const { store } = usePage();
  const [pausedIn, setPausedIn] = useState<StopPlace | undefined>(undefined);
  if (state !== "playing" && state !== "answered") {
    return { isPaused: false, togglePause: undefined };
  }

  const isPaused = pausedIn === place;
  const togglePause = (): void => {
    setPausedIn(isPaused ? undefined : place);
    if (isPaused) {
      playTo(store.getState(), end);
    } else {
      controlsOf(store.getState().session)?.pause();
    }
  };

  return { isPaused, togglePause };
}
