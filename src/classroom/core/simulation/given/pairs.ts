/** Finds entries that are written as pairs of index and term, which would pass for two terms. */
import { type Result, fail, ok } from "../../../../core/base/index.ts";
import { pairRefusal } from "../inputs/given-logs.ts";
import { isServerName } from "./labels.ts";
import { type PastedText, countsUp } from "./pasted-rows.ts";

interface PairRun extends PastedText {
  readonly first: string;
  /** The part of the line before the pairs. */
  readonly before: string;
}

const BRACKETED_PAIR = /[([{<⟨] ?\d+[ ,;:/|]{1,3}\d+ ?[)\]}>⟩]/;
/** Any numbers in brackets, other than the "(1)" that names a line. */
const BRACKETED = /(?!^\(\d\))[([{<⟨] ?\d[\d ,;:/|]*[)\]}>⟩]/g;
/** One pair, as in "(2, 1)", "2:1", "2,1", "2|1", "2, 1" and "2 1". */
const PAIRS = [
  BRACKETED_PAIR,
  /\b\d+[-:/.@_]\d+\b/,
  /(?<![\w,])\d+,\d+\b(?!,\d)/,
  /(?<![\w|;])\d+[|;]\d+\b(?![|;]\d)/,
  /\b(?<!\d, )\d+, \d+\b(?!, ?\d)/,
  /\b(?<!\d )\d+ \d+\b(?! +\d)/,
];
const FORMS = PAIRS.map((pair) => ({
  pair,
  run: new RegExp(String.raw`${pair.source}(?:[-\s,;|│>→]*${pair.source})+`),
}));
/** Terms are also written so: in groups, as in "1 1 | 2 2". */
const SPACED = /^\d+,? /;
/** Several logs on one line are also written so, as in "[1, 1], [1, 2]". */
const LISTED = /\], ?\[/;

/** Refuses a table of pairs. If they may as well be terms, it returns a note instead. */
export function checkForPairs(lines: readonly PastedText[]): Result<string | false, string> {
  const runs = lines.flatMap((line) => runIn(line) ?? []);
  const mayBeLogs = ({ text, before }: PairRun): boolean =>
    LISTED.test(text) && runs.length === 1 && !isServerName(before.replace(/[:=|,[]/g, "").trim());
  const sure = runs.find((run) => !SPACED.test(run.first) && !mayBeLogs(run));
  if (sure !== undefined) return fail(`Line ${sure.line}: ${pairRefusal(sure.first)}`);

  const doubtful = runs[0] ?? bracketedPairs(lines)[0];
  return ok(
    doubtful !== undefined &&
      `Each number in line ${doubtful.line} is read as a term. If they are pairs of index and term, write only the terms.`,
  );
}

/** The groups of numbers in brackets, if every one is a pair, as in "S1: (1,1)". */
function bracketedPairs(lines: readonly PastedText[]): readonly PastedText[] {
  const groups = lines.flatMap(({ line, text }) =>
    Array.from(text.matchAll(BRACKETED), ([group]) => ({ line, text: group })),
  );
  return groups.every(({ text }) => BRACKETED_PAIR.test(text)) ? groups : [];
}

/** The pairs that end a line's numbers, if their first or their second halves count up. */
function runIn({ line, text }: PastedText): PairRun | undefined {
  for (const { pair, run } of FORMS) {
    const found = run.exec(text);
    if (found === null) continue;

    const before = text.slice(0, found.index);
    const after = text.slice(found.index + found[0].length);

    // Beside groups of other sizes, as in "(1) (2, 2) (3, 3)", the brackets only group terms.
    if (/[([][\d, ]+[)\]][ ,]*$/.test(before) || /^[^\p{L}\d]*\d/u.test(after)) continue;
    const numbers = found[0].match(/\d+/g) ?? [];
    if ([0, 1].some((half) => countsUp(numbers.filter((_, at) => at % 2 === half)))) {
      return { line, text: found[0], first: pair.exec(found[0])?.[0] ?? "", before };
    }
  }

  return undefined;
}
