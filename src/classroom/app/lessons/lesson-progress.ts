/** The finished steps and the user's predictions, in the browser's storage. */
import { useStore } from "zustand";
import { createStoredValue } from "#workbench/app/browser/index.ts";
import { isObject } from "#viewer/core/base/index.ts";
import { LESSONS, type Lesson, type LessonStep } from "#classroom/core/lessons/index.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";

/** What the user has done in the lessons. Both fields identify a step as "lesson/step". */
interface LessonProgress {
  /** The finished steps, in the order in which they were finished. */
  readonly finished: readonly string[];
  /** The chosen answers. That of a finished step is final, because its solution has been shown. */
  readonly predicted: Readonly<Record<string, number>>;
}

const STEPS = new Map<string, LessonStep>(
  LESSONS.flatMap(({ id, steps }) => steps.map((step) => [`${id}/${step.id}`, step] as const)),
);

export const lessonProgress = createStoredValue("lessons", {
  parse: parseProgress,
  toJson: storedProgress,
});

export function useLessonProgress(): LessonProgress {
  return useStore(lessonProgress);
}

/** Finishes a step, with the answer that counts. A step that is finished already stays as it is. */
export function markFinished(key: string, choice?: number): void {
  lessonProgress.update((progress) => {
    if (progress.finished.includes(key)) return progress;
    const { [key]: _, ...others } = progress.predicted;
    const predicted = choice === undefined ? others : { ...others, [key]: choice };
    return { finished: [...progress.finished, key], predicted };
  });
}

/** Saves a choice that has not been checked yet. */
export function savePrediction(key: string, choice: number): void {
  lessonProgress.update((progress) =>
    progress.finished.includes(key)
      ? progress
      : { ...progress, predicted: { ...progress.predicted, [key]: choice } },
  );
}

/** Deletes the progress in one lesson. Returns a function that brings it back. */
export function clearLesson(id: string): () => void {
  const isOwn = (key: string): boolean => key.startsWith(`${id}/`);
  const replaceWith = (own: LessonProgress): void =>
    lessonProgress.update(({ finished, predicted }) => ({
      finished: [...finished.filter((key) => !isOwn(key)), ...own.finished.filter(isOwn)],
      predicted: Object.fromEntries([
        ...Object.entries(predicted).filter(([key]) => !isOwn(key)),
        ...Object.entries(own.predicted).filter(([key]) => isOwn(key)),
      ]),
    }));

  const before = lessonProgress.read();
  replaceWith({ finished: [], predicted: {} });
  return () => replaceWith(before);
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
export function stepToGoOn(id: string, { finished } = lessonProgress.read()): LessonPlace {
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
