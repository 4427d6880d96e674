/** Joins a log that is spread over several lines, because it is below its name or was wrapped. */
import { type Result, fail, ok } from "../../../../core/base/index.ts";
import { INDEX_LABEL, isServerName } from "./labels.ts";
import { namelessQuestion } from "./notes.ts";
import type { PastedRow } from "./pasted-rows.ts";
import { hasTerms, isCaption } from "./titles.ts";

export interface JoinedRows {
  readonly rows: readonly PastedRow[];
  /** The lines that were read as the continuation of the log above. */
  readonly wrapped: readonly PastedRow[];
}

/** The labels that may precede a log which is written below its server's name. */
const TERMS_LABEL = /^(?:|log|entries|terms?)$/i;

export function joinedRows(rows: readonly PastedRow[]): Result<JoinedRows, string> {
  const heads = headsIn(rows);
  const named = rows.filter(isNamedLog);
  const joined: PastedRow[] = [];
  const wrapped: PastedRow[] = [];
  for (const [at, row] of rows.entries()) {
    const last = joined.at(-1);
    const isNext = row.name === "" && hasTerms(row) && rows[at - 1]?.line === row.line - 1;
    const isBelowName = heads.some((head) => head === last) && isTerms(row);
    if (last && isBelowName) {
      joined.splice(-1, 1, extended({ ...last, mark: "colon", words: [] }, row));
      continue;
    }

    const isInBlock = heads.some(({ line }) => line === last?.line);
    if (!last || !isNext || !(isInBlock || mayWrap(last, row, named))) {
      joined.push(row);
      continue;
    }

    // If all names come before all terms, the table was copied cell by cell, and can't be joined.
    const isClear = isInBlock
      ? fitsAfter(last, row) && !isUnjoined(joined, heads)
      : isSetAsWrap(last, row);
    if (isClear) {
      joined.splice(-1, 1, extended(last, row));
      wrapped.push(row);
    } else if (isInBlock || isLikelyWrap(last, row, named)) {
      return fail(namelessQuestion(row));
    } else {
      joined.push(row);
    }
  }

  return ok({ rows: joined, wrapped });
}

function isName(row: PastedRow): boolean {
  return !TERMS_LABEL.test(row.name) && !isCaption(row) && !INDEX_LABEL.test(row.name);
}

function isNamedLog(row: PastedRow): boolean {
  return isName(row) && hasTerms(row);
}

function isTerms({ name, words }: PastedRow): boolean {
  return TERMS_LABEL.test(name) && /^\d+$/.test(words[0] ?? "1");
}

/** The rows that hold only a server's name, if the table has each log below its name. */
function headsIn(rows: readonly PastedRow[]): readonly PastedRow[] {
  const bare = rows.filter((row) => isName(row) && /^[ |,;]*$/.test(row.tail));
  const followed = bare.filter((row) => {
    const next = rows[rows.indexOf(row) + 1];
    return next !== undefined && isTerms(next);
  });
  const servers = bare.filter(({ name }) => isServerName(name));
  if (rows.some((row) => isServerName(row.name) && hasTerms(row))) return [];
  if (servers.length > 1) return servers.concat(followed.filter((row) => row.mark === "colon"));
  return followed.length > 1 && !rows.some(isNamedLog) ? followed : [];
}

/** Whether some name is still without a log, and no row before the last has a named log. */
function isUnjoined(joined: readonly PastedRow[], heads: readonly PastedRow[]): boolean {
  return heads.some((head) => joined.includes(head)) && !joined.slice(0, -1).some(isNamedLog);
}

function fitsAfter(log: PastedRow, row: PastedRow): boolean {
  return Number(row.words[0]) >= Number(log.words.at(-1));
}

function mayWrap(log: PastedRow, row: PastedRow, named: readonly PastedRow[]): boolean {
  return named.length > 1 && isNamedLog(log) && fitsAfter(log, row);
}

/**
 * Whether the row is laid out as a continuation of the log: it is indented, but no further than the
 * log's terms, or the log's bracket is still open.
 */
function isSetAsWrap(log: PastedRow, row: PastedRow): boolean {
  const indent = row.text.search(/[^ ]/);
  const isIndented =
    indent > log.text.search(/[^ ]/) && indent <= log.text.search(/\d[\d ,]*$/) + 1;
  return isIndented || /\[[^\]]*$/.test(log.tail);
}

/**
 * Whether the row probably continues the log. Only the longest log would have wrapped, and a single
 * number may be a page number.
 */
function isLikelyWrap(log: PastedRow, row: PastedRow, named: readonly PastedRow[]): boolean {
  return (
    row.words.length > 1 &&
    named.every(({ words }) => words.length <= log.words.length && words[0] !== row.words[0])
  );
}

function extended(log: PastedRow, row: PastedRow): PastedRow {
  return {
    ...log,
    tail: `${log.tail} ${row.tail}`,
    words: [...log.words, ...row.words],
    remarks: [...log.remarks, ...row.remarks],
    indexes: [...log.indexes, ...row.indexes],
  };
}
