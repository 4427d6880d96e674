/** Reads a table of logs, with a row or a column for each server. */
import { type Result, fail, listOf, ok, plural } from "#viewer/core/base/index.ts";
import {
  GIVEN_LIMITS,
  type GivenLogs,
  QUOTED_LETTERS,
  brokenRuleIn,
  nameInSentence,
  termOf,
} from "../inputs/given-logs.ts";
import { MAX_VOTERS } from "../inputs/setup.ts";
import { findDoubts } from "./doubts.ts";
import { RANGE } from "./joined-terms.ts";
import { mayBePairs } from "./mixed-terms.ts";
import {
  type LineFault,
  NO_ENTRY,
  type ServerCells,
  type TableLayout,
  layOut,
} from "./table-layout.ts";
import { tableLinesIn } from "./table-lines.ts";

export interface NamedLogs {
  readonly names: readonly string[];
  readonly logs: GivenLogs;
  /** The servers that are down, counted from 0. */
  readonly crashed?: readonly number[];
}

const FORM = "Write a line for each server, such as S1: 1 1 2, or S2: - for an empty log.";
const UNFIT = "Read that way, the logs don’t fit together.";
const CRASHED = /^(?:crashed|down|dead|offline)$/i;

/**
 * Returns the logs, with a note on all that was skipped or assumed. Or it names the line that can't
 * be read and shows the form, or says which rule of Raft the logs break.
 */
export function readLogTable(text: string): Result<NamedLogs & { note: string }, string> {
  if (text.length > GIVEN_LIMITS.text) {
    return fail(`A table has at most ${GIVEN_LIMITS.text} characters.`);
  }

  const layout = layOut(tableLinesIn(text));
  const { servers, indexes } = layout;
  const read = servers.map((server) => termsIn(server, layout));
  const faults = [...layout.faults, ...read.flatMap((terms) => (terms.ok ? [] : terms.error))];
  const [first] = faults.toSorted((a, b) => a.line - b.line);
  if (first !== undefined) return fail(`Line ${first.line}${first.text} ${FORM}`);

  if (servers.length === 0) return fail(FORM);
  if (servers.length > MAX_VOTERS) {
    return fail(
      `A cluster has at most ${MAX_VOTERS} servers, but here are ${servers.length} logs.`,
    );
  }

  const shown = read.flatMap((terms) => (terms.ok ? [terms.value] : []));
  const start = Number(indexes[0]?.text ?? 1);
  const whole = fromIndexOne(shown, start);
  if (!whole.ok) {
    return fail(
      `Line ${indexes[0]?.line}: the indexes begin at ${start}, but ${whole.error}. ` +
        "Delete the indexes to count from 1.",
    );
  }

  const { logs } = whole.value;
  const doubts = findDoubts(layout, shown);
  const notes = [...doubts.map(({ note }) => note), whole.value.note];
  const typedNames = servers.map(({ name, line }) => name || `Line ${line}`);
  const broken = brokenRuleIn(logs, typedNames);
  if (broken !== undefined) {
    const ofForm = doubts.find(({ otherwise }) => otherwise && !brokenRuleIn(otherwise, []));
    return fail(ofForm ? `${ofForm.note} ${UNFIT} ${FORM}` : sentences([broken, ...notes]));
  }

  const names = servers.map(({ name }, at) => name || `S${at + 1}`);
  const crashed = servers.flatMap(({ remarks }, server) =>
    remarks.some((remark) => CRASHED.test(remark)) ? [server] : [],
  );
  const down = names.filter((_, server) => crashed.includes(server)).map(nameInSentence);

  const note = sentences([
    titleNote(layout),
    ...notes,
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

function termsIn(
  server: ServerCells,
  { servers, indexes }: TableLayout,
): Result<readonly number[], LineFault> {
  const { line, name, entries } = server;
  if (entries.some(({ text }) => /\p{L}\d*: /u.test(text))) {
    return fail({ line, text: " has several logs." });
  }

  const terms: number[] = [];
  for (const [at, entry] of entries.entries()) {
    const quote = `"${entry.text.slice(0, QUOTED_LETTERS)}"`;
    if (RANGE.test(entry.text)) {
      return refuse(entry.line, `${quote} could be a range or a pair. Write out each term.`);
    }
    if (mayBePairs(entry.text)) {
      return refuse(entry.line, `${quote} could be pairs of index and term. Write only the terms.`);
    }

    const term = NO_ENTRY.test(entry.text)
      ? fail(`entry ${at + 1} is missing, but a log has no gaps.`)
      : termOf(entry.text);
    if (!term.ok) return refuse(entry.line, term.error);
    terms.push(term.value);
  }

  if (terms.length > GIVEN_LIMITS.entries) {
    return refuse(line, `a log has at most ${GIVEN_LIMITS.entries} entries.`);
  }
  if (!server.isTyped && indexes.length > 0 && terms.length > indexes.length) {
    return refuse(entries.at(-1)?.line ?? line, "a log has more terms than there are indexes.");
  }
  if (name.length > GIVEN_LIMITS.name) {
    return refuse(line, `a name has at most ${GIVEN_LIMITS.name} characters.`);
  }

  const isTaken = name !== "" && servers.find((each) => each.name === name) !== server;
  return isTaken ? refuse(line, `two servers are called ${name}.`) : ok(terms);
}

function refuse(line: number, why: string): Result<never, LineFault> {
  return fail({ line, text: `: ${why}` });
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

function titleNote({ titles }: TableLayout): string | false {
  const [first] = titles;
  if (first === undefined) return false;

  const words = first.cells.join(" ").trim();
  const quote = words.length > QUOTED_LETTERS ? `${words.slice(0, QUOTED_LETTERS)}…` : words;
  const lines = listOf(titles.map(({ line }) => `${line}`));
  const are = plural(titles.length, "is", "are");
  return `${plural(titles.length, "Line")} ${lines} ${are} skipped, with "${quote}".`;
}

function sentences(all: readonly (string | false | undefined)[]): string {
  return all.filter(Boolean).join(" ");
}
