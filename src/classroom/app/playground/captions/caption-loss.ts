/**
 * Keeps all captions that were removed from the run, in the editor or by an action before them.
 * Undo and the browser's Back then bring them back, even after a reload.
 */
import * as v from "valibot";
import { type StoreApi, createStore } from "zustand/vanilla";
import { instant } from "#viewer/core/base/index.ts";
import {
  CAPTION_LIMITS,
  type Caption,
  type Microseconds,
  type Run,
  decodeRun,
  encodeRun,
} from "#classroom/core/simulation/index.ts";
import { keepForBack, readNote, writeNote } from "#workbench/app/browser/index.ts";
import { setLectureRun, withLectureRun, withRun } from "#workbench/app/browser/run-links.ts";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import { captionText as text } from "../../captions.text.ts";
import { UNFINISHED, keepUnfinished, unfinishedAt } from "../../class-share/index.ts";
import { type SimulationView, controlsOf, simulationOf } from "../../simulation-view.ts";
import { instantOf, simulatedTimeOf } from "../../simulation/index.ts";
import { closeSide, playground } from "../playground-state.ts";
import {
  type Removal,
  isRestored,
  withCaptionsBack,
  withoutLaterAction,
} from "./restore-captions.ts";

const NOTE = v.object({
  runText: v.string(),
  count: v.number(),
  /** The instant that was in view. */
  at: v.pipe(v.number(), v.transform(instant)),
  actionCount: v.optional(v.number()),
  /** The user has closed the notice. */
  isDismissed: v.optional(v.boolean()),
  /** The question that was being typed for a removed caption. */
  unfinished: v.optional(UNFINISHED),
  /** The number of the run in a lecture. */
  step: v.optional(v.string()),
});

type CaptionLoss = Removal & Omit<v.InferOutput<typeof NOTE>, "runText">;

interface Watch {
  /** The latest comes last. */
  readonly losses: StoreApi<readonly CaptionLoss[]>;
  /** The instants of captions that the editor is removing, and has already kept. */
  readonly removing: Set<Microseconds>;
}

/** Returns the losses that Undo can take back. The first call starts watching. */
export function captionLossesOf(store: AppStore): Watch["losses"] {
  return watchOf(store).losses;
}

function watchOf(store: AppStore): Watch {
  return store.attachments.getOrCreate(watchCaptions, store);
}

function update(
  store: AppStore,
  change: (losses: readonly CaptionLoss[]) => readonly CaptionLoss[],
): void {
  const losses = change(captionLossesOf(store).getState());
  captionLossesOf(store).setState(losses, true);

  const notes = losses.map(({ run, ...loss }) => ({ ...loss, runText: encodeRun(run) }));
  writeNote("lostCaptions", notes.length > 0 ? notes : undefined);
}

/** Closes the notice. Undo still brings the captions back. */
export function dismissLoss(store: AppStore): void {
  update(store, (losses) => losses.map((loss) => ({ ...loss, isDismissed: true })));
}

/** Keeps the caption at `at` and its unfinished question. Call it just before they are removed. */
export function keepRemoved(store: AppStore, at: Microseconds): void {
  const unfinished = unfinishedAt(store.getState().simulation?.runText, at);

  controlsOf(store.getState().session)?.requestRun((run) => {
    const caption = run.captions?.find((each) => each.at === at);
    if (caption !== undefined) keepInHistory(store.getState(), encodeRun(run));
    if (caption ?? unfinished) keepEdited(store, run, at, { caption, unfinished });
  });
}

/**
 * Returns a function to call just before each edit of a caption, with the result. A caption that is
 * emptied is kept as it was before the deleting began, unless something is typed in its place.
 */
export function watchEmptying(
  store: AppStore,
  opened: Caption | undefined,
): (edited: Caption | undefined) => void {
  const sizeOf = (caption?: Caption): number => JSON.stringify(caption ?? "").length;
  let whole = opened;
  let latest = opened;

  return (edited) => {
    const controls = controlsOf(store.getState().session);
    const caption = whole;
    if (caption && latest && !edited) {
      controls?.requestRun((run) => keepEdited(store, run, caption.at, { caption }));
    } else if (caption && !latest && edited) {
      const isOther = (loss: CaptionLoss): boolean => loss.run.captions?.[0] !== caption;
      controls?.requestRun(() => update(store, (losses) => losses.filter(isOther)));
    }

    if (sizeOf(edited) > sizeOf(latest)) whole = edited;
    latest = edited;
  };
}

function keepEdited(
  store: AppStore,
  run: Run,
  at: Microseconds,
  { caption, unfinished }: { caption: Caption | undefined } & Pick<CaptionLoss, "unfinished">,
): void {
  if (caption !== undefined) watchOf(store).removing.add(at);
  const captions = caption === undefined ? [] : [caption];
  keep(store, { run: { ...run, captions }, count: 1, at: instantOf(at), unfinished });
}

