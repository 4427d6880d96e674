/** Builds the plate that shows a candidate's votes. */
import type { VoteTally } from "../../history/tell/election-replay/index.ts";
import { textWidth } from "../labels/index.ts";
import type { Pen } from "../pen/pen.ts";
import { paintVoteMark } from "../pen/symbols.ts";
import { PALETTES } from "../theme/index.ts";
import { BASELINE, type Ink, type Plate } from "./plates.ts";

/**
 * How many ballots' marks go in a row, with and without a text above. Above `most` ballots only the
 * text is shown, since the marks could not be counted at a glance.
 */
const BALLOTS = { inRow: 8, inBareRow: 3, most: 24 };

/** Builds a tally: a bold text, which may be empty, with a mark for each ballot under it. */
export function tally(text: string, all: VoteTally["ballots"], ink: Ink): Plate {
  const { theme, color, size } = ink;
  const votes = all.length > BALLOTS.most ? [] : all.map(({ vote }) => vote);
  const rows = Math.ceil(votes.length / (text === "" ? BALLOTS.inBareRow : BALLOTS.inRow));
  const inRow = Math.ceil(votes.length / Math.max(1, rows));
  const line = text === "" ? 0 : size * 1.4;
  const pitch = size * 1.54;
  const width = Math.max(textWidth(text, size, true), inRow * pitch) + 2;
  const height = line + rows * pitch;
  const paint = (pen: Pen): void => {
    const look = { size, color, weight: 600, anchor: "middle", maxWidth: width } as const;
    // Clear the background first, so that the line of a split doesn't strike through the tally.
    if (votes.length > 0)
      pen.rect({ x: -width / 2, y: -height / 2, width, height }, PALETTES[theme].background);
    pen.text(text, 0, (line - height) / 2 + size * BASELINE, look);
    for (const [i, vote] of votes.entries()) {
      const x = ((i % inRow) - (inRow - 1) / 2) * pitch;
      const y = line - height / 2 + (Math.floor(i / inRow) + 0.5) * pitch;
      paintVoteMark(pen, vote, { x, y, scale: size / 17, color }, theme);
    }
  };
  return { text, width, height, key: `tally ${color} ${size} ${votes.join()} ${text}`, paint };
}
