/** Shows the current caption: its text, which replaces the sentence, its question, and Next. */
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { PLAYBACK_KEYS } from "#workbench/app/keys/keys.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { passFocusOn } from "#workbench/app/ui/pass-focus-on.ts";
import { usePage, useReturnFocus, useAppStore } from "#workbench/app/ui/page/index.ts";
import { lessonText } from "../../lessons/lessons.text.ts";
import { StepQuestion, placeInLecture } from "../../lessons/index.ts";
import { isStudentsView, simulationOf } from "../../simulation-view.ts";
import { simulatedTimeOf } from "../../simulation/index.ts";
import { usePlayground } from "../playground-state.ts";
import { captionControls } from "./caption-controls.ts";
import {
  useCaptionState,
  editableOf,
  mustChoose,
  stopOf,
  useCaptionStop,
  putQuestionAside,
} from "./caption-state.ts";
import { moveOn } from "./caption-stops.ts";
import { captionText } from "../../captions.text.ts";
import "./captions.css";

/** The most characters of a caption that fit the sentence's usual space at every window size. */
const SHORT = 70;

export function CaptionButton({ className }: { className: string }) {
  const { edit } = captionControls(usePage());
  const state = useCaptionState();
  const hasCaption = useAppStore((appState) => editableOf(appState, state) !== undefined);
  const isOpening = useAppStore(({ simulation }) => simulation === undefined);

  useReturnFocus(
    usePlayground(({ side }) => side === "caption"),
    passFocusOn,
  );

  if (useAppStore(isStudentsView)) return null;
  return (
    <Button className={className} disabled={isOpening} onClick={edit}>
      {hasCaption ? captionText.edit : captionText.add}{" "}
      <kbd translate="no">{shortcutOf(PLAYBACK_KEYS, "mark")}</kbd>
    </Button>
  );
}

/** The number of the current caption, as "2 of 5". Beside a lecture's own count it is "(2/5)". */
export function CaptionCount({ isLecture }: { isLecture: boolean }) {
  const count = useAppStore((state) => simulationOf(state)?.script.captions.length ?? 0);
  const number = useAppStore((state) => {
    const now = simulationOf(state);
    return now?.script.captions.filter(({ at }) => at <= simulatedTimeOf(now.state.at)).length || 1;
  });
  if (count === 0) return null;

  return (
    <span className={`caption-count${isLecture ? " wide-only" : ""}`}>
      {isLecture ? `(${number}/${count})` : lessonText.stepOf(number, count)}
    </span>
  );
}

export function CaptionWords() {
  const text = useCaptionStop((stop) => stop?.caption.text ?? "");
  const isReading = useCaptionStop((stop) => stop?.state === "reading");
  // The caption has the place of the sentence, which would say this.
  const refusal = useAppStore((state) => simulationOf(state)?.refusal);

  return (
    <>
      <p className={`caption-words wrap${text.length > SHORT ? " long" : ""}`} role="status">
        {text}
      </p>
      {refusal !== undefined && (
        <span className="caption-refusal muted" role="alert">
          {refusal}
        </span>
      )}
      {isReading && <Onward label={lessonText.onward.next} />}
    </>
  );
}

export function CaptionQuestion() {
  const { choose } = captionControls(usePage());
  const caption = useCaptionStop((stop) => stop?.caption);
  const isAnswered = useCaptionStop((stop) => stop?.state === "answered");
  const state = useCaptionState();
  const chosen = caption && state.chosen[caption.at];
  const isWaiting = useAppStore((appState) => mustChoose(appState, state));
  if (caption?.question === undefined) return null;

  const { onward } = lessonText;
  const asking = chosen === undefined ? onward.asking : onward.chosen;

  return (
    <section className="caption-question wrap" aria-label={captionText.question} aria-live="polite">
      <StepQuestion
        prediction={caption.question}
        isPlain
        chosen={chosen}
        isAnswered={isAnswered}
        onChoose={choose}
      />
      <footer className="buttons">
        <Button className="button quiet lesson-try" onClick={() => putQuestionAside(caption.at)}>
          {lessonText.tryItShort}
        </Button>
        {isWaiting ? (
          <Button className="button caption-onward" disabled>
            {captionText.choose}
          </Button>
        ) : (
          <Onward label={isAnswered ? onward.next : asking} />
        )}
      </footer>
    </section>
  );
}

/** The button that moves on from a caption. It is hidden if nothing follows. */
function Onward({ label }: { label: string }) {
  const { goOn } = captionControls(usePage());
  const leadsOn = useAppStore((state) => {
    const simulation = simulationOf(state);
    if (simulation === undefined) return false;
    const move = moveOn(
      simulation.script,
      simulatedTimeOf(simulation.state.at),
      stopOf(state),
      false,
    );
    return (move ?? placeInLecture(state.lesson).next) !== undefined;
  });

  return (
    leadsOn && (
      <Button
        className="button primary caption-onward"

        onClick={goOn}
      >
        {label}{" "}
        <kbd translate="no" aria-hidden="true">
          →
        </kbd>
      </Button>
    )
  );
}
