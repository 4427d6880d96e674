/** Decides whether the replicated log is on the page, and remembers whether it was folded away. */
import { createStore } from "zustand/vanilla";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { readStored, writeStored } from "../browser/index.ts";
import { type AppState, writeInView } from "../store/index.ts";

/**
 * The media query for a window that fits the graph or the log, but not both: one that is narrow, or
 * low, or fairly small in both directions.
 */
export const SMALL_WINDOW =
  "(max-width: 37.5rem), (max-height: 30rem), (max-width: 56.25rem) and (max-height: 50rem)";

export const logSettings = createStore(() => ({
  isFolded: readStored("replicated-log") === "folded",
}));

export function setLogFolded(isFolded: boolean): void {
  logSettings.setState({ isFolded });
  writeStored("replicated-log", isFolded ? "folded" : "unfolded");
}

/**
 * Whether the source has reported log indexes at any time. This ignores the playhead, so that
 * seeking doesn't make the log come and go, which would move the graph.
 */
export function hasReplicatedLog({ session }: AppState): boolean {
  // Opened log files don't count, because they mention an index only now and then.
  return session !== undefined && session.logs === undefined && session.journal.logTape.hasIndexes;
}

export function hasLogOnSlide(step: ReplayStep | undefined): boolean {
  return step?.leavesOut?.includes("log") === false;
}

/**
 * Whether the log is shown where there is room. A write's replay always needs it. A chapter of the
 * recorded lecture keeps room for it if any of its slides has it, and for an election's ballot table.
 */
export function wantsLog(state: AppState, isFolded = logSettings.getState().isFolded): boolean {
  const { steps, type } = state.slowMotion?.replay ?? {};
  if (steps?.[0]?.leavesOut) return type === "election" || steps.some(hasLogOnSlide);

  return (
    writeInView(state) !== undefined || (!isFolded && !state.stageOnly && hasReplicatedLog(state))
  );
}
