/** A lesson on paper: pictures and questions, and the answers on a page of their own. */
import { useEffect } from "react";
import { NODE_STATUSES } from "#viewer/core/picture/theme/index.ts";
import {
  LESSONS,
  type LessonPlan,
  type LessonView,
  type PlannedStep,
  type Prediction,
} from "#classroom/core/lessons/index.ts";
import { replay } from "#classroom/core/simulation/index.ts";
import { Button, IconButton, Logo, Select } from "#workbench/app/ui/controls/index.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { lessonSheetText } from "./lessons.text.ts";
import type { SimulationState } from "../simulation-view.ts";
import { simulationState } from "../simulation/index.ts";
import { lessonNumber, planOf, sheetPlaceOf } from "./lesson-plans.ts";
import { stepToGoOn } from "./lesson-progress.ts";
import { RichText } from "./page/RichText.tsx";
import { requestsAt } from "./picture/Clients.tsx";
import {
  ENTRY_LEGEND,
  type LegendItem,
  PictureLegend,
  columnCount,
  focusedOn,
  statusOfServer,
} from "../picture/index.ts";
import { LogGrid } from "./picture/LogGrid.tsx";
import { LessonRing } from "./picture/LessonRing.tsx";
import { ServerIcon } from "#workbench/app/ui/log-grid/index.ts";
import { pictureText } from "../picture/picture.text.ts";
import "./sheet.css";

export function LessonSheet({ lesson: id }: { lesson: string }) {
  const plan = planOf(id);
  const name = plan === undefined ? "" : `${lessonNumber(id)}. ${plan.lesson.title}`;
  usePageFooter(lessonSheetText.footer(name));
  if (plan === undefined) return null;

  const { title, hasCommands = false } = plan.lesson;
  const parts = sheetParts(plan);
  const columns = columnCount(plan.steps);

  return (
    <main className="lesson-sheet">
      <SheetBar lesson={id} />
      <article className="sheet">
        <header>
          <h1>{title}</h1>
          <span className="sheet-student muted">{lessonSheetText.student}</span>
        </header>
        <p>{lessonSheetText.opening}</p>
        <PictureLegend items={sheetLegend(parts)} />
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

/** The toolbar above the worksheet. It is not printed. */
function SheetBar({ lesson: id }: { lesson: string }) {
  const actions = useActions();
  const leave = (): void => actions.setLesson(stepToGoOn(id));

  return (
    <nav className="lesson-bar">
      <span className="lesson-brand line">
        <Logo />
        <b translate="no">{pageText.name}</b>
      </span>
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

/** The symbols that appear in the pictures of a sheet. */
function sheetLegend(parts: readonly SheetPart[]): readonly LegendItem[] {
  const shown = new Set<string>(parts.flatMap(({ state }) => state.nodes.map(statusOfServer)));
  const items = NODE_STATUSES.filter((status) => shown.has(status)).map((status): LegendItem => [
    pictureText.roles[status] ?? status,
    <ServerIcon key={status} status={status} />,
  ]);
  if (parts.some(({ view }) => view === "logs")) items.push(...ENTRY_LEGEND);

  if (parts.some(({ prediction }) => prediction.about !== undefined)) {
    items.push([lessonSheetText.youDecide, <i key="asked" className="entry-cell asked" />]);
  }

  return items;
}

/** Prints `text` and the page number at the foot of each page, if the browser supports that. */
function usePageFooter(text: string): void {
  useEffect(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`@page {
      margin: 12mm 14mm 16mm;
      @bottom-left { content: ${JSON.stringify(text)}; font: 9pt sans-serif; color: #5d6470 }
      @bottom-right {
        content: counter(page) " of " counter(pages); font: 9pt sans-serif; color: #5d6470
      }
    }`);

    document.adoptedStyleSheets.push(sheet);
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
    };
  }, [text]);
}

/** Steps that start a new page, because their picture or text reveals an earlier answer. */
const SPOILER_STEPS = new Set([
  "election/votes",
  "split-vote/nobody",
  "replication/three-down",
  "log-repair/election",
  "partition/heal",
  "old-terms/d",
  "returner/returns",
  "members/two-leaders",
  "members/promoted",
  "members/joint",
  "reads/modified",
  "clients/twice",
]);

interface SheetPart {
  readonly planned: PlannedStep;
  readonly prediction: Prediction;
  readonly paragraphs: PlannedStep["paragraphs"];
  readonly state: SimulationState;
  /** Whether to print the ring or the logs. There is no room for both. */
  readonly view: Exclude<LessonView, "both">;
  /** Whether this part starts a new page, so that it doesn't give away an earlier answer. */
  readonly hasNewPage: boolean;
}

/** The parts of a worksheet: each step that has a question, at the moment when it is asked. */
function sheetParts({ lesson, steps }: LessonPlan): readonly SheetPart[] {
  const first = steps.find(({ step }) => step.prediction !== undefined);
  return steps.flatMap((planned) => {
    const { step, run, pausesAt } = planned;
    const { prediction } = step;
    if (prediction === undefined) return [];

    const actions = run.actions.filter(({ at }) => at <= pausesAt);
    const { world } = replay({ ...run, actions, until: pausesAt });
    const view = lesson.view === "both" ? (step.isAboutLogs ? "logs" : "picture") : lesson.view;

    // A step's first paragraph recaps the previous step. Omit it, since it may reveal an answer.
    const hasRecap = planned !== first && step.continuesFrom === undefined;
    const paragraphs = planned.paragraphs.slice(hasRecap ? 1 : 0);
    const state = focusedOn(prediction.about ?? [], simulationState(world));

    // Hide all messages except the requests that a question is about. The others show what a server
    // does next, so they would give the answer away.
    const inFlight = state.inFlight.filter(
      ({ kind }) =>
        kind === "request-vote" || (kind === "append-entries" && prediction.about !== undefined),
    );

    const hasNewPage = SPOILER_STEPS.has(`${lesson.id}/${step.id}`);
    return [{ planned, prediction, paragraphs, state: { ...state, inFlight }, view, hasNewPage }];
  });
}

/** A question on paper: the picture beside the text, boxes to tick, and lines to say why. */
function SheetQuestion(props: {
  part: SheetPart;
  number: number;
  columns: number;
  hasCommands: boolean;
}) {
  const { part, number } = props;
  const { planned, prediction, paragraphs, state, view } = part;

  return (
    <li className={`sheet-part${part.hasNewPage ? " new-page" : ""}`}>
      <h2>{planned.step.title}</h2>
      {view === "logs" ? (
        <LogGrid
          state={state}
          planned={planned}
          columns={props.columns}
          hasCommands={props.hasCommands}
          about={prediction.about ?? []}
        />
      ) : (
        <LessonRing
          state={state}
          requests={requestsAt(planned, state.at)}
          hasTimers={false}
          hidesMajority={prediction.hidesMajority}
          at={state.at}
        />
      )}
      <div className="sheet-words">
        {paragraphs.map(({ text }) => (
          <p key={text}>
            <RichText text={text} />
          </p>
        ))}
        <h3>
          <span className="numeral">{number}</span>
          <span>
            <RichText text={prediction.question} />
          </span>
        </h3>
        <ul className="row">
          {prediction.choices.map((choice) => (
            <li key={choice} className="line">
              <span>
                <RichText text={choice} />
              </span>
            </li>
          ))}
        </ul>
        <p className="sheet-why muted">{lessonSheetText.why}</p>
        <p className="sheet-why muted" />
      </div>
    </li>
  );
}
