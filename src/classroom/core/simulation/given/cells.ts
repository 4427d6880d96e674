/** Splits the lines below a line of headings into the cells of its columns. */
import {
  CAPTION,
  CRASHED,
  NO_ENTRY,
  NUMBERED_SERVER,
  STATE,
  STATE_LABEL,
  isServerName,
} from "./labels.ts";
import { type PastedText, isBorder } from "./pasted-rows.ts";

export interface CellRow extends PastedText {
  readonly cells: readonly string[];
  /**
   * Each cell's column is known, from separators or alignment. That is often not so for text from a
   * PDF, which loses its empty cells.
   */
  readonly isPlaced: boolean;
}

export interface Grid {
  readonly heading: CellRow;
  /** The lines below the headings, without borders and empty rows. */
  readonly body: readonly CellRow[];
}

const PIPE = /[|│┃]/;
/** The separators of cells, in order of preference. A comma inside brackets doesn't count. */
const SEPARATORS = [PIPE, /\t/, /;/, /,(?![^[\]()]{0,250}[\])])/];
const PHRASE = /\S+(?: \S+)*/g;
const WORD = new RegExp(
  String.raw`(?:\[[^[\]]*\]|(?:${NUMBERED_SERVER}|${STATE}|entry \d+|log (?:index|entries|terms)):?(?!\S)|\S+)` +
    String.raw`(?: \([a-z]{2}[^()]*\))?`,
  "gi",
);
/** Like `WORD`, but splits "follower 1" in mid-line, where it is a role followed by a term. */
const CELL_WORD = new RegExp(String.raw`(?<=\S )follower(?= \d)|${WORD.source}`, "gi");
/** How many lines at the top of the text may hold the headings. */
const TOP_LINES = 12;

/**
 * Splits the table once for each line that could hold its headings. The search ends at the first
 * line of terms.
 */
export function gridsOf(lines: readonly PastedText[]): readonly Grid[] {
  const filled = lines.filter(({ text }) => !isBorder(text) && /[\p{L}\d]/u.test(text));
  const grids: Grid[] = [];
  for (const [at, line] of filled.slice(0, TOP_LINES).entries()) {
    const grid = withoutMargin(gridOf(line, filled.slice(at + 1)));
    const { cells } = grid.heading;
    const [first = ""] = cells;
    const isNamed =
      isServerName(first) ||
      (first.endsWith(":") && !CAPTION.test(first) && !STATE_LABEL.test(first));
    if (isNamed && cells.some(hasNumbers)) break;
    if (cells.filter(Boolean).length > 1 && !isEnumeration(grid.heading)) grids.push(grid);
    if (cells.filter(hasNumbers).length > 2 || cells.some(isList)) break;
  }

  return grids;
}

export function isBlank(cell: string): boolean {
  return cell === "" || NO_ENTRY.test(cell);
}

