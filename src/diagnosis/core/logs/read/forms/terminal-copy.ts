/** Repairs text copied from a terminal or an email, whose long lines were wrapped or cut off. */
import { CUT_MARK } from "../search/line-block.ts";
import { type LineForm, RecordPlacer, RECORD_LETTERS } from "./line-form.ts";
import { marginOf, withoutMargin, withoutPadding } from "./padding.ts";

const WIDTH = { least: 40, most: 400 } as const;
const SHAPE_LETTERS = 12;
const TIME = /\d:\d\d:\d\d|^.{0,6}\{"|^\d{10,19}\b/;
/**
 * Lines that never continue the previous one: a banner, a panic, an ellipsis, a Raft line of etcd
 * 3.4, or a whole JSON object or CSV row.
 */
const OWN_LINE =
  /^(?:==> |panic: |\t|\.\.\.$|raft\d{4}\/|\{".*\} *$| +\],?$|"[\w.-]+","(?![^"]*":).*"$)/;
const SYSLOG = /^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \S+ [\w.-]+\[\d+\]: /;
/** A line of Go's or Java's stack trace, whose tabs a copy may have turned into spaces. */
const STACK_FRAME = new RegExp(
  String.raw`^(?:goroutine \d+ \[|(?: +|/)\S+\.go:\d+| +at [\w.$/]+\(|` +
    String.raw`[\w./-]+\.(?:\(\*\w+\)\.)?\w+\((?:\{?0x|\)$|\.{3}))`,
);
/** The first line of Java's stack trace, which a logger prints below its message. */
const EXCEPTION = /^(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error)(?::|$)/;
/** A pager's mark at the end of a cut line. Excludes `=>` and the end of an Erlang process id. */
const PAGER_MARK = /(?:[^\d=][$…]|(?<!\W=|<\d+(?:\.\d+){2,4})>)$/;
/** A stricter `PAGER_MARK` for when only one line has it: a final `>` that closes no `<`. */
const LONE_MARK = /^(?:[^<]|<[^<>]*>)*(?:[^<=>-]|\w=|[\w ]-)>$/;
/** A Markdown fence or a shell prompt, which ends the pasted output. */
const END_OF_COPY = /^(?:```|\$(?: |$)|\[?[\w.-]+@[^$#]{1,200}[$#](?: |$))/;
const PASTE_LINES = 40;
/** Some terminals fill each line with spaces up to their width. */
const PADDING = "    ";

export function terminalCopyForm(first: readonly string[]): LineForm | undefined {
  const lines = first.filter((text) => text.trim() !== "");
  const margin = addedMarginOf(lines);
  const bare = (some: readonly string[]) => some.map((text) => withoutMargin(text, margin));

  const form = formOf(bare(lines));
  return form && { ...form, needsPadding: true, add: (more) => form.add(bare(more)) };
}

/**
 * The spaces that were added to every line. If the lines were filled to one width, a single space
 * may instead be the last character before a fold.
 */
function addedMarginOf(lines: readonly string[]): number {
  const margin = marginOf(lines);
  const areFilled = lines.every(({ length }) => length === lines[0]?.length);
  return areFilled && margin === 1 ? 0 : margin;
}

/** Whether the line's own text reaches `width`. A pager may cut a line just after a space. */
function fills(text: string, width: number): boolean {
  return text.length === width && !text.endsWith("  ");
}

function formOf(lines: readonly string[]): LineForm | undefined {
  const width = lines.reduce((most, { length }) => Math.max(most, length), 0);
  if (width < WIDTH.least || width > WIDTH.most || !TIME.test(lines.join("\n"))) return undefined;

  const begins = beginningTest(lines, width);
  const broken = lines.filter((text, at) => {
    const next = lines[at + 1];
    return next !== undefined && !begins(next) && overflows(text, next, width);
  });

  const continued = lines.filter((text) => !begins(text));
  const full = broken.filter(({ length }) => length >= width - 1);

  // Evidence of wrapping needs different lines that break at the same width. Banners and stack
  // traces continue after lines of any length, and one repeated line proves nothing.
  const differ = (some: readonly string[]): boolean => new Set(some.map(shapeOf)).size >= 2;
  const areEven =
    full.length > 1 &&
    broken.every(({ length }) => length === width) &&
    new Set(full.map((text) => text.replaceAll(/[\da-f]/g, ""))).size > 1;

  const areAll =
    (areEven || broken.some(isOpen)) &&
    broken.length === continued.length &&
    !continued.some((text) => TIME.test(text));
  if ((areAll || differ(full)) && 2 * full.length > broken.length) {
    return wrapped(width, begins, true);
  }

  if (areAll || (differ(broken) && 2 * broken.length > continued.length)) {
    return wrapped(width, begins, false);
  }

  const widest = lines.filter((text) => fills(text, width));
  const endings = new Set(widest.map((text) => shapeOf(text.slice(-2 * SHAPE_LETTERS))));
  const mark = widest.length >= 2 ? PAGER_MARK : LONE_MARK;

  const isMarked =
    (widest.every((text) => /[>$…]$/.test(text)) && widest.some((text) => mark.test(text))) ||
    // In a short paste one marked line is enough, since an uncut line may have the same width.
    widest.some((text) => LONE_MARK.test(text) && TIME.test(text) && lines.length < PASTE_LINES);

  const isCut = endings.size >= 4 && widest.length >= lines.length / 5;
  if (isMarked || isCut) return cutOff(width);

  // Only warn here: the text after a paste's longest line could also be the author's remark.
  const mayWrap = lines.length < PASTE_LINES && full.length > 0 && full.length === continued.length;
  const standsAlone = (text: string): boolean =>
    TIME.test(text) || END_OF_COPY.test(text) || EXCEPTION.test(text);
  const isDoubtful = mayWrap && !continued.map(withoutPadding).some(standsAlone);

  return isDoubtful ? { ...cutOff(Infinity), mayWrap } : undefined;
}

/** Whether a line ends inside quotes or braces, or with the space at which `fold -s` breaks. */
function isOpen(text: string): boolean {
  const count = (sign: string): number => text.split(sign).length - 1;
  return count('"') % 2 === 1 || count("{") > count("}") || /[,:] $/.test(text);
}

function shapeOf(text: string): string {
  return text
    .replaceAll(/\p{L}+/gu, "a")
    .replaceAll(/\d+/g, "0")
    .replaceAll(/ +/g, " ");
}

/**
 * Returns a test of whether a line begins a new record. It learns how records begin from the
 * timestamped lines that follow a short line, since those can't be continuations.
 */
function beginningTest(lines: readonly string[], width: number): (text: string) => boolean {
  const beginning = (text: string): string =>
    shapeOf(text.slice(0, 4 * SHAPE_LETTERS))
      .replace(/a(?:-a)+/, "a-a")
      .slice(0, 5);

  const sure = lines.filter((text, at) => at === 0 || !overflows(lines[at - 1] ?? "", text, width));
  const first = lines[0]?.slice(0, SHAPE_LETTERS) ?? "";
  const shapes = new Set(sure.filter((text) => TIME.test(text)).map(beginning));

  const begins = (text: string): boolean =>
    OWN_LINE.test(text) ||
    SYSLOG.test(text) ||
    STACK_FRAME.test(text) ||
    (TIME.test(text) && (shapes.has(beginning(text)) || text.startsWith(first)));

  return (text) => begins(withoutPadding(text));
}

/** Whether the first word of `next` would not have fitted at the end of `text`. */
function overflows(text: string, next: string, width: number): boolean {
  const [word = ""] = next.split(/\s/, 1);
  return text.trimEnd().length + 1 + word.length >= width;
}

/**
 * Joins lines that were wrapped at `width`. With `isAnywhere`, lines break even within words, and a
 * trailing space may have been dropped.
 */
function wrapped(width: number, begins: (text: string) => boolean, isAnywhere: boolean): LineForm {
  const placer = new RecordPlacer();
  let record = "";
  let last = "";
  let line = 0;

  const finish = (): void => {
    if (record !== "") placer.put(record, line);
    record = "";
  };

  const form = placer.form((text) => {
    const isFull = isAnywhere
      ? last.length >= width - 2 && !last.endsWith(PADDING)
      : overflows(last, text, width);
    if (record !== "" && record.length < RECORD_LETTERS && isFull && text !== "" && !begins(text)) {
      const isInWord = isAnywhere
        ? last.length >= width
        : last.length === width && !last.includes(" ");
      const rest = record.startsWith("> ") ? text.replace(/^> /, "") : text;
      record += isInWord || last.endsWith(" ") ? rest : ` ${rest}`;
    } else {
      finish();
      record = text;
      line = placer.line;
    }

    last = text;
    if (isAnywhere && text.length < width - 2) finish();
  }, finish);

  return { ...form, wrapsAt: width };
}

/**
 * Marks the lines that were cut off at `width`, and drops their last word, which may be partial.
 */
function cutOff(width: number): LineForm {
  const placer = new RecordPlacer();
  const whole = (text: string): string => text.slice(0, text.search(/[ ,][^ ,]*$|$/)) + CUT_MARK;
  return placer.form((text) => placer.put(fills(text, width) ? whole(text) : text));
}
