/** The task of the open exercise, whether the run has solved it, and the link to hand in. */
import { useEffect, useMemo, useRef, useState } from "react";
import { instant } from "../../../core/base/index.ts";
import {
  EXERCISES,
  type Exercise,
  Judge,
  type Judgement,
  runTextUntil,
} from "../../../core/teach/exercises/index.ts";
import { decodeRun, inMilliseconds } from "../../../core/teach/simulation/index.ts";
import { setHash, withRun } from "../../browser/index.ts";
import { Button, IconButton } from "../../parts/controls/index.ts";
import { CopyButton } from "../../parts/copy/CopyButton.tsx";
import { addStyles } from "../../parts/lazy/lazy-styles.ts";
import { usePage, useView } from "../../parts/page/index.ts";
import { exerciseText } from "../exercises.text.ts";
import { markSolved } from "./solved-exercises.ts";
import css from "./exercises.css?inline";

addStyles(css);

export function ExerciseBox() {
  const id = useView((view) => view.exercise);
  const exercise = EXERCISES.find((known) => known.id === id);
  return exercise === undefined ? null : <OpenExercise key={id} exercise={exercise} />;
}

function OpenExercise({ exercise }: { exercise: Exercise }) {
  const { id, title, task, level, section, hints } = exercise;
  const [shownHints, setShownHints] = useState(0);
  const { view, actions } = usePage();
  const runText = useView(({ simulation }) => simulation?.runText);
  const judgement = useJudgement(exercise, runText);
  const isDone = judgement?.type === "done";
  /** A solved run ends where it was solved, so that whoever opens the link sees that moment. */
  const link = (): string => {
    const text = runText ?? "";
    const solved = isDone ? runTextUntil(text, judgement.at) : text;
    return withRun(window.location.href, solved, id);
  };
  /** Puts the task away and keeps its cluster. */
  const leave = (): void => {
    view.setState({ exercise: undefined });
    if (runText !== undefined) setHash({ run: runText });
  };

  return (
    <section className="exercise" aria-label={exerciseText.label}>
      <div className="exercise-head">
        <h2>{title}</h2>
        <span className="muted small">{exerciseText.kind(level, section)}</span>
        <IconButton icon="close" label={exerciseText.leave} onClick={leave} />
      </div>
      <p className="exercise-task">{task}</p>
      <p className="exercise-banner" aria-hidden="true">
        {task}
      </p>
      <Status judgement={judgement} />
      {shownHints > 0 && (
        <ol className="exercise-hints" aria-label={exerciseText.hints}>
          {hints.slice(0, shownHints).map((hint) => (
            <li key={hint}>{hint}</li>
          ))}
        </ol>
      )}
      <div className="buttons">
        {shownHints < hints.length && (
          <Button onClick={() => setShownHints(shownHints + 1)}>
            {shownHints === 0 ? exerciseText.hint : exerciseText.nextHint}
          </Button>
        )}
        <Button onClick={() => void actions.openExercise(id)}>{exerciseText.beginAgain}</Button>
        {runText !== undefined && (
          <CopyButton label={isDone ? exerciseText.handIn : exerciseText.copyLink} text={link} />
        )}
      </div>
    </section>
  );
}

function Status({ judgement }: { judgement: Judgement | undefined }) {
  if (judgement === undefined) return <p className="exercise-state">{exerciseText.judging}</p>;
  if (judgement.type === "open") {
    // Not a status for screen readers: what is missing may change ten times a second.
    return (
      <p className="exercise-state">
        <strong>{exerciseText.notYet}</strong> {judgement.missing}
      </p>
    );
  }
  return judgement.type === "done" ? (
    <p className="exercise-state done" role="status">
      <strong>{exerciseText.done(instant(inMilliseconds(judgement.at)))}</strong>
    </p>
  ) : (
    <p className="exercise-state does-not-count" role="status">
      <strong>{exerciseText.refused}</strong> {judgement.reason}
    </p>
  );
}

/** Events that are judged at once, so that the page can do other things in between. */
const EVENTS_AT_ONCE = 300;

/** Judges the open run of an exercise while it goes on. Undefined until the first judgement. */
function useJudgement(exercise: Exercise, runText: string | undefined): Judgement | undefined {
  const [judge] = useState(() => new Judge(exercise));
  const [judgement, setJudgement] = useState<Judgement | undefined>(undefined);
  const wasOpen = useRef(false);
  const run = useMemo(() => (runText === undefined ? undefined : decodeRun(runText)), [runText]);
  useEffect(() => {
    if (run?.ok !== true) return undefined;
    let timer: number | undefined;
    const goOn = (): void => {
      const next = judge.follow(run.value, EVENTS_AT_ONCE);
      if (next === undefined) timer = window.setTimeout(goOn);
      else setJudgement((before) => (isSame(before, next) ? before : next));
      // Not for a solved run that somebody else has handed in.
      if (next?.type === "open") wasOpen.current = true;
      if (next?.type === "done" && wasOpen.current) markSolved(exercise.id);
    };
    goOn();
    return () => window.clearTimeout(timer);
  }, [exercise, judge, run]);
  if (run?.ok === true) return judgement;
  return { type: "refused", reason: run?.error ?? exerciseText.tooLong };
}

function isSame(one: Judgement | undefined, other: Judgement): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
