/** The task of the open exercise, whether the run has solved it, and the link to hand in. */
import { useEffect, useMemo, useState } from "react";
import {
  type GoalCondition,
  EXERCISES,
  type Exercise,
  Judge,
  type ExerciseResult,
  runTextUntil,
  withWholeOpening,
} from "#classroom/core/exercises/index.ts";
import { type Microseconds, decodeRun } from "#classroom/core/simulation/index.ts";
import { setHash } from "#workbench/app/browser/index.ts";
import { withRun } from "#workbench/app/browser/run-links.ts";
import { Button, IconButton } from "#workbench/app/ui/controls/index.ts";
import { CopyButton } from "#workbench/app/ui/CopyButton.tsx";
import { usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { SourceName } from "#workbench/app/store/index.ts";
import { exerciseText } from "./exercises.text.ts";
import { keepSolution, markSolved, useSolutions, useSolvedExercises } from "./solved-exercises.ts";
import "./exercises.css";

function useExercise(): Exercise | undefined {
  return useAppStore((state) => EXERCISES.find(({ id }) => id === state.exercise));
}

export function ExerciseTitle() {
  return (
    <>
      <span className="muted wide-only">{exerciseText.label}</span> <b>{useExercise()?.title}</b>
    </>
  );
}

/**
 * Shows the open exercise. `isBrief` shortens it, to leave room in the side column. `isBand` lays
 * it out as a band above the ring.
 */
export function ExerciseBox({ isBrief, isBand = false }: { isBrief: boolean; isBand?: boolean }) {
  const exercise = useExercise();
  return exercise && <OpenExercise key={exercise.id} {...{ exercise, isBrief, isBand }} />;
}

function OpenExercise(props: { exercise: Exercise; isBrief: boolean; isBand: boolean }) {
  const { exercise, isBrief, isBand } = props;
  const { id, task, level, section, hints } = exercise;
  const [shownHints, setShownHints] = useState(0);
  const { store, actions } = usePage();
  const runText = useAppStore(({ simulation }) => simulation?.runText);
  const { judgement, conditions } = useJudgement(exercise, runText);
  const isPaused = useAppStore(({ simulation }) => simulation?.playing === false);
  const isDone = judgement?.type === "done";
  const solution = useSolutions()[id];
  const lacksSolution = useSolvedExercises().includes(id) && solution === undefined;

  /** The link to hand in. Its run ends at `at`, so that it opens at the moment of the solution. */
  const link = (at: Microseconds): string =>
    withRun(window.location.href, runTextUntil(runText ?? "", at), id);

  /** Closes the exercise, but keeps its cluster open in the playground. */
  const leave = (): void => {
    store.getState().setExercise(undefined);
    if (runText !== undefined) setHash({ run: runText });
  };

  return (
    <section
      className={`exercise${isBrief ? " brief" : ""}${isBand ? " band" : ""}`}
      aria-label={exerciseText.label}
    >
      <p className="exercise-kind line muted">
        {exerciseText.kind(level, section)}
        <IconButton icon="close" label={exerciseText.leave} onClick={leave} />
      </p>
      <h2>{task}</h2>
      <div className={`exercise-verdict ${judgement?.type ?? ""}`}>
        <p role="status">
          <strong>{exerciseText.verdict(judgement)}</strong>{" "}
          {judgement?.type === "refused" && judgement.reason}
        </p>
        {/* This list is not a live region, because it may change ten times a second. */}
        <ul>
          {conditions.map(({ text, isMet }) => (
            <li key={text} className={isMet ? "met" : undefined}>
              {text}
            </li>
          ))}
        </ul>
        {judgement?.type === "open" && isPaused && !isBrief && <p> {exerciseText.paused}</p>}
        {judgement?.type === "open" && lacksSolution && !isBrief && (
          <p> {exerciseText.noSolution}</p>
        )}
        {isDone && <CopyButton label={exerciseText.handIn} text={() => link(judgement.at)} />}
      </div>
      <div className="exercise-hints" aria-live="polite">
        {hints.slice(0, shownHints).map((hint, place) => (
          <p key={hint}>
            <b>{exerciseText.hintOf(place + 1, hints.length)}</b> {hint}
          </p>
        ))}
      </div>
      <div className="exercise-buttons">
        <Button
          className="button"
          onClick={() => setShownHints((shownHints + 1) % (hints.length + 1))}
        >
          {exerciseText.hint(shownHints, hints.length)}
        </Button>
        <Button className="button" onClick={() => void actions.openExercise(id)}>
          {exerciseText.beginAgain}
        </Button>
        {solution !== undefined && !isDone && (
          <Button className="button" onClick={() => void actions.openExercise(id, solution)}>
            {exerciseText.solution}
          </Button>
        )}
      </div>
    </section>
  );
}

interface ExerciseProgress {
  /** Undefined until the first judgement. */
  readonly judgement: ExerciseResult | undefined;
  readonly conditions: readonly GoalCondition[];
}

/** How many events are judged in one batch. Between batches the page can handle input. */
const EVENTS_AT_ONCE = 300;

/** The simulations whose latest judgement was “not yet”, even if another screen has been open since. */
const unsolvedRuns = new WeakSet<SourceName>();

/** Whether each simulation was a solution when it opened, which may be somebody else's. */
const openedSolved = new WeakMap<SourceName, boolean>();

/** Judges the open run of an exercise while it goes on. */
function useJudgement(exercise: Exercise, runText: string | undefined): ExerciseProgress {
  const { store } = usePage();
  const [judge] = useState(() => new Judge(exercise));
  const [progress, setProgress] = useState<ExerciseProgress>({
    judgement: undefined,
    conditions: [],
  });

  const source = useAppStore(({ session }) => session?.name);
  const run = useMemo(() => (runText === undefined ? undefined : decodeRun(runText)), [runText]);

  useEffect(() => {
    if (run?.ok !== true || source === undefined) return undefined;
    let timer: number | undefined;

    const goOn = (): void => {
      const next = judge.follow(withWholeOpening(exercise, run.value), EVENTS_AT_ONCE);
      const conditions = next?.type === "refused" ? [] : judge.conditions;
      const latest = { judgement: next, conditions };
      if (next === undefined) {
        timer = window.setTimeout(goOn);
      } else {
        setProgress((old) => (JSON.stringify(old) === JSON.stringify(latest) ? old : latest));
      }

      if (next && !openedSolved.has(source)) openedSolved.set(source, next.type === "done");

      // Count the exercise as solved only if it was unsolved here before. Opening somebody else's
      // solution doesn't count.
      if (next?.type === "open") unsolvedRuns.add(source);
      if (next?.type === "done" && unsolvedRuns.delete(source)) {
        markSolved(exercise.id);
        if (openedSolved.get(source) === false) {
          keepSolution(exercise.id, runTextUntil(runText ?? "", next.at));
        }

        // While a run merely plays on, its address lags, and would not hold the solution yet.
        const isLive = store.getState().session?.playhead === undefined;
        if (isLive) setHash({ run: runText, exercise: exercise.id });
      }
    };

    goOn();
    return () => window.clearTimeout(timer);
  }, [exercise, judge, run, runText, source, store]);

  if (run?.ok === true) return progress;
  const reason = run?.error ?? exerciseText.tooLong;
  return { judgement: { type: "refused", reason }, conditions: [] };
}
