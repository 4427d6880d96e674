/**
 * The commands for a run with captions: next, back, choose and edit. In a lecture, next and back
 * continue to the neighbouring items.
 */
import { duration, since } from "#viewer/core/base/index.ts";
import { type Microseconds, decodeRun } from "#classroom/core/simulation/index.ts";
import { readAddress } from "#workbench/app/browser/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import type { PageContextValue } from "#workbench/app/ui/page/index.ts";
import { addMarker } from "#workbench/app/timeline/transport/time-controls.ts";
import { finishedStep, placeInLecture } from "../../lessons/index.ts";
import { isStudentsView, controlsOf, simulationOf } from "../../simulation-view.ts";
import { instantOf, simulatedTimeOf } from "../../simulation/index.ts";
import { openSide } from "../playground-state.ts";
import {
  editableOf,
  stopOf,
  markAnswered,
  mustChoose,
  reopenQuestion,
  saveChoice,
  startEditing,
} from "./caption-state.ts";
import { type CaptionMove, moveBack, moveOn } from "./caption-stops.ts";

export function captionControls({ store, actions }: PageContextValue) {
  const controls = () => controlsOf(store.getState().session);
  const perform = ({ type, to }: NonNullable<CaptionMove>): void => {
    const { session } = store.getState();
    if (type === "answer") {
      revealAnswer(store);
    } else {
      reopenQuestion();
    }

    if (type === "seek") {
      controls()?.seek(instantOf(to));
    } else if (session?.playhead !== undefined) {
      controls()?.play();
    } else if (session !== undefined && to > simulatedTimeOf(session.liveTime())) {
      controls()?.playFor(duration(since(session.liveTime(), instantOf(to))));
    }
  };

  /** Returns whether there is such a step. */
  const go = (moveOf: (state: AppState) => CaptionMove, item: "next" | "before"): boolean => {
    const now = store.getState();
    const isOpening = now.lesson !== undefined && now.openedStep !== now.lesson;

    // Ignore the command while a run with captions is still opening, or they would be skipped.
    if (isOpening && hasCaptions(readAddress().lectureRuns[Number(now.lesson.step) - 1])) {
      return true;
    }

    const move = isOpening ? undefined : moveOf(now);
    const place =
      placeInLecture(now.lesson)[item] ?? (item === "before" ? finishedStep(now) : undefined);
    if (move !== undefined) {
      perform(move);
    } else if (place !== undefined) {
      actions.setLesson(place);
    }

    return (move ?? place) !== undefined;
  };

  /** Opens the editor at `editedAt`. */
  const editAt = (editedAt: Microseconds): void => {
    controls()?.pause();
    const now = store.getState().session?.playheadTime();
    if (now !== undefined && editedAt !== simulatedTimeOf(now)) {
      controls()?.seek(instantOf(editedAt));
    }

    startEditing(editedAt);
    actions.setSharing(false);
    openSide("caption");
  };

  return {
    editAt,
    goOn: (): boolean => mustChoose(store.getState()) || go(onwardMove, "next"),
    /** Goes on even if no answer is chosen. */
    skipOn: () => go(onwardMove, "next"),
    goBack: () => go(backwardMove, "before"),
    choose: (choice: number): void => {
      const stop = stopOf(store.getState());
      if (stop?.state !== "asking" || stop.caption.question?.choices[choice] === undefined) return;
      saveChoice(stop.caption.at, choice);
    },
    /** Opens the editor for the caption at this instant, or for a new caption if there is none. */
    edit: (): void => {
      // Until a run has opened, its time is 0.
      if (simulationOf(store.getState()) === undefined || isStudentsView(store.getState())) return;
      const caption = editableOf(store.getState());
      controls()?.pause();
      const now = store.getState().session?.playheadTime();
      if (now === undefined) return;

      const editedAt = caption?.at ?? simulatedTimeOf(now);
      if (caption === undefined) addMarker(store, instantOf(editedAt));
      editAt(editedAt);
    },
  };
}

/** The move for Next. It starts from the state in view, so that it can't skip an unseen caption. */
function onwardMove(state: AppState): CaptionMove {
  const simulation = simulationOf(state);
  if (simulation === undefined) return undefined;
  const at = simulatedTimeOf(simulation.state.at);
  return moveOn(simulation.script, at, stopOf(state), simulation.playing);
}

/**
 * The move for Back, which starts from the clock's time. The state in view lags behind the clock.
 * It may still be at the caption that the run has just left, which Back would then skip.
 */
function backwardMove(state: AppState): CaptionMove {
  const simulation = simulationOf(state);
  if (simulation === undefined || state.session === undefined) return undefined;
  const at = simulatedTimeOf(state.session.playheadTime());
  return moveBack(simulation.script, at, stopOf(state));
}

export function showAnswer(store: PageContextValue["store"]): void {
  if (!mustChoose(store.getState())) revealAnswer(store);
}

function revealAnswer(store: PageContextValue["store"]): void {
  const stop = stopOf(store.getState());
  const lastActionAt = simulationOf(store.getState())?.script.lastActionAt;
  if (stop?.state !== "asking") return;
  markAnswered({ at: stop.caption.at, lastActionAt });
}

function hasCaptions(runText = ""): boolean {
  const run = decodeRun(runText);
  return run.ok && run.value.captions !== undefined;
}
