/** A lesson has the whole page: the picture or the logs, and the words beside or below them. */
import { type TouchEvent, useRef, useState } from "react";
import { readAddress } from "#workbench/app/browser/index.ts";
import { LESSON_KEYS } from "#workbench/app/keys/later-keys.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useAppStore, useStepKeys } from "#workbench/app/ui/page/index.ts";
import { useMediaQuery } from "#workbench/app/ui/use-media-query.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";
import { brokenRulesText } from "../../broken-rules.text.ts";
import { lessonText } from "../lessons.text.ts";
import { Introduction } from "../Introduction.tsx";
import {
  INTRODUCTION,
  type StepInLesson,
  type StepScreen,
  findStep,
  needsNoSimulation,
} from "../lesson-plans.ts";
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
  const { screen, isPhone, className } = useScreen(projector);
  const open = useStep(place, found, screen);

  const toggleProjector = (): void => {
    open.keepPlace();
    projector.toggle();
  };

  const { view } = found.plan.lesson;
  const { step } = found.planned;

  /** The id of the step in which the user has switched between the ring and the logs. */
  const [swappedIn, setSwappedIn] = useState<string | undefined>(undefined);
  const isSwapped = swappedIn === step.id;
  const isOneAtATime = isPhone || projector.isOn;
  const firstView =
    isOneAtATime && view === "both" ? (step.isAboutLogs ? "logs" : "picture") : view;
  const swap = (): void => setSwappedIn(isSwapped ? undefined : step.id);
  const swipe = useSwipe(swap);
  const shownView = !isSwapped ? firstView : firstView === "logs" ? "picture" : "logs";

  useStepKeys(LESSON_KEYS, {
    goOn(key) {
      // A student's → waits for a choice, like its button. A presenter's clicker can't choose.
      const isUnchosen = open.state === "asking" && open.chosen === undefined;
      const waits = isUnchosen && key === "ArrowRight" && !projector.isOn;
      return waits || open.goOn();
    },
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
      open.choose(choice);
    },
  });

  const isModified = found.planned.world.setup.broken.length > 0;
  return (
    <section className={`lesson ${className}`} data-view={shownView} aria-label={lessonText.label}>
      <LessonBar found={found} onProject={toggleProjector} />
      <div className="lesson-stage" {...swipe}>
        {isModified && <strong className="modified-raft">{brokenRulesText.mark}</strong>}
        <StepPicture found={found} open={open} view={shownView} isProjected={projector.isOn} />
        {view === "both" && <Tabs isLogs={shownView === "logs"} onSwap={swap} />}
      </div>
      <StepWords isPhone={isPhone} found={found} open={open} screen={screen} />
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

/**
 * Chooses the layout. A phone shows either the ring or the logs. A low one also stops at the text
 * before it asks the question. A wide frame has its own layout, in embed.css.
 */
function useScreen(projector: ProjectorView): {
  screen: StepScreen;
  isPhone: boolean;
  className: string;
} {
  const isNarrow = useMediaQuery("(max-width: 599px)");
  const isFlat = useMediaQuery("(max-height: 519px)");
  const isTall = useMediaQuery("(min-height: 840px)");
  const isPhone = isNarrow || (isFlat && !readAddress().isEmbedded);
  if (projector.isOn) return { screen: "projector", isPhone, className: projector.className };
  if (isPhone && !isTall) return { screen: "low", isPhone, className: "on-phone is-low" };
  return { screen: "roomy", isPhone, className: isPhone ? "on-phone" : "" };
}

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
