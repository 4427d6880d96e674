/** A lesson has the whole page: the picture or the logs, and the words beside or below them. */
import { type TouchEvent, useRef, useState } from "react";
import { LESSON_KEYS } from "../../../../app/keys/keys.ts";
import { Button } from "../../../../app/ui/controls/index.ts";
import { useAppStore, useStepKeys } from "../../../../app/ui/page/index.ts";
import { useMediaQuery } from "../../../../app/ui/use-media-query.ts";
import type { LessonPlace } from "../../../../app/store/index.ts";
import { brokenRulesText } from "../../broken-rules.text.ts";
import { lessonText } from "../lessons.text.ts";
import { Introduction } from "../Introduction.tsx";
import { INTRODUCTION, type StepInLesson, findStep, needsNoSimulation } from "../lesson-plans.ts";
import { savePrediction } from "../lesson-progress.ts";
import { LessonBar } from "./ClassroomBar.tsx";
import { StepPicture } from "./StepPicture.tsx";
import { StepWords } from "./StepWords.tsx";
import { type ProjectorView, useProjector } from "./use-projector.ts";
import { useStep } from "./use-step.ts";
import { setPictureColors } from "../../picture/index.ts";
import "../lessons.css";
import { LessonSheet } from "../LessonSheet.tsx";

setPictureColors();

export function LessonPage() {
  const place = useAppStore((state) => state.lesson);
  const projector = useProjector();
  if (place === undefined) return null;
  const isIntroduction = place.id === INTRODUCTION.id;
  if (needsNoSimulation(place) && !isIntroduction) return <LessonSheet lesson={place.id} />;
  const found = findStep(place);
  return (
    <main>
      {isIntroduction && <Introduction projector={projector} />}
      {found && <Lesson place={place} found={found} projector={projector} />}
    </main>
  );
}

function Lesson(props: { place: LessonPlace; found: StepInLesson; projector: ProjectorView }) {
  const { place, found, projector } = props;
  const screen = useMediaQuery(LOW_PHONE) ? "low" : "roomy";
  const open = useStep(place, found, projector.isOn ? "projector" : screen);
  const toggleProjector = (): void => {
    open.keepPlace();
    projector.toggle();
  };
  const { view } = found.plan.lesson;
  const { step } = found.planned;
  /** The id of the step in which the user has switched between the ring and the logs. */
  const [swappedIn, setSwappedIn] = useState<string | undefined>(undefined);
  const isSwapped = swappedIn === step.id;
  const isOneAtATime = useMediaQuery(PHONE) || projector.isOn;
  const firstView =
    isOneAtATime && view === "both" ? (step.isAboutLogs ? "logs" : "picture") : view;
  const swap = (): void => setSwappedIn(isSwapped ? undefined : step.id);
  const swipe = useSwipe(swap);
  const shownView = !isSwapped ? firstView : firstView === "logs" ? "picture" : "logs";
  useStepKeys(LESSON_KEYS, {
    goOn: open.goOn,
    goBack: open.goBack,
    replay: open.replay,
    pause: open.togglePause,
    swap,
    toggleProjector,
    leaveProjector: projector.isOn ? toggleProjector : undefined,
    blank: projector.isOn ? projector.blank : undefined,
    choose(key) {
      const choice = Number(key) - 1;
      if (open.state !== "asking" || step.prediction?.choices[choice] === undefined) return;
      savePrediction(`${place.id}/${step.id}`, choice);
    },
  });
  const isModified = found.planned.world.setup.broken.length > 0;
  return (
    <section
      className={`lesson ${projector.className}`}
      data-view={shownView}
      aria-label={lessonText.label}
    >
      <LessonBar found={found} onProject={toggleProjector} />
      <div className="lesson-stage" {...swipe}>
        {isModified && <strong className="modified-raft">{brokenRulesText.mark}</strong>}
        <StepPicture found={found} open={open} view={shownView} isProjected={projector.isOn} />
        {view === "both" && <Tabs isLogs={shownView === "logs"} onSwap={swap} />}
      </div>
      <StepWords found={found} open={open} />
    </section>
  );
}

/** Tabs that switch between the ring and the logs on a phone, which has room for only one. */
function Tabs({ isLogs, onSwap }: { isLogs: boolean; onSwap: () => void }) {
  return (
    <div className="lesson-tabs">
      <Button aria-pressed={!isLogs} className="" onClick={isLogs ? onSwap : undefined}>
        {lessonText.picture}
      </Button>
      <Button aria-pressed={isLogs} className="" onClick={isLogs ? undefined : onSwap}>
        {lessonText.logs}
      </Button>
    </div>
  );
}

// These queries match narrow.css. A phone shows either the ring or the logs. A short phone also
// shows either the text or the question.
const PHONE = "(max-width: 599px)";
const LOW_PHONE = `${PHONE} and (max-height: 839px)`;

const SHORTEST_SWIPE = 48;

/** Touch handlers that detect a horizontal swipe. */
function useSwipe(onSwipe: () => void) {
  const start = useRef<{ readonly x: number; readonly y: number } | undefined>(undefined);
  return {
    onTouchStart({ touches }: TouchEvent): void {
      const touch = touches[0];
      start.current = touch && { x: touch.clientX, y: touch.clientY };
    },
    onTouchEnd({ changedTouches }: TouchEvent): void {
      const touch = changedTouches[0];
      const from = start.current;
      if (touch === undefined || from === undefined) return;
      const across = Math.abs(touch.clientX - from.x);
      if (across > SHORTEST_SWIPE && across > 2 * Math.abs(touch.clientY - from.y)) onSwipe();
    },
  };
}
