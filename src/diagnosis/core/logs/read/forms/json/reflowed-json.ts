/** Repairs JSON lines that `fmt` or a mail program has wrapped at spaces, or run together. */
import { parseJson } from "#viewer/core/base/index.ts";
import { type LineForm, RecordPlacer, RECORD_LETTERS } from "../line-form.ts";
import { marginOf, withoutMargin, withoutPadding } from "../padding.ts";

const BETWEEN = /(?<=\}) +(?=\{")/;

const isOpen = (text: string): boolean => text.startsWith('{"') && !text.trimEnd().endsWith("}");

function endInOneColumn(lines: readonly string[]): boolean {
  return new Set(lines.map(({ length }) => length >> 2)).size < 2;
}

/**
 * Whether a terminal wrapped the records, all at the same column. A space before such a fold is
 * part of the record, but if most lines end in several, they were only filled up to that column.
 */
function areFolded(padded: readonly string[]): boolean {
  const open = padded.filter(isOpen);
  if (endInOneColumn(open.map(withoutPadding))) return true;

  const margin = marginOf(padded.filter((text) => text.trim() !== ""));
  const filled = open.filter((text) => withoutMargin(text, margin).endsWith("  "));
  return endInOneColumn(open) && 2 * filled.length <= open.length;
}

/**
 * The width at which `fold -s` has split words that were too long. Unlike `fmt`, it leaves a space
 * at each other break. A space at the end of another line, such as a prompt, shows nothing.
 */
function wordLimitOf(padded: readonly string[]): number | undefined {
  const width = padded.reduce((most, { length }) => Math.max(most, length), 0);
  const broken = padded.filter((text) => isOpen(text) && text.length < width);
  const spaced = broken.filter((text) => text.endsWith(" "));
  return 2 * spaced.length > broken.length ? width : undefined;
}

/** `padded` are the file's first lines, with the spaces at their ends. */
export function reflowedJsonForm(padded: readonly string[]): LineForm | undefined {
  // A terminal's folds are handled elsewhere.
  if (areFolded(padded)) return undefined;

  const first = padded.map(withoutPadding);
  const open = first.filter(isOpen);
  const records = first.join(" ").split(BETWEEN);
  const whole = records.filter((text) => parseJson(text) !== undefined);
  if (2 * whole.length <= Math.max(records.length, open.length)) return undefined;

  const wordLimit = wordLimitOf(padded);
  const placer = new RecordPlacer();
  let gap = " ";
  let record = "";
  let line = 0;

  const finish = (): void => {
    if (record !== "") placer.put(record, line);
    record = "";
  };

  const form = placer.form((text) => {
    for (const piece of text.split(BETWEEN)) {
      if (piece.startsWith('{"')) finish();
      if (record === "") line = placer.line;
      record += record === "" ? piece : gap + piece;
      const isWhole = piece.endsWith("}") && parseJson(record) !== undefined;
      if (isWhole || !record.startsWith('{"') || record.length > RECORD_LETTERS) finish();
    }
    gap = text.length === wordLimit ? "" : " ";
  }, finish);

  const widths = first.map((text) => (text.includes(" ") ? text.length : 0));
  return { ...form, wrapsAt: widths.reduce((most, width) => Math.max(most, width)) };
}
