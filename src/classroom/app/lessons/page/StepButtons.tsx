/** The buttons that a step has below its picture or, on a phone, below its words. */
import { setHash } from "#workbench/app/browser/index.ts";
import { TransportIcon } from "#workbench/app/timeline/transport/TransportIcon.tsx";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { usePage } from "#workbench/app/ui/page/index.ts";
import { lessonText } from "../lessons.text.ts";
import type { StepInLesson } from "../lesson-plans.ts";
import type { OpenStep } from "./use-step.ts";

/** Pauses or resumes a playing step. Once the step has stopped, it offers to replay it. */
export function PlayButton({ open }: { open: OpenStep }) {
  const { isPaused, togglePause, replay } = open;
  const label = lessonText[togglePause === undefined ? "replay" : isPaused ? "resume" : "pause"];

  return (
    <Button
      className={`button lesson-play${isPaused ? " is-paused" : ""}`}
      aria-label={label}
      onClick={togglePause ?? replay}
    >
      {togglePause === undefined ? "↺" : <TransportIcon icon={isPaused ? "play" : "pause"} />}
      <span>{label}</span>
    </Button>
  );
}

/** Continues the step by hand in the playground; the browser's Back returns to the lesson. */
export function TryButton(props: { found: StepInLesson; open: OpenStep; isShort?: boolean }) {
  const { found, open } = props;
  const { store, actions } = usePage();

  const tryIt = (): void => {
    if (open.isOpening) return;
    if (open.state === "asking") setHash({ lesson: { ...found.place, part: "question" } });
    void actions.openPlayground({ run: store.getState().simulation?.runText });
  };

  return (
    <Button className="button lesson-try" onClick={tryIt}>
      {props.isShort === true ? lessonText.tryItShort : lessonText.tryIt}
    </Button>
  );
}
