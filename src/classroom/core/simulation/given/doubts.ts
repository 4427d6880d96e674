/** Finds what a table may mean otherwise than it was read. */
import { type GivenLogs, brokenRuleIn, nameInSentence } from "../inputs/given-logs.ts";
import { LEADER, type TableLayout, areAlike, countsUp } from "./table-layout.ts";

export interface Doubt {
  /** What was assumed. */
  readonly note: string;
  /** The logs under the other reading. If only these keep Raft's rules, the fault is one of form. */
  readonly otherwise?: GivenLogs;
}

export function findDoubts(layout: TableLayout, logs: GivenLogs): readonly Doubt[] {
  const ofLine = doubtFirstLine(layout, logs) ?? doubtOddLine(layout, logs);
  return [ofLine, doubtLongLog(layout, logs), doubtDigits(logs)].flatMap((doubt) => doubt ?? []);
}

/** A first log of 1, 2, 3 may be the indexes, unless it is named like the next. */
function doubtFirstLine({ indexes, servers }: TableLayout, logs: GivenLogs): Doubt | undefined {
  const [first, second] = servers;
  if (indexes.length > 0 || !first || !second) return undefined;
  if (areAlike(first.name, second.name)) return undefined;
  if (first.entries.length < 2 || !countsUp(first.entries)) return undefined;

  const which = first.line === second.line ? `The column "${first.name}"` : `Line ${first.line}`;
  const note = `${which} is read as a log. If it has the indexes, begin it with "index".`;
  return { note, otherwise: logs.slice(1) };
}

/** A footer or a total differs from all other lines: in its name, its colon, or its first term. */
function doubtOddLine({ servers }: TableLayout, logs: GivenLogs): Doubt | undefined {
  for (const [at, { line, name, isSpaced }] of servers.entries()) {
    const others = servers.toSpliced(at, 1).filter((each) => !LEADER.test(each.name));
    const [one, two] = others;
    const isOfSeries = others.some((each) => areAlike(name, each.name));
    if (!one || one.line === line || LEADER.test(name) || isOfSeries) continue;
    if (name === "" && one.name === "") continue;

    const rest = logs.toSpliced(at, 1);
    const called = name === "" ? "without a name" : nameInSentence(name);
    const note = `Line ${line} is unlike the others, but is read as a server, ${called}.`;
    const isOdd =
      others.slice(1).every((each) => areAlike(one.name, each.name)) ||
      others.every((each) => each.isSpaced !== isSpaced);
    if (name === "" || (two && isOdd)) return { note, otherwise: rest };

    const firstTerms = new Set(rest.flatMap((log) => log.slice(0, 1)));
    const [term] = logs[at] ?? [];
    const beginsApart = term !== undefined && firstTerms.size === 1 && !firstTerms.has(term);
    if (two && beginsApart) return { note };
  }

  return undefined;
}

function doubtLongLog({ indexes, servers }: TableLayout, logs: GivenLogs): Doubt | undefined {
  const long = servers.find(({ entries }) => entries.length > (indexes.length || Infinity));
  const note = `Line ${long?.line} has more terms than there are indexes.`;
  return long && { note, otherwise: logs.map((log) => log.slice(0, indexes.length)) };
}

/** "112" may be three terms, if it is a whole log, or if the terms don't go on as in a log. */
function doubtDigits(logs: GivenLogs): Doubt | undefined {
  const term = logs.flat().find((each) => each > 9);
  const digits = logs.map((log) => Array.from(log.join(""), Number));
  const isLikely = logs.every((log) => log.length < 2) || brokenRuleIn(logs, []) !== undefined;
  if (!term || !isLikely || brokenRuleIn(digits, []) !== undefined) return undefined;
  return { note: `${term} is read as one term. Put spaces between terms.`, otherwise: digits };
}
