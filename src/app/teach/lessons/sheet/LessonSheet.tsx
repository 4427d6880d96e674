/** A lesson on paper: pictures and questions, and the answers on a page of their own. */
import { LESSONS } from "../../../../core/teach/lessons/index.ts";
import { lessonSheetText } from "../../lesson-sheet.text.ts";
import { pageText } from "../../../parts/page.text.ts";
import { addStyles } from "../../../parts/lazy/lazy-styles.ts";
import { useActions } from "../../../parts/page/index.ts";
import { Button, IconButton, Logo, Select } from "../../../parts/controls/index.ts";
import { columnCount } from "../picture/log-cells.ts";
import { RichText } from "../page/RichText.tsx";
import { lessonNumber, planOf, sheetPlaceOf } from "../lesson-plans.ts";
import { stepToGoOn } from "../lesson-progress.ts";
import { SheetKey } from "./SheetKey.tsx";
import { SheetQuestion } from "./SheetQuestion.tsx";
import { sheetParts } from "./sheet-parts.ts";
import css from "./sheet.css?inline";
import { usePageFooter } from "./use-page-footer.ts";

addStyles(css);

export function LessonSheet({ lesson: id }: { lesson: string }) {
  const plan = planOf(id);
  const name = plan === undefined ? "" : `${lessonNumber(id)}. ${plan.lesson.title}`;
  usePageFooter(lessonSheetText.footer(name));
  if (plan === undefined) return null;
  const { title, summary, hasCommands = false } = plan.lesson;
  const parts = sheetParts(plan);
  const columns = columnCount(plan.steps);
  return (
    <main className="lesson-sheet">
      <SheetBar lesson={id} />
      <article className="sheet">
        <header>
          <h1>{title}</h1>
          <span className="sheet-student">{lessonSheetText.student}</span>
        </header>
        <p>{summary}.</p>
        <SheetKey parts={parts} />
        <ol>
          {parts.map((part, index) => (
            <SheetQuestion
              key={part.planned.step.id}
              part={part}
              number={index + 1}
              columns={columns}
              hasCommands={hasCommands}
            />
          ))}
        </ol>
        <section className="sheet-answers">
          <h1>{lessonSheetText.answers}</h1>
          <ol>
            {parts.map(({ planned, prediction }) => (
              <li key={planned.step.id}>
                <b>
                  <RichText text={prediction.choices[prediction.answer] ?? ""} />.
                </b>{" "}
                <RichText text={prediction.because} />
              </li>
            ))}
          </ol>
        </section>
      </article>
    </main>
  );
}

/** On the screen only. */
function SheetBar({ lesson: id }: { lesson: string }) {
  const actions = useActions();
  const leave = (): void => {
    const lesson = LESSONS.find((each) => each.id === id);
    if (lesson !== undefined) actions.setLesson({ id, step: stepToGoOn(lesson) });
  };
  return (
    <nav className="sheet-bar">
      <Logo />
      <b>{pageText.name}</b>
      <Select
        aria-label={lessonSheetText.lesson}
        value={id}
        onChoice={(next) => actions.setLesson(sheetPlaceOf(next))}
        options={LESSONS.map(({ id: value, title }) => [value, `${lessonNumber(value)}. ${title}`])}
      />
      <span className="lesson-space" />
      <Button className="button primary" onClick={() => window.print()}>
        {lessonSheetText.print}
      </Button>
      <IconButton icon="close" label={lessonSheetText.leave} onClick={leave} />
    </nav>
  );
}
