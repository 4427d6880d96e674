/**
 * Notices when captions are removed from the run, as by an action before them. Undo and the
 * browser's Back then both lead to the run as it was, even after a reload.
 */
import * as v from "valibot";
import { type StoreApi, createStore } from "zustand/vanilla";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { keepForBack, readNote, writeNote } from "#workbench/app/browser/index.ts";
import { setLectureRun, withLectureRun, withRun } from "#workbench/app/browser/run-links.ts";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import { type SimulationView, controlsOf, simulationOf } from "../../simulation-view.ts";
import { playground } from "../playground-state.ts";

interface CaptionLoss {
  readonly count: number;
  /** The run with all its captions; undefined if it is too long for a link. */
  readonly runText: string | undefined;
  readonly at: Instant;
  /** How many actions the run had right after the loss. Undo takes back any later ones first. */
  readonly actionCount?: number | undefined;
  /** The user has closed the notice. */
  readonly isDismissed?: boolean | undefined;
  /** The last view of that run. A reload loses it. */
  readonly view?: SimulationView;
}

const NOTE = v.object({
  count: v.number(),
  runText: v.string(),
  at: v.pipe(v.number(), v.transform(instant)),
  actionCount: v.optional(v.number()),
  isDismissed: v.optional(v.boolean()),
});

type LossStore = StoreApi<CaptionLoss | undefined>;

/** Returns the latest loss that Undo can take back. The first call starts watching. */
export function captionLossOf(store: AppStore): LossStore {
  return store.attachments.getOrCreate(watchCaptions, store);
}

/** Closes the notice. Undo still brings the captions back. */
export function dismissLoss(store: AppStore): void {
  const loss = captionLossOf(store).getState();
  if (loss === undefined) return;
  captionLossOf(store).setState({ ...loss, isDismissed: true }, true);

  const noted = v.safeParse(NOTE, readNote("lostCaptions"));
  if (noted.success) writeNote("lostCaptions", { ...noted.output, isDismissed: true });
}

function forgetLoss(store: AppStore): void {
  if (captionLossOf(store).getState() === undefined) return;
  captionLossOf(store).setState(undefined, true);
  writeNote("lostCaptions", undefined);
}

export function undoLoss(store: AppStore): void {
  const loss = captionLossOf(store).getState();
  forgetLoss(store);
  if (loss !== undefined) restore(store.getState(), loss);
}

function watchCaptions(store: AppStore): LossStore {
  const losses: LossStore = createStore(() => undefined);
  let before: SimulationView | undefined;

  const compare = (): void => {
    const now = simulationOf(store.getState());
    if (now === undefined || before === undefined) {
      // Another source is opening, or has just opened.
      const noted = now && v.safeParse(NOTE, readNote("lostCaptions"));
      losses.setState(noted?.success === true ? noted.output : undefined, true);
    } else if (playground.getState().side === "caption") {
      // Postpone the comparison. Also drop any earlier loss, since its Undo would discard the edit.
      return forgetLoss(store);
    } else if (now !== before) {
      const loss = findLoss(before, now, losses.getState());
      if (loss !== undefined) {
        keepInHistory(loss, before, store.getState());
        losses.setState(loss, true);
      }
    }

    before = now;
  };

  store.subscribe(compare);
  playground.subscribe(compare);
  compare();
  return losses;
}

/** A second loss adds to the `earlier` one, so that Undo brings back all captions at once. */
function findLoss(
  before: SimulationView,
  now: SimulationView,
  earlier: CaptionLoss | undefined,
): CaptionLoss | undefined {
  const kept = new Set(now.script.captions.map(({ at }) => at));
  const count = before.script.captions.filter(({ at }) => !kept.has(at)).length;
  if (count === 0) return undefined;

  const { actionCount } = now.script;
  if (earlier?.runText !== undefined && earlier.isDismissed !== true) {
    return { ...earlier, count: earlier.count + count, actionCount };
  }
  return { count, actionCount, runText: before.runText, at: before.state.at, view: before };
}

function keepInHistory(loss: CaptionLoss, before: SimulationView, state: AppState): void {
  const { lesson, exercise } = state;
  const { href } = window.location;
  if (before.runText === undefined) return;
  // A lecture needs no note: an action doesn't change its address, so a reload brings the run back.
  if (lesson !== undefined) return keepForBack(withLectureRun(href, lesson.step, before.runText));

  keepForBack(withRun(href, before.runText, exercise));
  const { count, runText, at, actionCount } = loss;
  writeNote("lostCaptions", { count, runText, at, actionCount });
}

function restore({ session, simulation, lesson }: AppState, loss: CaptionLoss): void {
  const { runText, at, view } = loss;
  const controls = controlsOf(session);
  if (runText !== undefined) {
    controls?.openRun(runText, at);
    controls?.pause();
    if (lesson !== undefined) setLectureRun(lesson.step, runText);
    return;
  }

  // The run was too long for a link, so its text is unavailable. If it was replaced, open the saved
  // copy. Otherwise only captions were removed, so put them back.
  const saved = simulation?.savedRuns[0];
  if (saved !== undefined && saved !== view?.savedRuns[0]) {
    controls?.openSavedRun(saved.id);
  } else {
    controls?.setCaptions(view?.script.captions ?? []);
  }
}
