/**
 * Turns the facts of a win into the product's words, so that a test states who won, in which term
 * and with whose votes. Only `win-text.test.ts` spells the words out.
 */
import {
  type DetailedWin,
  longWin,
  shortWin,
  winSentence,
} from "#workbench/core/history/detect/incidents/win-text.ts";

export {
  handoverText as toldHandover,
  othersElected as toldOthersElected,
} from "#workbench/core/history/detect/incidents/win-text.ts";

type Facts = Omit<DetailedWin, "winner">;

/** The win as part of a sentence. */
export function toldWin(winner: string, facts: Facts = {}): string {
  return longWin({ winner, ...facts });
}

/** The win as a step of a card or of slow motion. */
export function toldStep(winner: string, facts: Facts = {}): string {
  return shortWin({ winner, ...facts });
}

/** The sentence for a leader that may have won long before it was seen. */
export function toldSight(winner: string, term?: number): string {
  return winSentence({ winner, term, shownBy: "sight" });
}

const WINNER = "WINNER";

/** As a fact of `winSource`, such as the term, it matches any number and captures it. */
export const ANY_NUMBER = 987_654_321;

/** `toldWin` as the source of a regular expression. `winner` is such a source too. */
export function winSource(winner: string, facts: Facts = {}): string {
  return toldWin(WINNER, facts)
    .replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
    .replace(String(ANY_NUMBER), String.raw`(\d+)`)
    .replace(WINNER, () => winner);
}

/** Matches such a win of any member. */
export function anyWin(facts: Facts = {}): RegExp {
  return new RegExp(winSource(String.raw`\S+`, facts));
}

/** A tag that makes a regular expression of a template with `winSource` in it. */
export function pattern(parts: TemplateStringsArray, ...sources: readonly string[]): RegExp {
  return new RegExp(String.raw(parts, ...sources));
}
