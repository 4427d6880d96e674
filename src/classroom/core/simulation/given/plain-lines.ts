/** Rewrites the ways in which people type a name and its terms as "a: 1 1 2" or "a 1 1 2". */
import { withoutChains } from "./joined-terms.ts";

/** A remark, such as "(crashed)". "(a)" is a name, and "(1, 2)" a mistake. */
export const REMARK = /\((\p{L}{2}[^()]*)\)/gu;
/** A name has at most one number at its end. "S1 1" is a name and a term. */
export const TERM_IN_NAME = /\d +\d+\W*$/;

const LIST_MARK = /^ *(?:[-*•]|\d+\.) +(?=\p{L})/u;
/** A line's only brackets, around a whole log. Round ones must end it, unlike in "L (8): 1". */
const LOG_IN_BRACKETS =
  /^([^[]*)\[([\d\s,;|]*)\](?!.*\[)|^([^:]*:? *)[({]([\d\s,;]*)[)}](?=[ ,;.]*(?:$|\(\p{L}))/u;
const ARROW = /^([^\t|;,":]*?[\p{L}\d)]) *(?:-+>|=>|[→⇒]|=|[–—](?=\d)|(?<! )-(?= ))/u;
/** A name, a space, and terms with one kind of separator, as in "a 1, 1, 2 (crashed)". */
const SPACED_LIST = /^([^\t|;,":]*[^\s|;,":]) +(\d+ *([\t|;,])(?: *\d+ *\3)* *\d+)[,;]?( *\(.*)?$/;
/** A row of cells: "a,1,1", or one with an empty cell. In "a 1 | 1", the first term has no cell. */
const CELLS = /^[^\t|;,:]*(?<! \d+ *)[\t|;,] *(?:\d+ *(?:[\t|;,]|$)|$)|[\t|;,]{2}/;

export function plainLines(lines: readonly string[]): readonly string[] {
  const plain = withoutChains(lines.map(withoutMarkup).map(withPlainRemarks)).map(withPlainSigns);
  const named = plain.filter((line) => /^\W*\p{L}/u.test(line));

  // Among rows of cells, "Server 1,1,2" is one too.
  return named.some((line) => CELLS.test(line)) ? plain : plain.map(withSpacedList);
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

function withSpacedList(line: string): string {
  const [, name = "", terms, , remarks = ""] = SPACED_LIST.exec(line.trimEnd()) ?? [];
  if (terms === undefined || !/\p{L}/u.test(name) || TERM_IN_NAME.test(name)) return line;

  // Without a colon, the first number may still belong to the name, as in "Server 1, 1, 2".
  const colon = / \d+$/.test(name) ? ":" : "";
  return `${name}${colon} ${terms.replace(/\D+/g, " ")}${remarks}`;
}
