/** Plans of the lessons, each computed on first use: the order of their steps, and their stops. */
import { type Instant, instant } from "../../../core/base/index.ts";
import {
  LESSONS,
  type LessonPlan,
  type PlannedStep,
  planLesson,
} from "../../core/lessons/index.ts";
import { decodeRun, inMilliseconds } from "../../core/simulation/index.ts";
import { LECTURE_RUN, readAddress } from "../../../app/browser/index.ts";
import type { LessonPlace } from "../../../app/store/index.ts";
import { lessonText } from "./lessons.text.ts";

/** What Raft is for, before the first lesson. */
export const INTRODUCTION: LessonPlace = { id: "introduction", step: "" };

/** In the place of a step: the lesson's sheet to print. */
const SHEET = "sheet";

export function sheetPlaceOf(id: string): LessonPlace {
  return { id, step: SHEET };
}

/** Whether there is no simulation to open. */
export function needsNoSimulation({ id, step }: LessonPlace): boolean {
  return id === INTRODUCTION.id || (step === SHEET && planOf(id) !== undefined);
}

const plans = new Map<string, LessonPlan>();

/** Undefined for an unknown lesson: the id may come from a link. */
export function planOf(id: string): LessonPlan | undefined {
  const lesson = LESSONS.find((each) => each.id === id);
  if (lesson !== undefined && !plans.has(id)) plans.set(id, planLesson(lesson));
  return plans.get(id);
}

export interface StepInLesson {
  readonly place: LessonPlace;
  readonly plan: LessonPlan;
  /** From 0. */
  readonly index: number;
  readonly planned: PlannedStep;
}

export function findStep({ id, step }: LessonPlace): StepInLesson | undefined {
  const plan = planOf(id);
  if (plan === undefined) return undefined;
  const index = step === "" ? 0 : plan.steps.findIndex((planned) => planned.step.id === step);
  const planned = plan.steps[index];
  return planned && { place: { id, step: planned.step.id }, plan, index, planned };
}

export function missingStepText({ id, step }: LessonPlace): string {
  const idsOf = (all: readonly { readonly id: string }[]) => all.map((one) => one.id).join(", ");
  const lesson = LESSONS.find((each) => each.id === id);
  if (lesson === undefined) return lessonText.noLesson(id, idsOf(LESSONS));
  return lessonText.noStep(step, id, idsOf(lesson.steps));
}

type Places = readonly LessonPlace[];

/** The steps of all lessons, in teaching order. */
export const STEPS: Places = LESSONS.flatMap(({ id, steps }) =>
  steps.map((step) => ({ id, step: step.id })),
);

/** `number` counts from 1, and is 0 outside the lecture. `before` is the end of the one before. */
export function placeInLecture(
  place: LessonPlace | undefined,
  lecture: Places = readAddress().lecture,
) {
  const at = lecture.findIndex(({ id, step }) => id === place?.id && step === place.step);
  const earlier = lecture[at - 1];
  const before: LessonPlace | undefined = earlier && { ...earlier, part: "end" };
  const next = at === -1 ? undefined : lecture[at + 1];
  return { number: at + 1, count: lecture.length, before, next };
}

/** A step leads through the lecture if it is part of that, otherwise through the lessons. */
export function navigationOf({ place }: StepInLesson, lecture: Places = readAddress().lecture) {
  const isLed = placeInLecture(place, lecture).number > 0;
  const { next, before } = placeInLecture(place, isLed ? lecture : STEPS);
  /** Those of the lecture, or else of this lesson. */
  const steps = isLed ? lecture : STEPS.filter(({ id }) => id === place.id);
  const { number } = placeInLecture(place, steps);
  return { steps, number, next, before: before ?? (isLed ? place : INTRODUCTION) };
}

export function titleOf({ id, step }: LessonPlace): string {
  if (id === LECTURE_RUN) {
    return titleOfRun(readAddress().lectureRuns[Number(step) - 1]) ?? lessonText.lecture.run(step);
  }
  if (id === INTRODUCTION.id) return lessonText.introduction.title;
  const lesson = LESSONS.find((each) => each.id === id);
  return lesson?.steps.find((each) => each.id === step)?.title ?? step;
}

/** The title of a teacher's own lesson, or else its first words. Undefined for a plain run. */
export function titleOfRun(runText = ""): string | undefined {
  const run = decodeRun(runText);
  if (!run.ok) return undefined;
  const first = run.value.captions?.[0];
  return run.value.cover?.title || first?.text || first?.question?.question;
}

/** 4 for the fourth lesson. */
export function lessonNumber(id: string): number {
  return LESSONS.findIndex((lesson) => lesson.id === id) + 1;
}

/** When a step begins, asks its question, or ends. */
export function instantInStep(
  { startsAt, pausesAt, endsAt }: PlannedStep,
  part: LessonPlace["part"],
): Instant {
  const at = part === undefined ? startsAt : part === "question" ? pausesAt : endsAt;
  return instant(inMilliseconds(at));
}

/** "(c)" of "(c) S1 is back". */
export function figurePartOf({ step }: PlannedStep): string | undefined {
  return /^\(\w\)/.exec(step.title)?.[0];
}

/** "reading": it waits at a paragraph. */
export type StepState = "playing" | "reading" | "asking" | "answered" | "finished";

/** Instants have fractions of a millisecond. */
const CLOSE_MS = 0.5;

export function hasReached(at: Instant, goal: Instant): boolean {
  return at >= goal - CLOSE_MS;
}

export function stepStateOf(planned: PlannedStep, at: Instant, isAnswered: boolean): StepState {
  const hasQuestion = planned.step.prediction !== undefined;
  if (hasQuestion && !isAnswered) {
    return hasReached(at, instantInStep(planned, "question")) ? "asking" : "playing";
  }
  if (hasReached(at, instantInStep(planned, "end"))) return "finished";
  return hasQuestion ? "answered" : "playing";
}

export interface StopPlace extends LessonPlace {
  /** Opens the step at this stop, from 0. It is not part of the address. */
  readonly stop?: number;
}

/** The question; without one, the last paragraph, which stays until the step ends. */
export function lastStop({ step, paragraphs }: PlannedStep): number {
  return paragraphs.length - (step.prediction === undefined ? 1 : 0);
}

/** A projector has room for one paragraph, and a low phone for the text or the question. */
export type StepScreen = "projector" | "low" | "roomy";

export function earliestStop(planned: PlannedStep, screen: StepScreen): number {
  return { projector: 0, low: planned.paragraphs.length - 1, roomy: lastStop(planned) }[screen];
}

export function instantOfStop(planned: PlannedStep, stop: number): Instant {
  const paragraph = stop < lastStop(planned) ? planned.paragraphs[stop] : undefined;
  return instant(inMilliseconds(paragraph?.at ?? planned.pausesAt));
}

export function instantOfPlace(planned: PlannedStep, { part, stop }: StopPlace): Instant {
  return stop === undefined ? instantInStep(planned, part) : instantOfStop(planned, stop);
}

/** The paragraphs that have appeared on the way to a stop. */
export function paragraphsAt(planned: PlannedStep, at: Instant, stop: number): readonly string[] {
  return planned.paragraphs
    .slice(0, stop + 1)
    .filter((paragraph) => hasReached(at, instant(inMilliseconds(paragraph.at))))
    .map(({ text }) => text);
}