/** Whether the cell holds a number or a list of numbers, and no words. */
export function hasNumbers(cell: string): boolean {
  return /^[[({ ]*\d[\d ,;[\](){}]*$/.test(cell);
}

export function isList(cell: string): boolean {
  return hasNumbers(cell) && /\d\D+\d/.test(cell);
}

export function saysCrashed(cell: string): boolean {
  return cell.split(/[()←]|<-+/).some((part) => CRASHED.test(part));
}

export function columnOf(rows: readonly CellRow[], column: number): readonly string[] {
  return rows.map(({ cells }) => cells[column] ?? "");
}

/** Whether the row is a title that lists servers, such as "Logs of S1, S2, S3". */
function isEnumeration({ text, cells: [first = "", next = ""] }: CellRow): boolean {
  const lastWord = first.split(" ").at(-1) ?? "";
  return (
    text.includes(", ") && !isServerName(first) && isServerName(lastWord) && isServerName(next)
  );
}

/** Removes empty columns on the left, which a table from a spreadsheet may have. */
function withoutMargin({ heading, body }: Grid): Grid {
  const placed = [heading, ...body.filter(({ isPlaced }) => isPlaced)];
  const margin = heading.cells.findIndex((_, column) => columnOf(placed, column).some(Boolean));
  const trimmed = (row: CellRow): CellRow =>
    row.isPlaced ? { ...row, cells: row.cells.slice(margin) } : row;
  return heading.isPlaced
    ? { heading: trimmed(heading), body: body.map(trimmed) }
    : { heading, body };
}

function gridOf(heading: PastedText, below: readonly PastedText[]): Grid {
  const separator = SEPARATORS.find((each) => each.test(heading.text));
  if (separator !== undefined) return separatedGrid(heading, below, separator);
  const spaced = spacedGrid(heading, below);
  // The body may have separators that the headings lack, if those were typed by hand.
  const ofBody = [PIPE, /\t/].find((each) => each.test(below[0]?.text ?? ""));
  return ofBody ? { ...separatedGrid(heading, below, ofBody), heading: spaced.heading } : spaced;
}

function separatedGrid(heading: PastedText, below: readonly PastedText[], separator: RegExp): Grid {
  const isFramed = [heading, ...below].every(
    ({ text }) => !PIPE.test(text) || PIPE.test(text.trim().charAt(0)),
  );

  const split = ({ line, text }: PastedText): CellRow => {
    const inner = isFramed ? text.trimEnd().replace(/^\s*[|│┃]|[|│┃]$/g, "") : text;
    const cells = (separator === PIPE ? inner : text).split(separator);
    return {
      line,
      text,
      cells: cells.map((cell) => cell.replaceAll("`", "").trim()),
      isPlaced: separator.test(text),
    };
  };

  return { heading: split(heading), body: below.map(split) };
}

function spacedGrid(heading: PastedText, below: readonly PastedText[]): Grid {
  const phrases = [...heading.text.matchAll(PHRASE)];
  const arePhrases = phrases.length > 2 && phrases.every(([phrase]) => !/\d \w*\d/.test(phrase));
  const labels = arePhrases ? phrases : [...heading.text.matchAll(WORD)];
  const keepsSpaces = [heading, ...below].some(({ text }) => /\S {2,}\S/.test(text));

  // Add an empty top left cell if the next line's first word ends left of the first heading.
  const corner = /^ +(?= )/.exec(heading.text);
  const first = /^ *\S+/.exec(below[0]?.text ?? "");
  if (corner && first && first[0].length <= corner[0].length) labels.unshift(corner);

  const split = ({ line, text }: PastedText): CellRow => {
    const mayAlign = keepsSpaces && / {2}|^ ?\S+$/.test(text.trimEnd());
    const placed = mayAlign ? alignedCells(text, labels) : undefined;
    return {
      line,
      text,
      cells: placed ?? text.match(CELL_WORD) ?? [],
      isPlaced: placed !== undefined,
    };
  };

  return {
    heading: { ...heading, cells: labels.map(([label]) => label.trim()), isPlaced: false },
    body: below.map(split),
  };
}

/**
 * Splits a line into cells by its alignment with the headings. Returns undefined unless each part
 * is below a heading of its own, or there is one part for each column.
 */
function alignedCells(
  text: string,
  labels: readonly RegExpExecArray[],
): readonly string[] | undefined {
  const endOf = (part: RegExpExecArray): number => part.index + part[0].length;
  const phrases = [...text.matchAll(PHRASE)];
  if (phrases.length === labels.length) return phrases.map(([phrase]) => phrase);

  for (const parts of [phrases, [...text.matchAll(WORD)]]) {
    const owners = parts.map((part) =>
      labels.filter((label) => label.index < endOf(part) && part.index < endOf(label)),
    );
    const columns = owners.flat();
    if (owners.every(({ length }) => length === 1) && new Set(columns).size === parts.length) {
      return labels.map((label) => parts[columns.indexOf(label)]?.[0] ?? "");
    }
  }

  return undefined;
}
