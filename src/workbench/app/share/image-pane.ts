/** Decides what an image has beside its graph: the ballot table, the log, or nothing. */
import type { Pen } from "#viewer/core/picture/pen/pen.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import { readDetails } from "#viewer/core/protocol/index.ts";
import { shareKind } from "#workbench/core/stream/sharing/index.ts";
import { type BallotsPicture, ballotsPicture } from "../ballots/ballots-picture.ts";
import { findTurn } from "../ballots/ballots-turn.ts";
import { logInView } from "../replicated-log/log-in-view.ts";
import { hasLogOnSlide, hasReplicatedLog, wantsLog } from "../replicated-log/log-visibility.ts";
import { paintLog } from "./paint-log.ts";
import type { AppState } from "../store/index.ts";
import { paintBallots } from "./paint-ballots.ts";

/** The letters of a name, as in the log. */
const LETTERS = 12;

/**
 * Returns the state with `showsBallots` as it is for its image. The share panel may have taken the
 * table's place on the page, so a table that is due or chosen counts as shown, unless that place is folded away.
 */
export function withPaneOfImage(state: AppState): AppState {
  const isFolded = hasReplicatedLog(state) && !wantsLog(state);
  const isWanted =
    state.showsBallots || (!isFolded && (state.wantsBallots ?? findTurn(state) === "ballots"));
  const hasColumns = isWanted && (ballotsPicture(state, LETTERS)?.columns.length ?? 0) > 0;
  return { ...state, showsBallots: hasColumns };
}

export function hasPane(state: AppState): boolean {
  // A chapter of the recorded lecture may keep the log's room only for the table.
  const steps = state.slowMotion?.replay.steps;
  return (
    state.showsBallots || (steps?.[0]?.leavesOut ? steps.some(hasLogOnSlide) : wantsLog(state))
  );
}

export function paintPane(pen: Pen, scene: Scene, state: AppState, keepsTexts: boolean): void {
  const { size, theme, colorTerms } = scene;
  const ballots = state.showsBallots ? ballotsPicture(state, LETTERS) : undefined;
  if (ballots === undefined) {
    paintLog(pen, logInView(state), size, theme, colorTerms);
  } else {
    paintBallots(pen, keepsTexts ? ballots : withoutLabels(ballots), size, theme);
  }
}

/** The table as others see it: an answer that is quoted goes by its kind alone, as on its arrow. */
function withoutLabels(picture: BallotsPicture): BallotsPicture {
  const reword = (words: string): string =>
    words.replace(/(?<=“).*(?=”)/s, (label) => shareKind(readDetails(label).details));

  const columns = picture.columns.map((column) => ({
    ...column,
    cells: column.cells.map((cell) => ({ ...cell, word: reword(cell.word) })),
    lead: reword(column.lead),
    rest: reword(column.rest),
  }));
  return { ...picture, columns };
}
