/** A lesson in the list: its sign, what it is about, and how far the viewer has come. */
import type { Lesson } from "../../../../core/teach/lessons/index.ts";
import { lessonListText } from "../../lesson-list.text.ts";
import { Button } from "../../../parts/controls/index.ts";
import { lessonNumber } from "../lesson-plans.ts";
import { countFinished, countRight, useLessonProgress } from "../lesson-progress.ts";
import { LessonSign } from "./LessonSign.tsx";

export function LessonCard({ lesson, onChoose }: { lesson: Lesson; onChoose: () => void }) {
  const { id, title, summary, steps } = lesson;
  const progress = useLessonProgress((state) => state);
  const done = countFinished(progress, id);
  const state = done === 0 ? "" : done === steps.length ? "done" : "begun";
  return (
    <li>
      <Button className={`lesson-card ${state}`} onClick={onChoose}>
        <LessonSign lesson={id} />
        <span className="lesson-what">
          <b>{`${lessonNumber(id)}. ${title}`}</b> <span>{summary}</span>
        </span>{" "}
        <span className="lesson-far">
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
    </li>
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
