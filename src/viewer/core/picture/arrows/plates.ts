/**
 * Builds plates, the small drawings on the graph besides names: plain words, pills (words in a
 * rounded box), vote marks, and the crosses of lost messages.
 */
import { type Size, displayText } from "../../base/index.ts";
import type { VoteOutcome } from "../overlays/index.ts";
import { textWidth } from "../labels/index.ts";
import type { Pen } from "../pen/pen.ts";
import { paintVoteMark } from "../pen/symbols.ts";
import { PALETTES, type ThemeName, crossPath, crossStroke } from "../theme/index.ts";

/** A small drawing that has no place yet. */
export interface Plate extends Size {
  readonly text: string;
  /** It lies around a node, like a ring of votes, so packets stop before it. */
  readonly isOnNode?: boolean;
  /** The vote whose mark it shows. */
  readonly vote?: VoteOutcome | undefined;
  /** A cache key: plates that look the same share it. */
  readonly key: string;
  /** Paints the plate, centred on (0, 0). */
  readonly paint: (pen: Pen) => void;
}

export interface Ink {
  readonly theme: ThemeName;
  readonly color: string;
  /** The font size. */
  readonly size: number;
}

const MOST_LETTERS = 28;
/**
 * The distance from the middle of a line of text to its baseline, as a multiple of the font size.
 */
const BASELINE = 0.34;

/** An event's `details`, safe to display and short enough for an edge. */
export function edgeText(details: string): string {
  const text = displayText(details.trim(), MOST_LETTERS);
  return text.length > MOST_LETTERS ? displayText(details.trim(), MOST_LETTERS - 1) : text;
}

export function word(text: string, { theme, color, size }: Ink): Plate {
  const width = textWidth(text, size);
  const look = { size, color, anchor: "middle", maxWidth: width } as const;
  const ground = { x: -width / 2 - 2, y: -size * 0.6, width: width + 4, height: size * 1.2 };

  return {
    text,
    width: width + 4,
    height: size * 1.3,
    key: `word ${color} ${size} ${text}`,
    paint: (pen) => {
      // Clear the background first, so that the arrow doesn't strike through the word.
      pen.rect(ground, PALETTES[theme].background);
      pen.text(text, 0, size * BASELINE, look);
    },
  };
}

/** A text in a rounded box. The box is filled for a granted vote, and outlined otherwise. */
export function pill(text: string, { theme, color, size }: Ink, vote?: VoteOutcome): Plate {
  const { surface } = PALETTES[theme];
  const mark = vote === undefined ? 0 : size * 1.2;
  const letters = textWidth(text, size, true);

  // Odd sizes keep the outline sharp: (0, 0) is the middle of a pixel.
  const width = (letters + mark + size * 1.4) | 1;
  const height = (size * 1.76) | 1;
  const isFilled = vote === "granted";

  const paint = (pen: Pen): void => {
    const fill = (inset: number, ground: string): void => {
      const across = width - 2 * inset;
      const down = height - 2 * inset;
      pen.rect({ x: -across / 2, y: -down / 2, width: across, height: down }, ground, 1, down / 2);
    };

    fill(0, color);
    if (!isFilled) fill(2, surface);

    if (vote) {
      paintVoteMark(pen, vote, { x: size - width / 2, y: 0, scale: size / 20, color }, theme);
    }

    const look = { size, weight: 600, color: isFilled ? surface : color, maxWidth: letters + 6 };
    pen.text(text, mark / 2, size * BASELINE, { ...look, anchor: "middle" });
  };

  return { text, vote, width, height, key: `pill ${color} ${size} ${vote} ${text}`, paint };
}

/** A vote's mark without text, for an arrow that has no room for a pill. */
export function voteMark(vote: VoteOutcome, { theme, color, size }: Ink): Plate {
  const paint = (pen: Pen): void =>
    paintVoteMark(pen, vote, { x: 0, y: 0, scale: size / 16, color }, theme);
  const width = size * 1.4;
  return { text: "", vote, width, height: width, key: `pill ${color} ${size} ${vote}`, paint };
}

export function cross(reach: number, color: string): Plate {
  const look = { stroke: color, width: crossStroke(reach), cap: "round" } as const;
  const paint = (pen: Pen): void => pen.path(crossPath(reach), look);
  return { text: "", width: 3 * reach, height: 3 * reach, key: `cross ${color} ${reach}`, paint };
}
