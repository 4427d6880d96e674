/** Fits the parts of a short answer into twelve lines of a terminal. */
import { displayText, sumOf, widthOf, wrapWords } from "#viewer/core/base/index.ts";

export interface Part {
  readonly text: string;
  /**
   * Decides how the text is shortened. A quote loses its middle; a command is whole or left out.
   */
  readonly form: "sentences" | "quote" | "command";
  /** How many lines the part gets in any case, and how many if there is room. */
  readonly lines: readonly [least: number, most: number];
}

const MOST_LINES = 12;
const NARROW = 80;
const WIDE = 100;
const TEXT_LIMIT = 2_000;

/** The lines of each part. Earlier parts get spare room first. */
export function fittedLines(parts: readonly Part[], columns?: number): readonly string[][] {
  const clean = parts.map((part) => ({ ...part, text: cleanText(part.text) }));
  const narrow = Math.max(NARROW / 2, Math.min(NARROW, columns ?? NARROW));
  const least = clean.map((part) =>
    rowsOf(linesOf(cutTo(part, part.lines[0], narrow), narrow), narrow),
  );
  let spare = MOST_LINES - sumOf(least);

  const cut = clean.map((part, index) => {
    spare += least[index] ?? 0;
    const fitting = cutTo(part, Math.min(part.lines[1], spare), narrow);
    spare -= rowsOf(linesOf(fitting, narrow), narrow);
    return fitting;
  });

  // Piped output has no known width, so it must also fit when a narrow terminal wraps it.
  const wide = compactLines(cut, Math.max(narrow, Math.min(WIDE, columns ?? WIDE)));
  const fits = rowsOf(wide.flat(), columns ?? NARROW) <= MOST_LINES;
  return fits ? wide : compactLines(cut, narrow);
}

/** A command joins the line before it, and a quote loses some words, where that saves a line. */
function compactLines(parts: readonly Part[], columns: number): readonly string[][] {
  const all: string[][] = [];
  for (const part of parts) {
    const isNearly = part.form === "quote" && widthOf(part.text) < 1.3 * columns;
    const lines = linesOf(isNearly ? cutTo(part, 1, columns) : part, columns);
    const before = part.form === "command" && lines.length > 0 ? (all.at(-1) ?? []) : [];
    const joined = `${before[0]?.replace(/\.$/, ":")}${lines[0]}`;
    const joins = before.length === 1 && !joined.includes(". ") && widthOf(joined) <= columns;
    if (joins) before[0] = joined;
    all.push(joins ? [] : lines);
  }

  return all;
}

function cleanText(text: string): string {
  return displayText(text.replaceAll("\t", " "), TEXT_LIMIT).trim();
}

function cutTo(part: Part, rows: number, columns: number): Part {
  const fits = (text: string): boolean =>
    rowsOf(linesOf({ ...part, text }, columns), columns) <= rows;
  if (fits(part.text)) return part;
  if (part.form !== "command") {
    for (const text of shorterTexts(part, rows * columns)) if (fits(text)) return { ...part, text };
  }
  return { ...part, text: "" };
}

/** Yields ever shorter versions of a text, the best one first. */
function* shorterTexts({ text, form }: Part, most: number): Generator<string> {
  for (const end of form === "sentences" ? [/\. /g, /(?<=.{60}): /g] : []) {
    for (const { index } of [...text.matchAll(end)].toReversed()) yield `${text.slice(0, index)}.`;
  }

  const letters = Array.from(text);
  for (let length = Math.min(most, letters.length); length > 20; length -= 4) {
    // Keep the end of a quoted line too, because that is where the error is.
    const tail = form === "quote" ? letters.slice(-Math.round(length / 3)) : [];
    const head = letters.slice(0, length - tail.length).join("");
    const ends = [head.replace(/ \S{0,30}$/, ""), tail.join("").replace(/^\S{0,30} /, "")];
    yield ends.join(" … ").replaceAll("… …", "…").trim();
  }
}

function linesOf({ text, form }: Part, columns: number): string[] {
  if (text === "") return [];
  if (form === "command") return [`  ${text}`];

  const [lead, indent] = form === "quote" ? ["  ", "    "] : ["", ""];
  // A wider gap stays, such as the one between a quote's place and its text.
  const words = text.replace(/\s{2,}/g, "  ").match(/(?:(?<= ) )?\S+/g) ?? [];
  return wrapWords(words, columns, lead, indent);
}

function rowsOf(lines: readonly string[], columns: number): number {
  return lines.reduce((rows, line) => rows + Math.ceil(widthOf(line) / columns), 0);
}
