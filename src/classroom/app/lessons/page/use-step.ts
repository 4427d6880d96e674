/**
 * Controls the open step: plays it up to its question, plays the rest after the answer, and moves
 * to the next or previous step.
 */
import { useEffect, useEffectEvent, useMemo, useState } from "react";
import { type Instant, duration, since } from "#viewer/core/base/index.ts";
import { setHash, useIsSeen, readAddress } from "#workbench/app/browser/index.ts";
import type { LessonPlace, AppState } from "#workbench/app/store/index.ts";
import { type SimulationState, controlsOf, simulationOf } from "../../simulation-view.ts";
import { useActions, usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import {
  type StepInLesson,
  type StepScreen,
  type StepState,
  type StopPlace,
  earliestStop,
  findStep,
  hasReached,
  instantInStep,
  instantOfPlace,
  instantOfStop,
  lastStop,
  paragraphsAt,
  stepStateOf,
  navigationOf,
} from "../lesson-plans.ts";
import { lessonProgress, markFinished, savePrediction } from "../lesson-progress.ts";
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
  /** The answer that is chosen in this tab. */
  readonly chosen: number | undefined;
  readonly choose: (choice: number) => void;
  /** Both return whether there was such a step. */
  readonly goOn: () => boolean;
  readonly goBack: () => boolean;
  /** The embedded lesson or lecture has nothing more to show. */
  readonly isAtEnd: boolean;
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
  const isOpen = useIsStepOpen(place);
  // Next always leads to the same object for a step, but each visit must begin unanswered.
  const visit = useMemo(() => ({ ...place }), [place]);
  const [answered, setAnswered] = useState<LessonPlace | undefined>(undefined);
  const hasJustAnswered = answered === visit;
  const isAnswered = place.part === "end" || hasJustAnswered;
  const at = isOpen && simulation !== undefined ? simulation.at : instantOfPlace(planned, place);
  const last = lastStop(planned);
  const earliest = earliestStop(planned, screen);
  const [stop, playToStop] = useStop(visit, earliest, last);
  const stopsAt = instantOfStop(planned, stop);
  const state =
    stop < last && hasReached(at, stopsAt) ? "reading" : stepStateOf(planned, at, isAnswered);
  const paragraphs = paragraphsAt(planned, at, stop);
  const endsAt = instantInStep(planned, "end");
  const hasQuestion = planned.step.prediction !== undefined;
  const key = `${place.id}/${planned.step.id}`;

  const [chosen, choose] = useChoice(visit, key);

  const playsTo = isAnswered ? endsAt : stopsAt;
  const playOn = useEffectEvent((end: Instant): void => {
    const playsByItself = place.part === undefined && place.isSteered !== true;
    if (playsByItself || hasJustAnswered) playTo(store.getState(), end);
  });
  const isSeen = useIsSeen();
  useEffect(() => {
    if (isOpen && isSeen) playOn(playsTo);
  }, [isOpen, isSeen, playsTo]);

  // A step with a question is finished by its answer, and any other by watching it to its end or
  // skipping there. Arriving at a step's end by Back or by a link finishes nothing.
  const isWatched = isOpen && state === "finished" && !hasQuestion && place.part !== "end";
  useEffect(() => {
    if (isWatched) markFinished(key);
  }, [isWatched, key]);

  const open = (part: LessonPlace["part"]): void =>
    actions.setLesson({ ...found.place, ...(part && { part }) });

  const openStop = (index: number): void => {
    const target: StopPlace = { ...found.place, stop: index };
    if (index < last) {
      actions.setLesson(target);
    } else if (hasQuestion) {
      open("question");
    } else {
      markFinished(key);
      open("end");
    }
  };

  const answer = (): void => {
    markFinished(key, chosen);
    setAnswered(visit);
    // Note the answer in the address, so that it is still shown after a reload.
    setHash({ lesson: { ...found.place, part: "end" } });
  };

  const { next, before } = navigationOf(found);
  const isOver = state === "answered" || state === "finished";
  const isAtEnd = isOver && next === undefined && readAddress().isEmbedded;

  const pause = usePause(visit, isOpen ? state : undefined, playsTo);
  return {
    ...pause,
    isAtEnd,
    state,
    isOpening: !isOpen,
    at,
    simulation,
    paragraphs: screen === "projector" ? paragraphs.slice(-1) : paragraphs,
    chosen,
    choose,
    goOn() {
      if (state === "asking") {
        answer();
      } else if (state === "reading") {
        playToStop(stop + 1);
      } else if (state === "playing") {
        openStop(stop);
      } else {
        if (!hasQuestion) markFinished(key);
        if (!isAtEnd) actions.setLesson(next);
      }
      return !isAtEnd;
    },
    goBack() {
      if (hasQuestion && isAnswered) {
        open("question");
      } else if (stop > earliest) {
        openStop(stop - 1);
      } else if (before === undefined) {
        return false;
      } else {
        actions.setLesson(withoutSolution(before));
      }
      return true;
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

/** Back leads to the end of the step before, or to its question if that is still unanswered. */
function withoutSolution(before: LessonPlace): LessonPlace {
  const isUnanswered =
    findStep(before)?.planned.step.prediction !== undefined &&
    !lessonProgress.read().finished.includes(`${before.id}/${before.step}`);
  return before.part === "end" && isUnanswered ? { ...before, part: "question" } : before;
}

/**
 * Returns the chosen answer, and a function that changes it. It begins as the stored one. A finished
 * question can be tried again, but that choice is not stored.
 */
function useChoice(place: StopPlace, key: string) {
  const stored = useMemo(
    () => ({ place, choice: lessonProgress.getState().predicted[key] }),
    [place, key],
  );
  const [own, setOwn] = useState(stored);

  const choose = (choice: number): void => {
    setOwn({ place, choice });
    savePrediction(key, choice);
  };

  return [(own.place === place ? own : stored).choice, choose] as const;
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
