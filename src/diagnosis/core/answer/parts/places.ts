/** Formats references to log lines, and counts of lines. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { Place } from "../report.ts";
import { fileName } from "../../logs/index.ts";

export interface PlaceRange extends Place {
  readonly lastLine?: number;
}

/** Formats a place so that editors can open it: “etcd-1.log:7”, “etcd-2.log:1985 to 2760”. */
export function placeText({ file, line, isObject, lastLine = line }: PlaceRange): string {
  const last = lastLine > line ? ` to ${lastLine}` : "";
  return `${fileName(file)}${isObject ? ", object " : ":"}${line}${last}`;
}

/** The heading above a quoted line: its place, if it has one, and the notes. */
export function quoteHead(place: Partial<Place>, ...notes: (string | false | undefined)[]): string {
  const { file, line } = place;
  const where = file !== undefined && line !== undefined && placeText({ ...place, file, line });
  return [where, ...notes].filter(Boolean).join(", ");
}

/** Reduces places to one range per file, from the first line to the last. */
export function placeRanges(places: readonly Place[]): readonly PlaceRange[] {
  return [...groupBy(places, ({ file }) => file).values()].map((own) => {
    const [{ file, isObject }] = own;
    const line = own.reduce((least, each) => Math.min(least, each.line), Infinity);
    const lastLine = own.reduce((most, each) => Math.max(most, each.line), 0);
    return { file, line, ...(isObject && { isObject }), lastLine };
  });
}

/** Formats a count as “once” or “7,380 times”. */
export function timesText(count: number): string {
  return count === 1 ? "once" : `${count.toLocaleString("en")} times`;
}
