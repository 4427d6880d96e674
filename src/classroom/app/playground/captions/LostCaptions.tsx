/** A notice that appears whenever captions are removed from the run, with a button to undo that. */
import { useEffect, useState } from "react";
import { setLectureRun } from "../../../../app/browser/links.ts";
import { IconButton } from "../../../../app/ui/controls/index.ts";
import { usePage, useAppStore } from "../../../../app/ui/page/index.ts";
import type { AppState, AppStore } from "../../../../app/store/index.ts";
import { OneTimeButton } from "../../../../app/timeline/transport/Forks.tsx";
import { type SimulationView, controlsOf, simulationOf } from "../../simulation-view.ts";
import { playground } from "../playground-state.ts";
import { captionText as text } from "./captions.text.ts";
import "./lost-captions.css";

interface Loss {
  readonly count: number;
  /** The last view of the simulation that still had the captions. */
  readonly before: SimulationView;
}

export function LostCaptions() {
  const { store } = usePage();
  const name = useAppStore(({ session }) => session?.name);
  const [loss, setLoss] = useState<Loss | undefined>(undefined);
  useEffect(() => name && watchCaptions(store, setLoss), [store, name]);
  if (loss === undefined) return null;

  const undo = (): void => {
    setLoss(undefined);
    restore(store.getState(), loss.before);
  };

  return (
    <div className="lost-captions">
      <span role="alert">{text.lost(loss.count)}</span>
      <OneTimeButton onClick={undo}>{text.undo}</OneTimeButton>
      <IconButton icon="close" label={text.dismiss} onClick={() => setLoss(undefined)} />
    </div>
  );
}

/** Calls `onLoss` when captions disappear from the run. Returns a function that stops watching. */
function watchCaptions(store: AppStore, onLoss: (loss: Loss | undefined) => void): () => void {
  let before = simulationOf(store.getState());
  const compare = (): void => {
    // While the editor is open, postpone the comparison. Also hide any earlier notice, since its
    // Undo would discard the edit.
    if (playground.getState().side === "caption") return onLoss(undefined);
    const now = simulationOf(store.getState());
    if (now !== undefined && before !== undefined) {
      const kept = new Set(now.script.captions.map(({ at }) => at));
      const count = before.script.captions.filter(({ at }) => !kept.has(at)).length;
      if (count > 0) onLoss({ count, before });
    }

    before = now;
  };

  const stops = [store.subscribe(compare), playground.subscribe(compare)];
  return () => {
    for (const stop of stops) stop();
    onLoss(undefined);
  };
}

function restore({ session, simulation, lesson }: AppState, before: SimulationView): void {
  const controls = controlsOf(session);
  const saved = simulation?.savedRuns[0];
  if (before.runText !== undefined) {
    controls?.openRun(before.runText, before.state.at);
    controls?.pause();
    if (lesson !== undefined) setLectureRun(lesson.step, before.runText);
    return;
  }

  // The run was too long for a link, so its text is unavailable. If it was replaced, open the saved
  // copy. Otherwise only captions were removed, so put them back.
  if (saved !== undefined && saved !== before.savedRuns[0]) {
    controls?.openSavedRun(saved.id);
  } else {
    controls?.setCaptions(before.script.captions);
  }
}
