/** What is on the screen at a step of slow motion, and what follows from it. Members go by name. */
import type { Question } from "#workbench/core/history/tell/questions/index.ts";

export interface Cell {
  readonly first: number;
  readonly last: number;
  /** "committed", "open" or "stored" for an entry; else "absent", "coming", "unseen", "snapshot". */
  readonly state: string;
  /** The term that is written on it, and that of its colour. They differ only on pfsd. */
  readonly term: number | undefined;
  readonly origin: number | undefined;
  readonly name: string | undefined;
  readonly hasMark: boolean;
}

export interface Member {
  readonly name: string;
  readonly role: string;
  readonly term: number | undefined;
  readonly value: string | undefined;
  readonly ring: { granted: number; voters: number | undefined; isOfEntry: boolean } | undefined;
  readonly cells: readonly Cell[];
  /** Its log is drawn as last seen, although it may be running. */
  readonly isUnsure: boolean;
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly isReply: boolean;
  readonly isLost: boolean;
  readonly record: number;
}

/** A row of the clients' table. */
export interface Row {
  readonly id: number;
  readonly kind: string;
  readonly isRetry: boolean;
  readonly value: string | undefined;
  readonly index: number | undefined;
  readonly term: number | undefined;
  readonly told: string | undefined;
  readonly happened: string | undefined;
}

export interface Slide {
  readonly sentence: string;
  readonly members: readonly Member[];
  readonly arrows: readonly Arrow[];
  readonly table: readonly Row[];
  /** The entry whose column is highlighted. */
  readonly followed: Entry | undefined;
  readonly question: (Question & { readonly who: string | undefined }) | undefined;
}

export interface Entry {
  readonly index: number;
  readonly term: number;
}

export const isEntry = ({ state }: Cell): boolean =>
  ["committed", "open", "stored"].includes(state);
export const isVoid = ({ state }: Cell): boolean => state === "absent" || state === "coming";
export const cellAt = ({ cells }: Member, index: number): Cell | undefined =>
  cells.find(({ first, last }) => first <= index && index <= last);
export const markOf = ({ cells }: Member): number | undefined =>
  cells.find(({ hasMark }) => hasMark)?.last;
export const named = ({ members }: Slide, name: string | undefined): Member | undefined =>
  members.find((each) => each.name === name);
export const isMajority = (count: number, { members }: Slide): boolean =>
  2 * count > members.length;

/** Undefined if the screen doesn't say. Without a term, any entry at that index will do. */
export function holds(
  member: Member | undefined,
  index: number,
  term?: number,
): boolean | undefined {
  const cell = member && cellAt(member, index);
  if (cell === undefined || member?.isUnsure) return undefined;
  if (isVoid(cell)) return false;
  if (!isEntry(cell)) return undefined;
  return term === undefined || (cell.origin === undefined ? undefined : cell.origin === term);
}

/** Undefined if the entry's column is out of view, or has an unknown cell. */
export function isCommitted({ members }: Slide, index: number, term?: number): boolean | undefined {
  const cells = members.map((each) => cellAt(each, index));
  const isIt = (cell: Cell | undefined) =>
    cell?.state === "committed" && (term === undefined || (cell.origin ?? term) === term);
  if (cells.some(isIt)) return true;
  const isBeyond = members.every(({ cells: all }) => {
    const end = all.at(-1);
    return end !== undefined && end.last < index && isVoid(end);
  });
  if (isBeyond) return false;
  return cells.every((cell) => cell && (isEntry(cell) || isVoid(cell))) ? false : undefined;
}
