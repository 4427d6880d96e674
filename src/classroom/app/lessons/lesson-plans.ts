/**
 * Finds the steps of lessons, their order, and their stops. A stop is a paragraph or question at
 * which a step can wait for the reader. Each lesson's plan is computed on first use.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  LESSONS,
  type LessonPlan,
  type PlannedStep,
  planLesson,
} from "#classroom/core/lessons/index.ts";
import { decodeRun, inMilliseconds } from "#classroom/core/simulation/index.ts";
import { LECTURE_RUN, readAddress } from "#workbench/app/browser/index.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";
import { lessonText } from "./lessons.text.ts";

/** The introduction, which comes before the first lesson and explains what Raft is for. */
export const INTRODUCTION: LessonPlace = { id: "introduction", step: "" };

/** The step id that stands for a lesson's printable worksheet. */
const SHEET = "sheet";

export function sheetPlaceOf(id: string): LessonPlace {
  return { id, step: SHEET };
}

/** True for the introduction and for worksheets, which open no simulation. */
export function needsNoSimulation({ id, step }: LessonPlace): boolean {
  return id === INTRODUCTION.id || (step === SHEET && planOf(id) !== undefined);
}

const plans = new Map<string, LessonPlan>();

/** Returns a lesson's plan, or undefined if the id is unknown, as it may be in a link. */
export function planOf(id: string): LessonPlan | undefined {
  const lesson = LESSONS.find((each) => each.id === id);
  if (lesson !== undefined && !plans.has(id)) plans.set(id, planLesson(lesson));
  return plans.get(id);
}

export interface StepInLesson {
  readonly place: LessonPlace;
  readonly plan: LessonPlan;
  /** The position of the step in its lesson, counted from 0. */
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

/**
 * Finds a place in a lecture, with its neighbours. `number` counts from 1, and is 0 if the lecture
 * lacks the place. `before` points to the end of the previous item.
 */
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

/**
 * Where Back and Next lead from a step: through the lecture if the step is part of one, and
 * otherwise through all lessons. An embedded page stays within its lesson or lecture.
 */
export function navigationOf({ place }: StepInLesson, address: LessonAddress = readAddress()) {
  const { lecture, isEmbedded } = address;
  const isLed = placeInLecture(place, lecture).number > 0;
  /** The steps that the bar lists: all of the lecture's, or else all of this lesson's. */
  const steps = isLed ? lecture : STEPS.filter(({ id }) => id === place.id);
  const { number } = placeInLecture(place, steps);
  const { next, before } = placeInLecture(place, isLed || isEmbedded ? steps : STEPS);
  const start = isLed ? place : INTRODUCTION;
  return { steps, number, next, before: before ?? (isEmbedded ? undefined : start) };
}

interface LessonAddress {
  readonly lecture: Places;
  readonly isEmbedded: boolean;
}

export function titleOf({ id, step }: LessonPlace): string {
  if (id === LECTURE_RUN) {
    return titleOfRun(readAddress().lectureRuns[Number(step) - 1]) ?? lessonText.lecture.run(step);
  }
  if (id === INTRODUCTION.id) return lessonText.introduction.title;
  const lesson = LESSONS.find((each) => each.id === id);
  return lesson?.steps.find((each) => each.id === step)?.title ?? step;
}

/**
 * The title of a teacher's own lesson, or else its first caption. Undefined if the run has neither.
 */
export function titleOfRun(runText = ""): string | undefined {
  const run = decodeRun(runText);
  if (!run.ok) return undefined;
  const first = run.value.captions?.[0];
  return run.value.cover?.title || first?.text || first?.question?.question;
}

/** The position of a lesson in the catalogue, counted from 1. */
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

/**
 * The part of the paper's figure that a step shows, such as "(c)" for the title "(c) S1 is back".
 */
export function figurePartOf({ step }: PlannedStep): string | undefined {
  return /^\(\w\)/.exec(step.title)?.[0];
}

/** How far a step has got. In the state "reading" it waits at a paragraph for the user to go on. */
export type StepState = "playing" | "reading" | "asking" | "answered" | "finished";

/** The tolerance for comparing instants, which can differ by fractions of a millisecond. */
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
  /** The index of the stop at which to open the step. It is not stored in the address. */
  readonly stop?: number;
}

/** The index of a step's last stop: its question, or its last paragraph if it has no question. */
export function lastStop({ step, paragraphs }: PlannedStep): number {
  return paragraphs.length - (step.prediction === undefined ? 1 : 0);
}

/**
 * How much of a step fits on the screen: one paragraph on a projector, either the text or the
 * question on a short phone (`low`), and everything elsewhere.
 */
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

/** The paragraphs that have appeared by the time `at`, up to and including the one at `stop`. */
export function paragraphsAt(planned: PlannedStep, at: Instant, stop: number): readonly string[] {
  return planned.paragraphs
    .slice(0, stop + 1)
    .filter((paragraph) => hasReached(at, instant(inMilliseconds(paragraph.at))))
    .map(({ text }) => text);
}
