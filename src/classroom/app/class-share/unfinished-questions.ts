/**
 * The questions that a teacher has begun to type. A run can hold only a complete question, so these
 * wait in the browser's storage. Each belongs to a moment: all that happened in a run until then.
 *
 * Like the run itself, a draft is its tab's own. Only a tab that has typed nothing at a moment shows
 * what another has typed there last, so that closing a tab loses nothing.
 */
import * as v from "valibot";
import { useStore } from "zustand";
import { createStoredValue } from "#workbench/app/browser/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import {
  CAPTION_LIMITS,
  type Microseconds,
  decodeRun,
  encodeRun,
} from "#classroom/core/simulation/index.ts";
import { isStudentsView, simulationOf } from "../simulation-view.ts";

export const UNFINISHED = v.object({
  question: v.string(),
  choices: v.pipe(v.array(v.string()), v.length(CAPTION_LIMITS.answers), v.readonly()),
  answer: v.number(),
  because: v.string(),
});

const ENTRY = v.object({
  at: v.number(),
  moment: v.string(),
  /** Missing once the question is finished or removed. */
  question: v.optional(UNFINISHED),
});

type Entry = v.InferOutput<typeof ENTRY>;
type Question = Entry["question"];

const parse = (json: unknown): readonly Entry[] => v.parse(v.fallback(v.array(ENTRY), []), json);

// The newest comes last.
const ofAllTabs = createStoredValue("questions", { parse });
const ofThisTab = createStoredValue("questions.own", { parse });

/** Names the moment `at` of a run. It is empty if the run is too long for a link. */
function momentOf(runText: string | undefined, at: Microseconds): string {
  const run = decodeRun(runText ?? "");
  if (!run.ok) return "";
  const { setup, actions } = run.value;
  return encodeRun({ setup, actions: actions.filter((action) => action.at < at), until: at });
}

/** Keeps an unfinished question. Without one, it forgets the one at that moment. */
export function keepUnfinished(
  runText: string | undefined,
  at: Microseconds,
  question?: Question,
): void {
  const isFinished = question === undefined;
  if (isFinished && unfinishedAt(runText, at) === undefined) return;

  const moment = momentOf(runText, at);
  const put = (all: readonly Entry[], ...added: Entry[]): Entry[] => {
    const others = all.filter((each) => each.at !== at || each.moment !== moment);
    return [...others, ...added].slice(-CAPTION_LIMITS.captions);
  };

  const entry = { at, moment, ...(!isFinished && { question }) };
  ofThisTab.update((all) => put(all, entry));
  ofAllTabs.update((all) => (isFinished ? put(all) : put(all, entry)));
}

export function unfinishedAt(runText: string | undefined, at: Microseconds): Question {
  const moment = momentOf(runText, at);
  const all = [...ofThisTab.read(), ...ofAllTabs.read()];
  return all.find((each) => each.at === at && each.moment === moment)?.question;
}

/** Returns the instant of the open run's first unfinished question, if it has any. */
export function firstUnfinished(
  state: AppState,
  all: readonly Entry[] = [...ofThisTab.read(), ...ofAllTabs.read()],
): Microseconds | undefined {
  const simulation = simulationOf(state);
  if (simulation === undefined || isStudentsView(state)) return undefined;
  const { runText, script } = simulation;
  const ofRun = all.filter(
    ({ at, moment }) => at <= script.until && moment === momentOf(runText, at),
  );
  return ofRun
    .filter((entry) => entry.question && entry === ofRun.find(({ at }) => at === entry.at))
    .toSorted((a, b) => a.at - b.at)[0]?.at;
}

export function useFirstUnfinished(): Microseconds | undefined {
  const all = [...useStore(ofThisTab), ...useStore(ofAllTabs)];
  return useAppStore((state) => firstUnfinished(state, all));
}
