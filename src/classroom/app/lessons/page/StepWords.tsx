/** The text column of a step: its paragraphs so far, its question, and the navigation buttons. */
import { useId, useLayoutEffect, useRef } from "react";
import type { Question } from "#classroom/core/simulation/index.ts";
import { readAddress } from "#workbench/app/browser/index.ts";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { lessonText } from "../lessons.text.ts";
import { type StepInLesson, type StepScreen, figurePartOf, navigationOf } from "../lesson-plans.ts";
import { useLessonProgress } from "../lesson-progress.ts";
import { PlayButton, TryButton } from "./StepButtons.tsx";
import { RichText } from "./RichText.tsx";
import { KEY_POPOVER } from "./StepPicture.tsx";
import type { OpenStep } from "./use-step.ts";

export function StepWords(props: {
  found: StepInLesson;
  open: OpenStep;
  screen: StepScreen;
  isPhone: boolean;
}) {
  const { found, open, screen, isPhone } = props;
  const isProjected = screen === "projector";
  const { plan, planned } = found;
  const { isEmbedded } = readAddress();
  const way = navigationOf(found);
  const { step } = planned;
  const { state, paragraphs, chosen } = open;
  const key = `${plan.lesson.id}/${step.id}`;
  const { finished, predicted } = useLessonProgress();
  const isRetried = finished.includes(key) && chosen !== predicted[key];
  const isAnswered =
    state === "answered" || (state === "finished" && step.prediction !== undefined);
  const isAsked = state === "asking" || isAnswered;
  const isUnchosen = state === "asking" && chosen === undefined;
  const isDisabled = isUnchosen || open.isAtEnd;
  const words = useScrollToTop(`${key} ${isAsked} ${isAnswered}`);

  // It has a place of its own, where no click that was meant to skip ahead can hit it.
  const showAnswer = state === "asking" && (
    <Button className="button show-answer" disabled={!isUnchosen} onClick={open.goOn}>
      {lessonText.onward.asking}
    </Button>
  );

  return (
    <div className={`lesson-words${isAsked ? " is-asked" : ""}${isAnswered ? " is-answered" : ""}`}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- on a low screen it scrolls */}
      <div className="lesson-read" ref={words} tabIndex={screen === "low" ? 0 : undefined}>
        <h2>{step.title}</h2>
        {/* Once the question is answered, its explanation replaces the text. */}
        {!isAnswered && (
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- in a frame it scrolls
          <div className="lesson-text" role="status" tabIndex={isEmbedded ? 0 : undefined}>
            <div>
              {paragraphs.map((text) => (
                <p key={text} data-part={figurePartOf(planned)}>
                  <RichText text={text} />
                </p>
              ))}
            </div>
          </div>
        )}
        {isAsked && step.prediction !== undefined && (
          <StepQuestion
            prediction={step.prediction}
            part={figurePartOf(planned)}
            chosen={chosen}
            isAnswered={isAnswered}
            onChoose={open.choose}
          />
        )}
        {!isProjected && !isPhone && showAnswer}
        {isAnswered && isRetried && <p className="muted first-counts">{lessonText.firstCounts}</p>}
      </div>
      <footer className="lesson-go">
        {isProjected && isUnchosen ? (
          showAnswer
        ) : (
          <span className="lesson-count">{lessonText.stepOf(way.number, way.steps.length)}</span>
        )}
        <Button
          className="button lesson-back"
          aria-label={lessonText.back}
          onClick={open.goBack}
          {...STEPPER}
        >
          ← <span>{lessonText.back}</span>
        </Button>
        <PlayButton open={open} />
        <Button className="button lesson-key" popoverTarget={KEY_POPOVER}>
          {lessonText.key}
        </Button>
        {/* A phone's words scroll behind these buttons, which would cut that one off. */}
        {isPhone && !isProjected && isUnchosen ? (
          showAnswer
        ) : (
          <TryButton found={found} open={open} isShort={!isEmbedded} />
        )}
        <Button
          className={`button lesson-onward${state === "playing" || isDisabled ? "" : " primary"}`}
          aria-busy={open.isOpening}
          aria-disabled={isDisabled}
          onClick={isDisabled ? undefined : open.goOn}
        >
          {onwardText(found, open)}{" "}
          <kbd translate="no" aria-hidden="true">
            →
          </kbd>
        </Button>
      </footer>
    </div>
  );
}

/** Returns a ref for an element that scrolls back to its top whenever `content` changes. */
function useScrollToTop(content: string) {
  const element = useRef<HTMLDivElement>(null);
  const shown = useRef(content);
  useLayoutEffect(() => {
    if (shown.current !== content) element.current?.scrollTo(0, 0);
    shown.current = content;
  }, [content]);
  return element;
}

function onwardText(found: StepInLesson, { state, isAtEnd }: OpenStep): string {
  const { onward } = lessonText;
  if (isAtEnd) return onward.end;
  if (state === "playing") return onward.playing;
  if (state === "reading") return onward.next;
  if (state === "asking") return onward.chosen;
  const { lecture } = readAddress();
  const next = navigationOf(found).next;
  if (next === undefined) return onward.finish;
  return lecture.length > 0 || next.id === found.plan.lesson.id ? onward.next : onward.nextLesson;
}

/** A question with its choices. Once answered, it marks the right choice and gives the reason. */
export function StepQuestion(props: {
  prediction: Question;
  /** Shows the text without formatting. Used for questions that a teacher has typed. */
  isPlain?: boolean;
  /** The part of the paper's figure, such as "(c)". */
  part?: string | undefined;
  chosen: number | undefined;
  isAnswered: boolean;
  onChoose: (choice: number) => void;
}) {
  const { prediction, chosen, isAnswered } = props;
  const name = useId();
  const shown = (text: string) => (props.isPlain === true ? text : <RichText text={text} />);

  return (
    <fieldset className="step-question" disabled={isAnswered}>
      <legend data-part={props.part}>{shown(prediction.question)}</legend>
      <div className="step-answers">
        {[...prediction.choices.entries()].map(([index, choice]) => {
          const mark = index === prediction.answer ? "right" : index === chosen ? "wrong" : "other";
          return (
            <label key={index} className={`step-answer ${isAnswered ? mark : ""}`}>
              <input
                type="radio"
                name={name}
                checked={chosen === index}
                onChange={() => props.onChoose(index)}
              />
              <span className="numeral">{index + 1}</span>
              <span>{shown(choice)}</span>
              {isAnswered && mark !== "other" && <b>{lessonText[`${mark}Answer`]}</b>}
            </label>
          );
        })}
      </div>
      {isAnswered && prediction.because !== "" && (
        <p className="because">{shown(prediction.because)}</p>
      )}
    </fieldset>
  );
}
