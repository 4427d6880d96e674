/** All lessons with the viewer's progress, in the whole window. */
import { useState } from "react";
import { LESSONS } from "../../../../core/teach/lessons/index.ts";
import type { LessonPlace } from "../../../store/index.ts";
import { lessonListText } from "../../lesson-list.text.ts";
import { lessonSheetText } from "../../lesson-sheet.text.ts";
import { pageText } from "../../../parts/page.text.ts";
import { Dialog } from "../../../parts/Dialog.tsx";
import { ExerciseList } from "../../exercises/index.ts";
import { addStyles } from "../../../parts/lazy/lazy-styles.ts";
import { useActions } from "../../../parts/page/index.ts";
import { Button, Logo } from "../../../parts/controls/index.ts";
import { INTRODUCTION, lessonNumber, sheetPlaceOf } from "../lesson-plans.ts";
import { placeToGoOn, stepToGoOn, useLessonProgress } from "../lesson-progress.ts";
import css from "../lessons.css?inline";
import { LectureMaker } from "./LectureMaker.tsx";
import { LessonCard } from "./LessonCard.tsx";

addStyles(css);

export function LessonList(props: { onClose: () => void; onChosen?: () => void }) {
  const actions = useActions();
  const progress = useLessonProgress((state) => state);
  const goOn = placeToGoOn(progress);
  const [isMakingLecture, setMakingLecture] = useState(false);
  const close = (): void => {
    props.onClose();
    props.onChosen?.();
  };
  const open = (place: LessonPlace): void => {
    close();
    actions.setLesson(place);
  };
  return (
    <Dialog
      title={lessonListText.title}
      className="lesson-list"
      head={
        <>
          <span className="lesson-list-brand" aria-hidden="true">
            <Logo />
            <b>{pageText.name}</b>
          </span>
          <Button
            className="button quiet lecture-button"
            onClick={() => setMakingLecture(!isMakingLecture)}
          >
            {isMakingLecture ? lessonListText.open : lessonListText.lecture.make}
          </Button>
          <Button className="button quiet" onClick={() => open(sheetPlaceOf(goOn.id))}>
            {lessonSheetText.openAll}
          </Button>
        </>
      }
      onClose={props.onClose}
    >
      {isMakingLecture ? (
        <LectureMaker />
      ) : (
        <>
          <div className="lesson-starts">
            <Button className="lesson-start" onClick={() => open(INTRODUCTION)}>
              <b>{lessonListText.newcomer}</b> <span>{lessonListText.newcomerHint}</span>
            </Button>
            <GoOn place={goOn} isFirst={progress.finished.length === 0} onOpen={open} />
          </div>
          <ol>
            {LESSONS.map((lesson) => (
              <LessonCard
                key={lesson.id}
                lesson={lesson}
                onChoose={() => open({ id: lesson.id, step: stepToGoOn(lesson) })}
              />
            ))}
          </ol>
          <ExerciseList onChosen={close} />
        </>
      )}
    </Dialog>
  );
}

/** Has the focus: Enter goes on with the lesson that the viewer has begun. */
function GoOn(props: {
  place: LessonPlace;
  isFirst: boolean;
  onOpen: (place: LessonPlace) => void;
}) {
  const { place, isFirst, onOpen } = props;
  const lesson = LESSONS.find(({ id }) => id === place.id);
  if (lesson === undefined) return null;
  const step = lesson.steps.findIndex(({ id }) => id === place.step) + 1;
  const number = lessonNumber(lesson.id);
  return (
    <Button className="lesson-start go" data-focus-first onClick={() => onOpen(place)}>
      <b>{lessonListText[isFirst ? "start" : "goOn"](number)}</b>{" "}
      <span>{lessonListText.place(lesson.title, step, lesson.steps.length)}</span>
    </Button>
  );
}
