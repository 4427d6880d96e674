/** What the keys and buttons of a run with captions do; in a lecture they lead on to its items. */
import { duration, since } from "../../../../core/base/index.ts";
import { decodeRun } from "../../../../core/teach/simulation/index.ts";
import { readAddress } from "../../../browser/index.ts";
import type { PageContextValue } from "../../../ui/page/index.ts";
import { addMarker } from "../../../timeline/transport/time-controls.ts";
import { finishedStep, placeInLecture } from "../../lessons/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { instantOf, timeOf } from "../../simulation/index.ts";
import { playground } from "../playground-state.ts";
import { useCaptionState, editableOf, isStudentsView, stopOf } from "./caption-state.ts";
import { type Move, moveBack, moveOn } from "./caption-stops.ts";

export function captionControls({ view, actions }: PageContextValue) {
  const controls = () => controlsOf(view.getState().session);
  const perform = ({ type, to }: NonNullable<Move>): void => {
    const { session } = view.getState();
    if (type === "answer") showAnswer(view);
    else useCaptionState.setState({ answered: undefined, triedAt: undefined });
    if (type === "seek") controls()?.seek(instantOf(to));
    else if (session?.playhead !== undefined) controls()?.play();
    else if (session !== undefined && to > timeOf(session.liveTime())) {
      controls()?.playFor(duration(since(session.liveTime(), instantOf(to))));
    }
  };
  const go = (moveOf: typeof moveOn, item: "next" | "before"): void => {
    const now = view.getState();
    const simulation = simulationOf(now);
    const isOpening = now.lesson !== undefined && now.openedStep !== now.lesson;
    // A press must not skip captions that are about to appear.
    if (isOpening && hasCaptions(readAddress().lectureRuns[Number(now.lesson.step) - 1])) return;
    const move =
      simulation === undefined || isOpening
        ? undefined
        : moveOf(simulation.script, timeOf(simulation.state.at), stopOf(now), simulation.playing);
    const place =
      placeInLecture(now.lesson)[item] ?? (item === "before" ? finishedStep(now) : undefined);
    if (move !== undefined) perform(move);
    else if (place !== undefined) actions.setLesson(place);
  };
  return {
    goOn: () => go(moveOn, "next"),
    goBack: () => go(moveBack, "before"),
    choose: (choice: number): void => {
      const stop = stopOf(view.getState());
      if (stop?.state !== "asking" || stop.caption.question?.choices[choice] === undefined) return;
      useCaptionState.setState(({ chosen }) => ({
        chosen: { ...chosen, [stop.caption.at]: choice },
      }));
    },
    /** Opens the editor for the caption at this instant, or for a new marker. */
    edit: (): void => {
      if (isStudentsView(view.getState())) return;
      const caption = editableOf(view.getState());
      controls()?.pause();
      const now = view.getState().session?.playheadTime();
      if (now === undefined) return;
      const editedAt = caption?.at ?? timeOf(now);
      if (caption === undefined) addMarker(view, instantOf(editedAt));
      else if (editedAt !== timeOf(now)) controls()?.seek(instantOf(editedAt));
      useCaptionState.setState({ editedAt });
      actions.setSharing(false);
      playground.setState({ side: "caption" });
    },
  };
}

export function showAnswer(view: PageContextValue["view"]): void {
  const stop = stopOf(view.getState());
  const lastActionAt = simulationOf(view.getState())?.script.lastActionAt;
  if (stop?.state !== "asking") return;
  useCaptionState.setState({ answered: { at: stop.caption.at, lastActionAt } });
}

function hasCaptions(runText = ""): boolean {
  const run = decodeRun(runText);
  return run.ok && run.value.captions !== undefined;
}
