/** Judges the open run of an exercise while it goes on. */
import { useEffect, useMemo, useRef, useState } from "react";
import { type Exercise, Judge, type Judgement } from "../../../core/teach/exercises/index.ts";
import { decodeRun } from "../../../core/teach/simulation/index.ts";
import { exerciseText } from "../exercises.text.ts";
import { markSolved } from "./solved-exercises.ts";

/** Events that are judged at once, so that the page can do other things in between. */
const EVENTS_AT_ONCE = 300;

/** Undefined until the first judgement. */
export function useJudgement(
  exercise: Exercise,
  runText: string | undefined,
): Judgement | undefined {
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
