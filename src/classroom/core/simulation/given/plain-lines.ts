/** Rewrites the ways in which people type a name and its terms as "a: 1 1 2" or "a 1 1 2". */
import { withoutChains } from "./joined-terms.ts";
import { isMixed } from "./mixed-terms.ts";

/** A remark, such as "(crashed)". "(a)" is a name, and "(1, 2)" a mistake. */
export const REMARK = /\((\p{L}{2}[^()]*)\)/gu;
/** A name has at most one number at its end. "S1 1" is a name and a term. */
export const TERM_IN_NAME = /\d +\d+\W*$/;

const LIST_MARK = /^ *(?:[-*•]|\d+\.) +(?=\p{L})/u;
/** A line's only brackets, around a whole log. Round ones must end it, unlike in "L (8): 1". */
const LOG_IN_BRACKETS =
  /^([^[]*)\[([\d\s,;|]*)\](?!.*\[)|^([^:]*:? *)[({]([\d\s,;]*)[)}](?=[ ,;.]*(?:$|\(\p{L}))/u;
const ARROW = /^([^\t|;,":]*?[\p{L}\d)]) *(?:-+>|=>|[→⇒]|=|[–—](?=\d)|(?<! )-(?= ))/u;
/**
 * A name, a space, and terms with one kind of separator, as in "a 1, 1, 2 (crashed)". Nobody types
 * tabs between terms, so a line with them is a spreadsheet's row, whose first cell is the name.
 */
const SPACED_LIST = /^([^\t|;,":]*[^\s|;,":]) +(\d+ *([|;,])(?: *\d+ *\3)* *\d+)[,;]?( *\(.*)?$/;

/** A name, a space, and numbers with commas or spaces between them. */
const MIXED_LIST = /^( *[^\s\d|;,":][^\t|;,":]*?) +(\d[\d ,]*?)[ ,]*(\(\p{L}.*)?$/u;
const NUMBERED_NAME = /\b(?:server|node|follower|peer|replica)$/i;

/** A first cell with a word and a number, as in "east 1,1,2". */
const NUMBERED_CELL = /^[^,;]*\p{L}{2} \d+[,;]/u;

export function plainLines(lines: readonly string[]): readonly string[] {
  const plain = withoutChains(lines.map(withoutMarkup).map(withPlainRemarks)).map(withPlainSigns);
  const isCsv = isSavedCsv(plain);
  return plain.map((line) =>
    isCsv && NUMBERED_CELL.test(line) ? line : withSpacedList(withMixedList(line, plain)),
  );
}

/**
 * Whether a spreadsheet has saved these lines: all have equally many cells, without padding, and
 * one shows that a name has a cell of its own.
 */
function isSavedCsv(lines: readonly string[]): boolean {
  const rows = lines.filter((line) => line.trim() !== "");
  const widths = new Set(rows.map((row) => row.split(/[,;]/).length));
  const hasNameCell = rows.some((row) => /^[^\s,;:]*[,;]/.test(row));
  return widths.size === 1 && hasNameCell && !rows.some((row) => /[,;] /.test(row));
}

/** Evens out what editors do to a line. */
function withoutMarkup(line: string): string {
  return line
    .normalize("NFKC")
    .replace(/[\ufeff\u200b]|\*\*|(?<!`)`(?!`)/g, "")
    .replace(LIST_MARK, "")
    .replace(/(?<=[\d\])}])\. *$/, "");
}

/**
 * Puts each remark in brackets of its own. Figure 7 of the paper has "leader for term 8" in place
 * of a name, and its labels stand to the right.
 */
function withPlainRemarks(line: string): string {
  return line
    .replace(/^([\d ]+) (log index) *$/i, "$2 $1")
    .replace(/^( *)\((\p{L}{2,})\)(?=[: ]+[^\s(]|\t)/u, "$1$2")
    .replace(/^(\W*(?<!\()leader) ((?:\w+ )?term \d+)/i, "$1 ($2)")
    .replace(
      /(?<=[\d\]]) +(?:(?:<-+|←) *(\p{L}{2}[^()]*)|(crashed|leader for term \d+))$/iu,
      " ($1$2)",
    )
    .replace(REMARK, (remark) => remark.replace(/, */g, ")("));
}

/** Puts a colon in place of an arrow, or of the brackets around a log. */
function withPlainSigns(line: string): string {
  return line
    .replace(/^( *\d+)[.)](?= )/, "$1:")
    .replace(/^ *\(?\w\)(?=\d)/, "$& ")
    .replace(/^([^[]*)((?:\[\d+\] *){2,})/, (_, name, boxes: string) => {
      return `${name}[${boxes.replace(/\D+/g, " ")}]`;
    })
    .replace(ARROW, (all, name: string) => (TERM_IN_NAME.test(name) ? all : `${name}:`))
    .replace(LOG_IN_BRACKETS, withoutBrackets);
}

/** Takes a match of `LOG_IN_BRACKETS`. After other terms, "(2)" is left as the mistake that it is. */
function withoutBrackets(all: string, ...groups: readonly (string | undefined)[]): string {
  const isSquare = groups[0] !== undefined;
  const [before = "", terms = ""] = groups.slice(isSquare ? 0 : 2);
  const log = terms.trim() || "-";
  if (TERM_IN_NAME.test(before) || /: *\d/.test(before)) return isSquare ? before + log : all;

  const isName = /^[^\t|;,":]+$/.test(before) && before.trim() !== "";
  return isName ? `${before.replace(/[ –—-]+$/, "")}: ${log}` : before + log;
}

/** Puts a colon before such terms. Their first number ends a name like "Server 1". */
function withMixedList(line: string, all: readonly string[]): string {
  const [, name = "", terms = "", remarks = ""] = MIXED_LIST.exec(line) ?? [];
  if (!isMixed(terms)) return line;

  const namesakes = all.filter((each) => each.startsWith(`${name} `));
  const isNumbered = NUMBERED_NAME.test(name) || namesakes.length > 1;
  const rest = isNumbered ? terms.replace(/^(\d+)[ ,]+/, " $1: ") : `: ${terms}`;
  return `${name}${rest} ${remarks}`;
}

function withSpacedList(line: string): string {
  const [, name = "", terms, , remarks = ""] = SPACED_LIST.exec(line.trimEnd()) ?? [];
  if (terms === undefined || !/\p{L}/u.test(name) || TERM_IN_NAME.test(name)) return line;

  // Without a colon, the first number may still belong to the name, as in "Server 1, 1, 2".
  const colon = / \d+$/.test(name) ? ":" : "";
  return `${name}${colon} ${terms.replace(/\D+/g, " ")}${remarks}`;
}
