/** Plays the open step up to its question and on after the answer, and leads to the next one. */
import { useEffect, useEffectEvent, useState } from "react";
import { type Instant, duration, since } from "../../../../core/base/index.ts";
import { readAddress, setHash } from "../../../browser/index.ts";
import type { LessonPlace } from "../../../store/index.ts";
import { type SimulationState, controlsOf, simulationOf } from "../../simulation-view.ts";
import { useActions, usePage, useView } from "../../../parts/page/index.ts";
import { type StepInLesson, instantOf, placeAfter, placeBefore } from "../lesson-plans.ts";
import { markFinished } from "../lesson-progress.ts";
import { useIsStepOpen } from "../open-step.ts";
import {
  type StepState,
  type StopPlace,
  hasReached,
  instantOfPlace,
  instantOfStop,
  lastStop,
  paragraphsAt,
  stepStateOf,
} from "../step-stops.ts";

export interface OpenStep {
  readonly state: StepState;
  /** The step's simulation is being opened. */
  readonly isOpening: boolean;
  readonly at: Instant;
  /** What the picture shows: the step before while this one is opened. */
  readonly simulation: SimulationState | undefined;
  /** The text in view. */
  readonly paragraphs: readonly string[];
  readonly goOn: () => void;
  readonly goBack: () => void;
  readonly replay: () => void;
  /** Stays at the paragraph or question in view while the projector view goes on or off. */
  readonly keepPlace: () => void;
}

export function useStep(place: StopPlace, found: StepInLesson, isProjected: boolean): OpenStep {
  const { planned } = found;
  const { view } = usePage();
  const actions = useActions();
  const simulation = useView((view) => simulationOf(view)?.state);
  const isOpen = useIsStepOpen(place, simulation);
  const [answered, setAnswered] = useState<LessonPlace | undefined>(undefined);
  const isAnswered = place.part === "end" || answered === place;
  const at = isOpen && simulation !== undefined ? simulation.at : instantOfPlace(planned, place);
  const last = lastStop(planned);
  const [stop, playToStop] = useStop(place, last, isProjected);
  const stopsAt = instantOfStop(planned, stop);
  const state =
    stop < last && hasReached(at, stopsAt) ? "reading" : stepStateOf(planned, at, isAnswered);
  const paragraphs = paragraphsAt(planned, at, stop);
  const hasQuestion = planned.step.prediction !== undefined;
  const key = `${place.id}/${planned.step.id}`;

  const playTo = (end: Instant): void => {
    const now = simulationOf(view.getState());
    const left = now === undefined ? 0 : since(now.state.at, end);
    if (left > 0) controlsOf(view.getState().session)?.playFor(duration(left));
  };
  const playOn = useEffectEvent((end: Instant): void => {
    if (place.part === undefined) playTo(end);
  });
  useEffect(() => {
    if (isOpen) playOn(stopsAt);
  }, [isOpen, stopsAt]);
  useEffect(() => {
    if (isOpen && state === "finished") markFinished(key);
  }, [isOpen, state, key]);

  const open = (part: LessonPlace["part"]): void =>
    actions.setLesson({ id: place.id, step: planned.step.id, ...(part && { part }) });
  const openStop = (next: number): void => {
    const target: StopPlace = { id: place.id, step: planned.step.id, stop: next };
    if (next < last) actions.setLesson(target);
    else open(hasQuestion ? "question" : "end");
  };
  const answer = (): void => {
    setAnswered(place);
    // A reload shows the answer again.
    setHash({ lesson: { id: place.id, step: planned.step.id, part: "end" } });
    playTo(instantOf(planned, "end"));
  };
  return {
    state,
    isOpening: !isOpen,
    at,
    simulation,
    paragraphs: isProjected ? paragraphs.slice(-1) : paragraphs,
    goOn() {
      if (state === "asking") answer();
      else if (state === "reading") playToStop(stop + 1);
      else if (state === "playing") openStop(stop);
      else actions.setLesson(placeAfter(found, readAddress().lecture));
    },
    goBack() {
      if (hasQuestion && isAnswered) open("question");
      else if (isProjected && stop > 0) openStop(stop - 1);
      else actions.setLesson(placeBefore(found, readAddress().lecture));
    },
    replay: () => open(undefined),
    keepPlace() {
      if (state === "playing" || state === "reading") openStop(paragraphs.length - 1);
      else playToStop(last);
    },
  };
}

/** The stop that the step plays to. Only the projector view has stops before the last one. */
function useStop(place: StopPlace, last: number, isProjected: boolean) {
  const [chosen, setChosen] = useState<{ place: StopPlace; stop: number } | undefined>(undefined);
  const first = place.stop ?? (place.part === undefined ? 0 : last);
  const current = chosen?.place === place ? chosen.stop : first;
  return [isProjected ? current : last, (stop: number) => setChosen({ place, stop })] as const;
}
