/** The question of a step: its answers, and after it was answered the right one with the reason. */
import { useId } from "react";
import type { Prediction } from "../../../../core/teach/lessons/index.ts";
import { lessonText } from "../../lessons.text.ts";
import { RichText } from "./RichText.tsx";

/** Answers so short stand side by side. */
const SHORT = 4;

export function StepQuestion(props: {
  prediction: Prediction;
  /** Of the paper's figure, such as "(c)". */
  part: string | undefined;
  chosen: number | undefined;
  isAnswered: boolean;
  onChoose: (choice: number) => void;
}) {
  const { prediction, chosen, isAnswered } = props;
  const name = useId();
  const isShort = prediction.choices.every((choice) => choice.length <= SHORT);
  return (
    <fieldset className="step-question" disabled={isAnswered}>
      <legend data-part={props.part}>
        <RichText text={prediction.question} />
      </legend>
      <div className={`step-answers${isShort ? " short" : ""}`}>
        {prediction.choices.map((choice, index) => {
          const mark = isAnswered ? markOf(index, prediction.answer, chosen) : undefined;
          return (
            <label key={choice} className={`step-answer ${mark?.name ?? ""}`}>
              <input
                type="radio"
                name={name}
                checked={chosen === index}
                onChange={() => props.onChoose(index)}
              />
              <span className="letter">{"ABCD"[index]}</span>
              <span>
                <RichText text={choice} />
              </span>
              {mark?.text !== undefined && <span className="mark">{mark.text}</span>}
            </label>
          );
        })}
      </div>
      {isAnswered && (
        <p className="because">
          <RichText text={prediction.because} />
        </p>
      )}
    </fieldset>
  );
}

function markOf(
  index: number,
  answer: number,
  chosen: number | undefined,
): { readonly name: string; readonly text?: string } {
  if (index === answer) return { name: "right", text: lessonText.rightAnswer };
  return index === chosen ? { name: "wrong", text: lessonText.wrongAnswer } : { name: "other" };
}
