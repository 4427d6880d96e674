/** Picks the lines to show for a problem. */
import { groupBy } from "#viewer/core/base/index.ts";
import { type Evidence, type Explanation, ownLine } from "#viewer/core/protocol/index.ts";
import type { LinePlace } from "../read/log-reader.ts";
import type { LogHistory, TimedSign } from "../history/log-history.ts";
import { countIn } from "../history/links.ts";
import { isUndated } from "../read/log-time.ts";
import { shortened } from "../read/signs/sign-log.ts";
import { saidOf, textOf, withoutNumbers, type Wording } from "../read/records/wording.ts";
import type { Lookup } from "../history/lookup.ts";

const QUOTE_LIMIT = 300;

/**
 * Picks up to two lines to quote, one for each of the most informative kinds of line. `isSource`
 * marks the signs that the problem's sentence was made from, which come first.
 */
export function evidenceOf(
  signs: readonly TimedSign[],
  lookup: Lookup,
  isSource: (sign: TimedSign) => boolean = () => false,
): readonly Evidence[] {
  const shapes = groupBy(signs, (sign) =>
    saidOf(sign)
      .replaceAll(/(?<![\w.:-])[\w.:-]*\d[\w.:-]*/g, "")
      .slice(0, 200),
  );

  // A crash is logged by the program, and then once more by its runtime.
  const isEcho = (sign: TimedSign): boolean =>
    shapes.size > 1 && saidOf(sign).startsWith("panic: ");

  return [...shapes.values()]
    .filter(([first]) => !isEcho(first))
    .toSorted(
      (a, b) =>
        +b.some(isSource) - +a.some(isSource) ||
        weightOf(b[0]) - weightOf(a[0]) ||
        countIn(b) - countIn(a),
    )
    .slice(0, 2)
    .map((same) => {
      const longest = same.reduce(
        (a, b) => ((b.sign.forMs ?? 0) > (a.sign.forMs ?? 0) ? b : a),
        same.find(isSource) ?? same[0],
      );
      const note = noteOf(longest, same, signs, lookup);
      return { ...quoted(longest, longest.at, lookup.history), ...(note && { note }) };
    });
}

function placeOf({ file, line }: LinePlace, { objectFiles }: LogHistory) {
  return objectFiles.has(file) ? { file, line, isObject: true as const } : { file, line };
}

export function placesOf(lines: readonly LinePlace[], logs: LogHistory): Explanation["evidence"] {
  return lines.map((line) => placeOf(line, logs));
}

export function quoted(sign: Wording & LinePlace, at: number, history: LogHistory): Evidence {
  const said = saidOf(sign);
  const words = { text: ownLine(textOf(sign), said), quote: shortened(said, QUOTE_LIMIT) };
  return { ...placeOf(sign, history), ...words, ...(!isUndated(at) && { at }) };
}

function weightOf({ sign: { isFatal, basis, fault, detail, address } }: TimedSign): number {
  if (isFatal) return 9;
  if (basis !== undefined) return basis === "supporting" ? 0 : 1;
  return 2 + (fault === undefined || fault === "closed" ? 0 : 2) + ((detail ?? address) ? 1 : 0);
}

function noteOf(
  shown: TimedSign,
  same: readonly TimedSign[],
  signs: readonly TimedSign[],
  lookup: Lookup,
): string | undefined {
  const all = countIn(same);
  const logs = new Set(same.map(({ source }) => source)).size;
  const said = withoutNumbers(saidOf(shown));
  const isOther = (each: TimedSign): boolean =>
    each.isMixed || withoutNumbers(saidOf(each)) !== said;
  if (same.some(isOther) && shown.sign.forMs === undefined) {
    return `one of ${all.toLocaleString("en")} related lines${logs > 1 ? ` in ${logs} logs` : ""}`;
  }

  if (all === 1 && shown.sign.isUndated && !isUndated(shown.at)) return "or later";
  // If times are in whole seconds, we can't tell that this line is the last of its log.
  const isLast = shown.at >= lookup.endOf(shown.by) && shown.at % 1_000 > 0 && !isUndated(shown.at);
  if (all === 1) return shown.sign.isFatal && isLast ? "its last line" : undefined;

  const times = all.toLocaleString("en");
  const like = signs.some(({ sign }) => (sign.forMs ?? 0) > (shown.sign.forMs ?? 0));
  if (shown.sign.forMs !== undefined) return `the longest of ${times}${like ? " like it" : ""}`;

  // The count is a lower bound if the member has a mixed run of lines, which may hide more repeats.
  const isAll = !signs.some((other) => other.isMixed && other.by === shown.by);
  return `${isAll ? "" : "at least "}${times} times${logs > 1 ? ` in ${logs} logs` : ""}`;
}
