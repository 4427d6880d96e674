/** A run in a lecture: the buttons and keys that lead to the items before and after it. */
import { useEffect, useEffectEvent } from "react";
import { LECTURE_RUN, readAddress, updateAddress } from "../../../browser/index.ts";
import { Button, IconButton } from "../../../parts/controls/index.ts";
import { useActions, useView } from "../../../parts/page/index.ts";
import type { LessonPlace } from "../../../store/index.ts";
import { lessonText } from "../../lessons.text.ts";

/** Back, next and leave, at the top of the simulation's panel. */
export function LectureRun() {
  const actions = useActions();
  const { number, count, before, next } = placeInLecture(useView((view) => view.lesson));
  const leave = (): void => {
    actions.setLesson(undefined);
    updateAddress({ lecture: undefined, run: undefined });
  };
  return (
    <section className="lecture-run line" aria-label={lessonText.lecture.label}>
      <strong>{lessonText.lecture.label}</strong>
      <span className="muted">{lessonText.stepOf(number, count)}</span>
      {before !== undefined && (
        <Button className="button" onClick={() => actions.setLesson(before)}>
          {lessonText.back}
        </Button>
      )}
      {next !== undefined && (
        <Button className="button primary" onClick={() => actions.setLesson(next)}>
          {lessonText.onward.next}
        </Button>
      )}
      <IconButton icon="close" label={lessonText.lecture.leave} onClick={leave} />
    </section>
  );
}

/** `number` counts from 1. */
function placeInLecture(place: LessonPlace | undefined) {
  const { lecture } = readAddress();
  const at = lecture.findIndex(({ id, step }) => id === place?.id && step === place.step);
  return { number: at + 1, count: lecture.length, before: lecture[at - 1], next: lecture[at + 1] };
}

/** PageUp and PageDown, as clickers send them. In a run, the arrow keys move through time. */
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
