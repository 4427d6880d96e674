/** Reads a table of logs as people type it, or copy it from a quiz, a spreadsheet or Markdown. */
import { type Result, fail, listOf, ok } from "../../../../core/base/index.ts";
import { MAX_VOTERS } from "../inputs/setup.ts";
import { gridsOf } from "./cells.ts";
import { withoutFurtherColumns } from "./further-columns.ts";
import {
  GIVEN_LIMITS,
  type GivenLogs,
  brokenRuleIn,
  nameInSentence,
  termOf,
} from "../inputs/given-logs.ts";
import { CRASHED, INDEX_LABEL, NO_ENTRY } from "./labels.ts";
import { namelessQuestion, quoted, sentences } from "./notes.ts";
import { type TableLayout, type PastedRow, countsUp, linesIn } from "./pasted-rows.ts";
import { layoutByColumns } from "./server-columns.ts";
import { layoutByRows } from "./server-rows.ts";

export interface NamedLogs {
  readonly names: readonly string[];
  readonly logs: GivenLogs;
  /** The servers that are down, counted from 0. */
  readonly crashed?: readonly number[];
}

/**
 * Returns the logs, with a note on all that was skipped or assumed. Or it returns a sentence on what
 * can't be read, or on the rule of Raft that the logs break.
 */
export function readLogTable(text: string): Result<NamedLogs & { note: string }, string> {
  if (text.length > GIVEN_LIMITS.text) {
    return fail(`A table has at most ${GIVEN_LIMITS.text} characters.`);
  }

  const layout = layoutOf(text);
  if (!layout.ok) return layout;

  const { servers, header, notes } = layout.value;
  if (servers.length === 0) return fail("Type a line of terms for each server, such as 1 1 2.");

  if (servers.length > MAX_VOTERS) {
    return fail(
      `A cluster has at most ${MAX_VOTERS} servers, but here are ${servers.length} logs.`,
    );
  }

  const read = logsIn(servers, header);
  if (!read.ok) return read;

  const { logs } = read.value;
  const names = servers.map(({ name }, at) => name || `S${at + 1}`);
  const doubts = [...layout.value.doubts, digitsHint(logs), read.value.note];
  const twice = names.find((name, at) => names.indexOf(name) < at);
  const nameless = servers.find(({ name }, at) => name === "" && names[at] === twice);
  if (nameless !== undefined) return fail(namelessQuestion(nameless));

  if (twice !== undefined) {
    return fail(sentences([`Two servers are called ${twice}. Give each its own name.`, ...doubts]));
  }

  const broken = brokenRuleIn(logs, namesAsTyped(servers));
  if (broken !== undefined) {
    const stray = strayRowIn(layout.value, logs);
    if (stray === undefined) return fail(sentences([broken, ...doubts]));
    return fail(
      `Is ${quoted(stray)} in line ${stray.line} a server’s log? If not, delete it. As a log, it doesn’t fit: ${broken}`,
    );
  }

  const crashed = servers.flatMap(({ remarks }, server) =>
    remarks.some((remark) => CRASHED.test(remark)) ? [server] : [],
  );
  const down = names.filter((_, server) => crashed.includes(server)).map(nameInSentence);

  const note = sentences([
    ...notes,
    ...doubts,
    down.length > 0 && `${listOf(down)} will be down.`,
    servers.some(({ remarks }) => remarks.some((remark) => !CRASHED.test(remark))) &&
      'Remarks other than "crashed" have no effect.',
  ]);

  return ok({ names, logs, crashed, note });
}

export function writeLogTable({ names, logs, crashed = [] }: NamedLogs): string {
  const lines = logs.map((log, at) => `${names[at] ?? `S${at + 1}`}: ${log.join(" ") || "-"}`);
  return lines.map((line, at) => (crashed.includes(at) ? `${line} (crashed)` : line)).join("\n");
}

function layoutOf(text: string): Result<TableLayout, string> {
  const lines = linesIn(text);
  for (const grid of gridsOf(lines)) {
    const columns = layoutByColumns(grid, lines);
    if (columns !== undefined) return columns;
    const narrowed = withoutFurtherColumns(grid, lines);
    if (narrowed !== undefined) return narrowed.ok ? layoutByRows(narrowed.value) : narrowed;
  }
  return layoutByRows({ lines, further: [] });
}

