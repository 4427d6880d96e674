/**
 * The questions that a teacher has begun to type. A run can hold only a complete question, so these
 * wait in the browser's storage. Each belongs to a moment: all that happened in a run until then.
 */
import * as v from "valibot";
import { useStore } from "zustand";
import { createStoredValue } from "../../../../app/browser/index.ts";
import type { AppState } from "../../../../app/store/index.ts";
import { useAppStore } from "../../../../app/ui/page/index.ts";
import {
  CAPTION_LIMITS,
  type Microseconds,
  decodeRun,
  encodeRun,
} from "../../../core/simulation/index.ts";
import { simulationOf } from "../../simulation-view.ts";
import { type Draft, questionOf } from "./caption-draft.ts";
import { isStudentsView } from "./caption-state.ts";

const UNFINISHED = v.array(
  v.object({
    at: v.number(),
    moment: v.string(),
    question: v.object({
      question: v.string(),
      choices: v.pipe(v.array(v.string()), v.length(CAPTION_LIMITS.answers), v.readonly()),
      answer: v.number(),
      because: v.string(),
    }),
  }),
);

/** The newest comes last. */
const unfinished = createStoredValue("questions", {
  parse: (json) => v.parse(v.fallback(UNFINISHED, []), json),
});

/** Names the moment `at` of a run. It is empty if the run is too long for a link. */
function momentOf(runText: string | undefined, at: Microseconds): string {
  const run = decodeRun(runText ?? "");
  if (!run.ok) return "";
  const { setup, actions } = run.value;
  return encodeRun({ setup, actions: actions.filter((action) => action.at < at), until: at });
}

/** Keeps the draft's question if it is unfinished, and otherwise forgets the one at that moment. */
export function keepUnfinished(state: AppState, at: Microseconds, draft: Draft): void {
  const moment = momentOf(state.simulation?.runText, at);
  const { text: _, ...question } = draft;
  unfinished.update((all) => {
    const others = all.filter((each) => each.at !== at || each.moment !== moment);
    if (questionOf(draft).ok) return others.length === all.length ? all : others;
    return [...others, { at, moment, question }].slice(-CAPTION_LIMITS.captions);
  });
}

export function unfinishedAt(state: AppState, at: Microseconds): Omit<Draft, "text"> | undefined {
  const moment = momentOf(state.simulation?.runText, at);
  return unfinished.read().find((each) => each.at === at && each.moment === moment)?.question;
}

/** Returns the instant of the open run's first unfinished question, if it has any. */
export function useFirstUnfinished(): Microseconds | undefined {
  const all = useStore(unfinished);
  return useAppStore((state) => {
    const simulation = simulationOf(state);
    if (simulation === undefined || isStudentsView(state)) return undefined;
    const { runText, script } = simulation;
    return all
      .filter(({ at, moment }) => at <= script.until && moment === momentOf(runText, at))
      .toSorted((a, b) => a.at - b.at)[0]?.at;
  });
}
