/** The finished steps and the user's predictions, in the browser's storage. */
import { create } from "zustand";
import { readStoredJson, writeStored } from "../../../app/browser/index.ts";
import { isObject } from "../../../core/base/index.ts";
import { LESSONS, type Lesson, type LessonStep } from "../../core/lessons/index.ts";
import type { LessonPlace } from "../../../app/store/index.ts";

/** What the user has done in the lessons. Both fields identify a step as "lesson/step". */
interface LessonProgress {
  /** The finished steps, in the order in which they were finished. */
  readonly finished: readonly string[];
  readonly predicted: Readonly<Record<string, number>>;
}

const STEPS = new Map<string, LessonStep>(
  LESSONS.flatMap(({ id, steps }) => steps.map((step) => [`${id}/${step.id}`, step] as const)),
);

export const useLessonProgress = create<LessonProgress>()(() =>
  parseProgress(readStoredJson("lessons")),
);

useLessonProgress.subscribe((state) =>
  writeStored("lessons", JSON.stringify(storedProgress(state))),
);

export function markFinished(key: string): void {
  const { finished } = useLessonProgress.getState();
  if (!finished.includes(key)) useLessonProgress.setState({ finished: [...finished, key] });
}

export function savePrediction(key: string, choice: number): void {
  useLessonProgress.setState(({ predicted }) => ({ predicted: { ...predicted, [key]: choice } }));
}

export function countFinished({ finished }: LessonProgress, lesson: string): number {
  return finished.filter((key) => key.startsWith(`${lesson}/`)).length;
}

/** Counts the questions of a lesson that the user answered correctly. */
export function countRight({ predicted }: LessonProgress, { id, steps }: Lesson): number {
  return steps.filter(
    ({ id: step, prediction }) =>
      prediction !== undefined && predicted[`${id}/${step}`] === prediction.answer,
  ).length;
}

/** The first unfinished step of a lesson, or its first step if all are finished. */
export function stepToGoOn(id: string, { finished } = useLessonProgress.getState()): LessonPlace {
  const steps = LESSONS.find((lesson) => lesson.id === id)?.steps ?? [];
  const next = steps.find((step) => !finished.includes(`${id}/${step.id}`));
  return { id, step: (next ?? steps[0])?.id ?? "" };
}

/**
 * The step to continue with: in the lesson that the user worked on last, or else in the next
 * unfinished lesson.
 */
export function placeToGoOn(progress: LessonProgress): LessonPlace {
  const isUnfinished = ({ id, steps }: Lesson): boolean =>
    countFinished(progress, id) < steps.length;
  const last = progress.finished.at(-1)?.split("/")[0];
  const at = LESSONS.findIndex(({ id }) => id === last);
  const lesson = [...LESSONS.slice(Math.max(0, at)), ...LESSONS].find(isUnfinished) ?? LESSONS[0];
  return stepToGoOn(lesson?.id ?? "", progress);
}

/** Choices are stored by their text, so that a lesson may change their order. */
export function storedProgress({ finished, predicted }: LessonProgress): unknown {
  const texts = Object.entries(predicted).map(
    ([key, choice]) => [key, choicesOf(key)[choice]] as const,
  );
  return { finished, predicted: Object.fromEntries(texts) };
}

/** Drops unknown steps and choices: anybody can write into the storage. */
export function parseProgress(json: unknown): LessonProgress {
  const { finished, predicted } = isObject(json) ? json : {};
  const keys: readonly unknown[] = Array.isArray(finished) ? finished : [];

  return {
    finished: [...new Set(keys)].filter(
      (key): key is string => typeof key === "string" && STEPS.has(key),
    ),
    predicted: Object.fromEntries(
      Object.entries(isObject(predicted) ? predicted : {})
        .map(([key, text]) => [key, choicesOf(key).findIndex(isStoredAs(text))] as const)
        .filter(([, choice]) => choice !== -1),
    ),
  };
}

/** Earlier releases stored "3" for the choice "3 votes". */
function isStoredAs(text: unknown): (choice: string) => boolean {
  return (choice) => text === choice || text === (/^\d+/.exec(choice)?.[0] ?? choice);
}

function choicesOf(key: string): readonly string[] {
  return STEPS.get(key)?.prediction?.choices ?? [];
}
