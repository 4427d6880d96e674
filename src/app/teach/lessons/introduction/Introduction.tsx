/** Explains the purpose of Raft in one minute: for newcomers, before the first lesson. */
import { useState } from "react";
import { LESSONS } from "../../../../core/teach/lessons/index.ts";
import { lessonText } from "../../lessons.text.ts";
import { useActions } from "../../../parts/page/index.ts";
import { Button } from "../../../parts/controls/index.ts";
import { firstPlaceOf } from "../lesson-plans.ts";
import { LessonBar } from "../page/LessonBar.tsx";
import { RichText } from "../page/RichText.tsx";
import { useLessonKeys } from "../page/use-lesson-keys.ts";
import type { ProjectorView } from "../page/use-projector.ts";
import { CopiesPicture, FailurePicture, LeaderPicture, TermPicture } from "./pictures.tsx";

const text = lessonText.introduction;
const PICTURES = [FailurePicture, CopiesPicture, LeaderPicture, TermPicture];

export function Introduction({ projector }: { projector: ProjectorView }) {
  const actions = useActions();
  /** A projector shows one part at a time, and then the summary. */
  const [stop, setStop] = useState(0);
  const hasMore = projector.isOn && stop < text.parts.length;
  const goOn = (): void =>
    hasMore ? setStop(stop + 1) : actions.setLesson(firstPlaceOf(LESSONS[0]?.id ?? ""));
  useLessonKeys({
    goOn,
    goBack: projector.isOn ? () => setStop(Math.max(0, stop - 1)) : undefined,
    replay: undefined,
    swap: undefined,
    choose: undefined,
    toggleProjector: projector.toggle,
    leaveProjector: projector.isOn ? projector.toggle : undefined,
    blank: projector.isOn ? projector.blank : undefined,
  });
  return (
    <section className={`lesson introduction ${projector.className}`} aria-label={lessonText.label}>
      <LessonBar found={undefined} onProject={projector.toggle} />
      <div className="introduction-body">
        <h2>{text.title}</h2>
        <ol>
          {text.parts.map(({ title, text: words, picture }, index) => {
            if (projector.isOn && index !== stop) return null;
            const Picture = PICTURES[index];
            return (
              <li key={title}>
                <svg viewBox="0 0 258 248" role="img" aria-label={picture}>
                  {Picture !== undefined && <Picture />}
                </svg>
                <h3>
                  <span>{index + 1}</span>
                  {title}
                </h3>
                <p>
                  <RichText text={words} />
                </p>
              </li>
            );
          })}
        </ol>
        <footer>
          {!hasMore && (
            <p>
              <RichText text={text.summary} />
            </p>
          )}
          <Button className="button primary lesson-onward" onClick={goOn}>
            {hasMore ? lessonText.onward.next : text.start} <kbd aria-hidden="true">→</kbd>
          </Button>
        </footer>
      </div>
    </section>
  );
}
