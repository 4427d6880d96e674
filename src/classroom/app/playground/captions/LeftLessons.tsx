/** Offers the lessons that this tab has left: the last in a new playground, and all in a list. */
import { useState } from "react";
import { Button, IconButton } from "#workbench/app/ui/controls/index.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import { titleOfRun } from "../../lessons/index.ts";
import { simulationOf } from "../../simulation-view.ts";
import { endOfSetup } from "../open-playground.ts";
import { openSide, usePlayground } from "../playground-state.ts";
import { captionText as text } from "../../captions.text.ts";
import { useLeftLessons } from "./left-lessons.ts";
import "./lost-captions.css";

export function LeftLessonOffer() {
  const [last] = useLeftLessons();
  const [isDismissed, setDismissed] = useState(false);
  const hasSide = usePlayground(({ side }) => side !== undefined);
  const isOffered = useAppStore((state) => {
    const simulation = simulationOf(state);
    if (last === undefined || isDismissed || simulation === undefined) return false;
    const { captions, lastActionAt = 0 } = simulation.script;
    return captions.length === 0 && lastActionAt < endOfSetup(simulation.runText, undefined);
  });
  if (last === undefined || !isOffered || hasSide) return null;

  return (
    <div className="lost-captions left-lesson">
      <LeftLesson runText={last} />
      <IconButton icon="close" label={text.dismiss} onClick={() => setDismissed(true)} />
    </div>
  );
}

export function LeftLessonList() {
  const all = useLeftLessons();
  if (all.length === 0) return null;

  return (
    <ul className="more-list" aria-label={text.left.list}>
      {all.map((runText) => (
        <li key={runText}>
          <LeftLesson runText={runText} />
        </li>
      ))}
    </ul>
  );
}

function LeftLesson({ runText }: { runText: string }) {
  const actions = useActions();

  const open = (): void => {
    openSide(undefined);
    actions.setLesson(undefined);
    void actions.openRun(runText);
  };

  return (
    <>
      <span className="wrap">{text.left.name(titleOfRun(runText))}</span>
      <Button onClick={open}>{text.left.open}</Button>
    </>
  );
}