/** Finds a doubtful row that breaks a rule of Raft when it is added to the certain logs. */
function strayRowIn({ servers, doubtful }: TableLayout, logs: GivenLogs): PastedRow | undefined {
  const plain = servers.filter((row) => !doubtful.includes(row));
  const breakRule = (rows: readonly PastedRow[]): boolean =>
    brokenRuleIn(
      rows.map((row) => logs[servers.indexOf(row)] ?? []),
      [],
    ) !== undefined;
  return breakRule(plain) ? undefined : doubtful.find((row) => breakRule([...plain, row]));
}

/**
 * The servers' names for error messages. A log without a name is called "Line 3" or "Log 3",
 * because the user has not seen its default name yet.
 */
function namesAsTyped(servers: readonly PastedRow[]): readonly string[] {
  const haveOwnLines = new Set(servers.map(({ line }) => line)).size === servers.length;
  return servers.map(
    ({ name, line }, at) => name || (haveOwnLines ? `Line ${line}` : `Log ${at + 1}`),
  );
}

/** A hint for a term such as "112", which may be three terms that have lost their spaces. */
function digitsHint(logs: GivenLogs): string | false {
  const term = logs.flat().find((each) => each > 9 && /^1*2*3*4*5*6*7*8*9*$/.test(String(each)));
  if (term === undefined || logs.some((log) => log.length > 1)) return false;
  const spaced = String(term).split("").join(" ");
  return `${term} is read as the term of one entry. Is each digit an entry? Then write ${spaced}.`;
}

function logsIn(
  servers: readonly PastedRow[],
  header: PastedRow | undefined,
): Result<{ logs: GivenLogs; note?: string }, string> {
  const indexed = servers.find(({ indexes }) => indexes.length > 0);
  const start = Number(header?.words[0] ?? indexed?.indexes[0] ?? 1);
  const shown: (readonly number[])[] = [];
  for (const row of servers) {
    const terms = termsIn(row);
    if (!terms.ok) return fail(`Line ${row.line}: ${terms.error}`);
    const { indexes, words } = row;
    const isInOrder = indexes.length === words.length && countsUp([start - 1, ...indexes]);
    if (indexes.length > 0 && !isInOrder) {
      return fail(`Line ${row.line}: the indexes of its entries must count up from ${start}.`);
    }
    shown.push(terms.value);
  }

  const whole = fromIndexOne(shown, start);
  if (whole.ok) return whole;

  return fail(
    `The indexes ${header ? `in line ${header.line} ` : ""}begin at ${start}, but ${whole.error}. ` +
      `Delete ${header ? "that line" : "the indexes"} to count from 1.`,
  );
}

/**
 * Pads logs that are shown from index `start` on, so that they begin at 1. They must share their
 * first entry: then they agree before it, and the terms of the padding don't matter.
 */
function fromIndexOne(
  shown: GivenLogs,
  start: number,
): Result<{ logs: GivenLogs; note?: string }, string> {
  if (start === 1) return ok({ logs: shown });
  if (start < 1 || !Number.isInteger(start)) return fail("a log begins at 1");

  const term = shown[0]?.[0];
  if (term === undefined || shown.some(([first]) => first !== term)) {
    return fail("the logs don’t share that entry, so they may differ before it");
  }

  const { entries } = GIVEN_LIMITS;
  if (shown.some((log) => start - 1 + log.length > entries)) {
    const note = `A log has at most ${entries} entries, so your index ${start} is entry 1 here.`;
    return ok({ logs: shown, note });
  }

  return ok({
    logs: shown.map((log) => [...Array.from({ length: start - 1 }, () => term), ...log]),
    note: `The entries before index ${start} are taken to be from term ${term}.`,
  });
}

function termsIn({ name, words }: PastedRow): Result<readonly number[], string> {
  const { entries, name: longest } = GIVEN_LIMITS;
  if (words.length > entries) return fail(`a log has at most ${entries} entries.`);
  if (INDEX_LABEL.test(name)) return fail("a table has one row of indexes, which count up from 1.");

  const terms: number[] = [];
  for (const [at, word] of words.entries()) {
    if (NO_ENTRY.test(word)) return fail(`entry ${at + 1} is missing, but a log has no gaps.`);
    const term = termOf(word);
    if (!term.ok) return term;
    terms.push(term.value);
  }

  return name.length > longest ? fail(`a name has at most ${longest} characters.`) : ok(terms);
}
