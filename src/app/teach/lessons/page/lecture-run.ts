/** A run's place in its lecture, and the keys that lead from it to what is beside it. */
import { useEffect, useEffectEvent } from "react";
import { LECTURE_RUN, readAddress } from "../../../browser/index.ts";
import type { LessonPlace } from "../../../store/index.ts";
import { useActions } from "../../../parts/page/index.ts";

export interface PlaceInLecture {
  /** From 1 on. */
  readonly number: number;
  readonly count: number;
  readonly before: LessonPlace | undefined;
  readonly next: LessonPlace | undefined;
}

export function placeInLecture(place: LessonPlace | undefined): PlaceInLecture {
  const { lecture } = readAddress();
  const at = lecture.findIndex(({ id, step }) => id === place?.id && step === place.step);
  return { number: at + 1, count: lecture.length, before: lecture[at - 1], next: lecture[at + 1] };
}

/** Those of clickers; the arrows are those of time here. */
export function useLectureRunKeys(place: LessonPlace | undefined): void {
  const actions = useActions();
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (place?.id !== LECTURE_RUN) return;
    const { before, next } = placeInLecture(place);
    const target = { PageDown: next, PageUp: before }[event.key];
    if (target === undefined || document.querySelector("dialog[open]") !== null) return;
    event.preventDefault();
    event.stopPropagation();
    actions.setLesson(target);
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    document.addEventListener("keydown", listener, { capture: true });
    return () => document.removeEventListener("keydown", listener, { capture: true });
  }, []);
}
