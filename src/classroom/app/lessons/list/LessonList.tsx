/** A full-window dialog that lists all lessons and the user's progress in them. */
import { useState } from "react";
import { LESSONS, type Lesson } from "#classroom/core/lessons/index.ts";
import { Dialog } from "#workbench/app/ui/Dialog.tsx";
import { Button, ChoiceButton, Logo } from "#workbench/app/ui/controls/index.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { SampleButtons } from "#workbench/app/slow-motion/index.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";
import { ExerciseList } from "../../exercises/index.ts";
import { lessonListText, lessonSheetText, lessonText } from "../lessons.text.ts";
import { INTRODUCTION, lessonNumber, sheetPlaceOf } from "../lesson-plans.ts";
import {
  clearLesson,
  countFinished,
  countRight,
  lessonProgress,
  placeToGoOn,
  stepToGoOn,
  useLessonProgress,
} from "../lesson-progress.ts";
import { FileLesson } from "./FileLesson.tsx";
import { LectureMaker } from "./LectureMaker.tsx";
import { LessonSign } from "./LessonSign.tsx";
import { setPictureColors } from "../../picture/index.ts";
import "../lessons.css";

setPictureColors();

export function LessonList() {
  const actions = useActions();
  const progress = useLessonProgress();
  const goOn = placeToGoOn(progress);
  const [isMakingLecture, setMakingLecture] = useState(false);
  const isNewcomer = progress.finished.length === 0;
  const close = (): void => actions.setListingLessons(false);

  const openPlayground = (): void => {
    close();
    void actions.openPlayground();
  };

  const open = (place: LessonPlace | undefined): void => {
    close();
    actions.setLesson(place);
  };

  return (
    <Dialog
      title={lessonListText.title}
      className="lesson-list"
      head={
        <>
          <span className="lesson-brand line" aria-hidden="true">
            <Logo />
            <b translate="no">{pageText.name}</b>
          </span>
          <Button
            className="button quiet lecture-button"
            onClick={() => setMakingLecture(!isMakingLecture)}
          >
            {isMakingLecture ? lessonText.back : lessonListText.lecture.make}
          </Button>
          <Button className="button quiet" onClick={() => open(sheetPlaceOf(goOn.id))}>
            {lessonSheetText.openAll}
          </Button>
        </>
      }
      onClose={close}
    >
      {isMakingLecture ? (
        <LectureMaker />
      ) : (
        <>
          {!lessonProgress.isSaved() && (
            <p className="problem" role="alert">
              {lessonListText.notSaved}
            </p>
          )}
          <FileLesson onChosen={close} />
          <div className="lesson-starts">
            <Start place={isNewcomer ? INTRODUCTION : goOn} onOpen={open} />
            <ChoiceButton icon="wave" choice={lessonListText.playground} onClick={openPlayground} />
            <SampleButtons onOpen={() => open(undefined)} />
          </div>
          <ol>
            {LESSONS.map((lesson) => (
              <LessonCard
                key={lesson.id}
                lesson={lesson}
                onChoose={() => open(stepToGoOn(lesson.id))}
              />
            ))}
          </ol>
          {!isNewcomer && (
            <p>
              <Button className="button quiet" onClick={() => open(INTRODUCTION)}>
                {lessonListText.introduction}
              </Button>
            </p>
          )}
          <ExerciseList onChosen={close} />
        </>
      )}
    </Dialog>
  );
}

/**
 * The main button, which starts or continues the lessons. It gets the focus, so Enter presses it.
 */
function Start({ place, onOpen }: { place: LessonPlace; onOpen: (place: LessonPlace) => void }) {
  const isFirst = place === INTRODUCTION;
  const { title = "", steps = [] } = LESSONS.find(({ id }) => id === place.id) ?? {};
  const step = steps.findIndex(({ id }) => id === place.step) + 1;

  return (
    <Button className="lesson-box lesson-start go" data-focus-first onClick={() => onOpen(place)}>
      <b>{isFirst ? lessonListText.newcomer : lessonListText.goOn(lessonNumber(place.id))}</b>{" "}
      <span>
        {isFirst ? lessonListText.newcomerHint : lessonListText.place(title, step, steps.length)}
      </span>
    </Button>
  );
}

/** A lesson's card in the list, with its picture, its summary and the user's progress. */
function LessonCard({ lesson, onChoose }: { lesson: Lesson; onChoose: () => void }) {
  const { id, title, summary, steps } = lesson;
  const progress = useLessonProgress();
  const done = countFinished(progress, id);
  const state = done === 0 ? "" : done === steps.length ? "done" : "begun";

  return (
    <li>
      <Button className={`lesson-box lesson-card ${state}`} onClick={onChoose}>
        <LessonSign lesson={id} />
        <span className="lesson-what">
          <b>{`${lessonNumber(id)}. ${title}`}</b> <span>{summary}</span>
        </span>{" "}
        <span className="lesson-far line">
          <span>{progressText(lesson, done, countRight(progress, lesson))}</span>
          <span className="pips" aria-hidden="true">
            {steps.map((step) => (
              <i
                key={step.id}
                className={progress.finished.includes(`${id}/${step.id}`) ? "done" : ""}
              />
            ))}
          </span>
        </span>
      </Button>
      <AfreshButton lesson={lesson} onCleared={onChoose} />
    </li>
  );
}

/** For each lesson that was started afresh during this visit, the function that undoes that. */
const restorers = new Map<string, () => void>();

/** Starts a lesson afresh. Until a question of it is answered again, it offers the old progress. */
function AfreshButton({ lesson, onCleared }: { lesson: Lesson; onCleared: () => void }) {
  const { id, title, steps } = lesson;
  const progress = useLessonProgress();
  const hasAnswer = steps.some(
    (step) => step.prediction !== undefined && progress.finished.includes(`${id}/${step.id}`),
  );
  const restore = hasAnswer ? undefined : restorers.get(id);
  if (restore === undefined && countFinished(progress, id) === 0) return null;

  const press = (): void => {
    if (restore === undefined) {
      restorers.set(id, clearLesson(id));
      onCleared();
    } else {
      restorers.delete(id);
      restore();
    }
  };

  const label = restore === undefined ? lessonListText.afresh : lessonListText.restore;
  return (
    <Button
      className="button small quiet lesson-afresh"
      aria-label={`${label}: ${title}`}

      onClick={press}
    >
      {label}
    </Button>
  );
}

function progressText({ minutes, steps }: Lesson, done: number, right: number) {
  if (done === 0) return lessonListText.length(minutes, steps.length);
  if (done < steps.length) return <b>{lessonListText.progress(done, steps.length)}</b>;
  const questions = steps.filter(({ prediction }) => prediction !== undefined).length;
  return (
    <>
      <b>{lessonListText.finished}</b> {lessonListText.right(right, questions)}
    </>
  );
}
