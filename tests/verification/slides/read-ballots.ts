/** Reads the ballot table of a step, as the page words it. */
import { ballotsPicture } from "#workbench/app/ballots/ballots-picture.ts";
import { findTurn } from "#workbench/app/ballots/ballots-turn.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import type { Ballots } from "./screen.ts";

/** No name is cut to this length. */
const LETTERS = 100;

/** A table that isn't due is read too, since the viewer may ask for it. */
export function readBallots(state: AppState): Ballots | undefined {
  const picture = ballotsPicture(state, LETTERS);
  if (picture === undefined) return undefined;

  const { corner, rows } = picture;
  const columns = picture.columns.map(({ label, cells, lead, rest }) => {
    const [first = NaN, last = first] = label.split("–").map(Number);
    const byName = cells.map(({ look, before, word, after }, row) => {
      const words = [before, word, after].filter(Boolean).join(" ");
      return [rows[row]!.name, { look, words }] as const;
    });
    return { label, first, last, cells: Object.fromEntries(byName), verdict: lead + rest };
  });
  return { isDue: findTurn(state) === "ballots", hasTerms: corner === "term", columns };
}