function keep(store: AppStore, loss: CaptionLoss): void {
  update(store, (losses) => [...losses, { ...loss, step: store.getState().lesson?.step }]);
}

/**
 * Takes back the latest loss, or first an action that came after it. `now` is the whole run.
 * Returns false if there is no loss.
 */
export function undoLoss(store: AppStore, now: Run): boolean {
  const loss = captionLossesOf(store).getState().at(-1);
  if (loss === undefined) return false;

  const shorter = withoutLaterAction(now, loss);
  if (shorter === undefined) {
    restore(store, now, loss);
  } else {
    controlsOf(store.getState().session)?.restoreRun(shorter, instantOf(shorter.until));
  }
  return true;
}

function restore(store: AppStore, now: Run, loss: CaptionLoss): void {
  const state = store.getState();
  const run = withCaptionsBack(now, loss);
  if ((run.captions?.length ?? 0) > CAPTION_LIMITS.captions) return state.showNotice(text.tooMany);

  // The actions that later captions were written for are not lost either.
  const hasLaterActions = now.actions.length > (loss.actionCount ?? loss.run.actions.length);
  if (hasLaterActions && run.actions !== now.actions) keepInHistory(state, encodeRun(now));

  // The editor's draft would overwrite what comes back.
  if (playground.getState().side === "caption") closeSide();
  update(store, (losses) => losses.slice(0, -1).map((each) => ({ ...each, isDismissed: false })));
  controlsOf(state.session)?.restoreRun(run, loss.at);

  const runText = encodeRun(run);
  if (state.lesson !== undefined) setLectureRun(state.lesson.step, runText);
  if (loss.unfinished !== undefined) {
    keepUnfinished(runText, simulatedTimeOf(loss.at), loss.unfinished);
  }
}

function watchCaptions(store: AppStore): Watch {
  const losses = createStore<readonly CaptionLoss[]>(() => []);
  const removing = new Set<Microseconds>();
  let seen: SimulationView | undefined;

  const compare = (): void => {
    const before = seen;
    const now = simulationOf(store.getState());
    seen = now;
    if (now === before) return;

    if (now === undefined || before === undefined) {
      // Another source is opening, or has just opened.
      removing.clear();
      losses.setState(now === undefined ? [] : readLosses(store.getState(), now), true);
    } else if (now.script !== before.script) {
      noticeLoss(store, before, now);
    }
  };

  store.subscribe(compare);
  playground.subscribe(({ side }, before) => {
    if (side === "caption" && before.side !== side) dismissLoss(store);
  });
  compare();
  return { losses, removing };
}

function readLosses({ lesson }: AppState, { script }: SimulationView): readonly CaptionLoss[] {
  // Earlier releases noted a single loss, with all captions of its run.
  const notes = v.parse(v.fallback(v.array(NOTE), []), [readNote("lostCaptions")].flat());

  return notes
    .flatMap(({ runText, ...loss }) => {
      const run = decodeRun(runText);
      return run.ok && loss.step === lesson?.step ? { ...loss, run: run.value } : [];
    })
    .filter((loss) => !isMoot(loss, script.captions));
}

/** A saved run may have brought the captions back, or the reload of a lecture. */
function isMoot(loss: CaptionLoss, captions: readonly Caption[]): boolean {
  return loss.unfinished === undefined && isRestored(loss, captions);
}

/** Keeps the captions that an action or another run has removed. */
function noticeLoss(store: AppStore, before: SimulationView, now: SimulationView): void {
  const { losses, removing } = watchOf(store);
  const isBack = (loss: CaptionLoss): boolean =>
    isMoot(loss, now.script.captions) && !isMoot(loss, before.script.captions);
  const [saved] = now.savedRuns;
  const isSaved = saved !== undefined && saved !== before.savedRuns[0];
  if (isSaved && losses.getState().some(isBack)) {
    update(store, (all) => all.filter((loss) => !isBack(loss)));
  }

  const kept = new Set(now.script.captions.map(({ at }) => at));
  const captions = before.script.captions.filter(({ at }) => !kept.has(at) && !removing.delete(at));
  if (captions.length === 0) return;

  // A run that is too long for a link has no text.
  const decoded = decodeRun(before.runText ?? "");
  const run = decoded.ok ? decoded.value : saved?.run;
  if (run === undefined) return;

  // A fork is made for the action that follows it.
  const isFork = isSaved && saved.forkedAt !== undefined;
  const actionCount = now.script.actionCount + Number(isFork);
  if (before.runText !== undefined) keepInHistory(store.getState(), before.runText);
  keep(store, {
    run: { ...run, captions },
    count: captions.length,
    at: before.state.at,
    actionCount,
  });
}

function keepInHistory({ lesson, exercise }: AppState, runText: string): void {
  const { href } = window.location;
  keepForBack(
    lesson ? withLectureRun(href, lesson.step, runText) : withRun(href, runText, exercise),
  );
}
