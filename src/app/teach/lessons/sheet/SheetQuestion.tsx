/** A question on paper: the picture beside the text, boxes to tick, and lines to say why. */
import type { Prediction } from "../../../../core/teach/lessons/index.ts";
import { lessonSheetText } from "../../lesson-sheet.text.ts";
import { LogGrid } from "../picture/LogGrid.tsx";
import { RingPicture } from "../picture/RingPicture.tsx";
import { requestsAt } from "../picture/requests-at.ts";
import { RichText } from "../page/RichText.tsx";
import type { SheetPart } from "./sheet-parts.ts";

export function SheetQuestion(props: {
  part: SheetPart;
  number: number;
  columns: number;
  hasCommands: boolean;
}) {
  const { part, number } = props;
  const { planned, prediction, state, view } = part;
  const { step, paragraphs } = planned;
  return (
    <li className="sheet-part">
      <h2>{step.title}</h2>
      <div className={`sheet-picture ${view}`}>
        {view === "logs" ? (
          <LogGrid
            state={state}
            planned={planned}
            columns={props.columns}
            hasCommands={props.hasCommands}
            isAsked
          />
        ) : (
          <RingPicture
            state={state}
            requests={requestsAt(planned, state.at)}
            hasTimers={false}
            at={state.at}
          />
        )}
      </div>
      <div className="sheet-words">
        {paragraphs.map(({ text }) => (
          <p key={text}>
            <RichText text={text} />
          </p>
        ))}
        <Question prediction={prediction} number={number} />
      </div>
    </li>
  );
}

function Question({ prediction, number }: { prediction: Prediction; number: number }) {
  return (
    <>
      <h3>
        <span>{number}</span>
        <span>
          <RichText text={prediction.question} />
        </span>
      </h3>
      <ul>
        {prediction.choices.map((choice) => (
          <li key={choice}>
            <span>
              <RichText text={choice} />
            </span>
          </li>
        ))}
      </ul>
      <p className="sheet-why">{lessonSheetText.why}</p>
      <p className="sheet-why" />
    </>
  );
}
