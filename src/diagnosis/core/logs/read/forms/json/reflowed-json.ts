/** Repairs JSON lines that `fmt` or a mail program has wrapped at spaces, or run together. */
import { parseJson } from "../../../../../../core/base/index.ts";
import { type LineForm, RecordPlacer, RECORD_LETTERS } from "../line-form.ts";

const BETWEEN = /(?<=\}) +(?=\{")/;

export function reflowedJsonForm(first: readonly string[]): LineForm | undefined {
  const isOpen = (text: string): boolean => text.startsWith('{"') && !text.trimEnd().endsWith("}");
  const open = first.filter(isOpen);
  // If all lines break at the same column, a terminal wrapped them, which is handled elsewhere.
  if (new Set(open.map(({ length }) => length >> 2)).size < 2) return undefined;
  const records = first.join(" ").split(BETWEEN);
  const whole = records.filter((text) => parseJson(text) !== undefined);
  if (2 * whole.length <= Math.max(records.length, open.length)) return undefined;
  const placer = new RecordPlacer();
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
      record += record === "" ? piece : ` ${piece}`;
      const isWhole = piece.endsWith("}") && parseJson(record) !== undefined;
      if (isWhole || !record.startsWith('{"') || record.length > RECORD_LETTERS) finish();
    }
  }, finish);
  const widths = first.map((text) => (text.includes(" ") ? text.length : 0));
  return { ...form, wrapsAt: widths.reduce((most, width) => Math.max(most, width)) };
}
