/** Chooses steps of lessons, and runs, for a lecture: a link that leads from one to the next. */
import { useState } from "react";
import { LESSONS } from "../../../../core/teach/lessons/index.ts";
import { type LectureItem, addressOfLecture } from "../../../browser/index.ts";
import { lessonListText } from "../../lesson-list.text.ts";
import { CopyButton } from "../../../parts/copy/CopyButton.tsx";
import { lessonNumber } from "../lesson-plans.ts";
import { LectureRuns } from "./LectureRuns.tsx";

const { lecture: text } = lessonListText;

export function LectureMaker() {
  /** In the order in which they were chosen. */
  const [chosen, setChosen] = useState<readonly LectureItem[]>([]);
  const toggle = (item: LectureItem): void =>
    setChosen(chosen.includes(item) ? chosen.filter((other) => other !== item) : [...chosen, item]);
  const address = addressOfLecture(window.location.href, chosen);
  return (
    <section className="lecture-maker" aria-label={text.make}>
      <p>{text.hint}</p>
      <div className="lecture-lessons">
        <LectureRuns placeOf={(run) => chosen.indexOf(run) + 1} onToggle={toggle} />
        {LESSONS.map(({ id, title, steps }) => (
          <fieldset key={id}>
            <legend>{`${lessonNumber(id)}. ${title}`}</legend>
            {steps.map((step) => {
              const key = `${id}/${step.id}`;
              const at = chosen.indexOf(key) + 1;
              return (
                <label key={key}>
                  <input type="checkbox" checked={at > 0} onChange={() => toggle(key)} />
                  <span className="lecture-place">{at > 0 && at}</span>
                  {step.title}
                </label>
              );
            })}
          </fieldset>
        ))}
      </div>
      <footer>
        <span role="status">{text.chosen(chosen.length)}</span>
        {chosen.length > 0 && (
          <>
            <CopyButton label={text.copy} text={() => address} />
            <a className="button primary" href={address}>
              {text.start}
            </a>
          </>
        )}
      </footer>
    </section>
  );
}
