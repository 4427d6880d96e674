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

interface Ring {
  readonly granted: number;
  readonly voters: number | undefined;
  readonly isOfEntry: boolean;
  /** The votes that it counts. A candidate may have gone on to a later term. */
  readonly tally: { readonly term: number | undefined; readonly isPreVote: boolean };
}

export interface Member {
  readonly name: string;
  readonly role: string;
  readonly term: number | undefined;
  readonly value: string | undefined;
  readonly ring: Ring | undefined;
  /** The part of its election timer's ring that is left, from 0 to 1. */
  readonly timer: number | undefined;
  readonly votedFor: string | undefined;
  /** Its side of a drawn split. */
  readonly side: number | undefined;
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

/** A column of the ballot table. That of the leader before, in a table without terms, has no numbers. */
export interface BallotColumn {
  readonly label: string;
  readonly first: number;
  readonly last: number;
  readonly cells: Readonly<Record<string, { readonly look: string; readonly words: string }>>;
  readonly verdict: string;
}

export interface Ballots {
  /** It has the log's place without being asked for. */
  readonly isDue: boolean;
  readonly hasTerms: boolean;
  readonly columns: readonly BallotColumn[];
}

interface AskedAbout {
  /** The member that is to accept, or that has answered the leader. */
  readonly who: string | undefined;
  /** The voters that may vote again, or the leader that may go on. */
  readonly whose: readonly string[];
}

export interface Slide {
  readonly sentence: string;
  /** What a screen reader is told beside the sentence. */
  readonly spoken: readonly string[];
  readonly members: readonly Member[];
  readonly arrows: readonly Arrow[];
  readonly table: readonly Row[];
  readonly ballots: Ballots | undefined;
  /** The entry whose column is highlighted. */
  readonly followed: Entry | undefined;
  readonly question: (Question & AskedAbout) | undefined;
}

/** Yields what is wrong with a slide. `before` is the last of the `earlier` ones that is no question. */
export type Law = (
  slide: Slide,
  before: Slide | undefined,
  earlier: readonly Slide[],
) => Iterable<string>;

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
