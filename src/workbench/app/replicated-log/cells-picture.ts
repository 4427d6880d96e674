/** Lays out the members' logs as a grid of cells, and chooses the caption below the grid. */
import type { WriteView } from "#workbench/core/history/tell/election-replay/index.ts";
import type { ReturnView } from "#workbench/core/history/tell/return-replay/index.ts";
import { type MemberRequest, serialMarksOf } from "#viewer/core/clients/index.ts";
import {
  type Cluster,
  countVoters,
  isLeading,
  isLearner,
  majorityOf,
} from "#viewer/core/cluster/index.ts";
import {
  type EntryId,
  type LogColumn,
  type ReplicatedLogs,
  WHY_TWO_TERMS,
  cellAt,
  describeNoOp,
  describeSnapshot,
  hasTwoTerms,
  letterOf,
  nameIn,
  nameText,
  termsOfCopies,
  whyEarlierTermWaits,
} from "#workbench/core/stream/replicated-log/index.ts";
import type { CellLook } from "../ui/log-grid/index.ts";
import { logColumnsOf } from "./columns.ts";
import {
  type LogContext,
  type LogPicture,
  type RowMember,
  type LogSentence,
  orderedMembers,
} from "./log-picture.ts";
import { logText as text } from "./replicated-log.text.ts";

export interface Cell extends CellLook, LogColumn {
  readonly state: keyof typeof text.states;
  readonly entry?: EntryId | undefined;
  /** What the source calls the entry: "no-op", "x = 1". */
  readonly name?: string | undefined;
  readonly overwritten?: EntryId | undefined;
  readonly isDoomed?: boolean;
}

/** A remark below one side of a partition, about the columns `from` to `to`. */
export interface Brace {
  readonly kind: keyof typeof text.braces;
  readonly from: number;
  readonly to: number;
}

interface CellRow {
  readonly cells: readonly Cell[];
  /** "30 behind", for a log that ends before the first column. */
  readonly behind: string | undefined;
  readonly endsSide?: boolean;
  readonly brace?: Brace | undefined;
}

export interface CellsPicture extends LogPicture<CellRow> {
  readonly type: "cells";
  readonly columns: readonly LogColumn[];
  /** The index of the entry that is being replayed. */
  readonly followed: number | undefined;
  /** Names that entry in full. A cell has room for a few letters, and its tooltip needs a mouse. */
  readonly wholeName: string | undefined;
}

const STATES = {
  absent: "absent",
  incoming: "coming",
  snapshot: "snapshot",
  present: "stored",
  stored: "open",
  committed: "committed",
} as const;
const MOST_ROWS = 9;

export function cellsPicture(
  logs: ReplicatedLogs,
  context: LogContext,
  write?: WriteView,
): CellsPicture {
  const { cluster, partition, requests = [] } = context;
  const returning = write?.return;
  const followed = returning ? undefined : write?.entry.index;
  const hasLetter = write && letterOf(write.entry, nameIn(logs, write.entry));
  const name = hasLetter ? undefined : nameText(logs, write?.entry);
  const columns = logColumnsOf(logs, write?.entry.index);
  const uuids = [...(cluster.nodes.size > MOST_ROWS ? logs.members : cluster.nodes).keys()];

  const rows = orderedMembers(uuids.slice(0, MOST_ROWS), context).map((member) => {
    const row = rowOf(member, logs, columns, followed, requests);
    return { ...member, ...(returning ? inReturn(row, member.uuid, returning) : row) };
  });

  // A log that may have changed unseen is drawn, but the words rest on the others.
  const current = rows.map((row) =>
    logs.members.get(row.uuid)?.isOld ? { ...row, cells: [] } : row,
  );
  const hasBraces = partition?.sides.length === 2 && write === undefined;
  const caption = write
    ? { lead: write.caption.lead, rest: "" }
    : hasBraces
      ? undefined
      : (snapshotCaption(logs, rows) ?? captionOf(logs, current, cluster));

  return {
    type: "cells",
    numbers: text.numbers.term,
    columns,
    followed,
    wholeName: write && name && text.named(write.entry.index, name),
    rows: rows.map((row, at) => {
      const endsSide = rows.findLastIndex(({ side }) => side === row.side) === at;
      const side = hasBraces && endsSide && partition.sides[row.side];
      return side ? { ...row, endsSide: true, brace: braceOf(current, row.side, side.share) } : row;
    }),
    caption: withTwoTerms(caption, logs, rows),
    note: write?.caption.rest ?? "",
    legend: legendOf(rows.flatMap((row) => row.cells)),
  };
}

/** Frames the two cells that are compared, and fades the rows that take no part in that. */
function inReturn(row: CellRow, uuid: string, { member, check }: ReturnView): CellRow {
  if (check === undefined) return row;
  const isFaded = uuid !== member && uuid !== check.leader;
  const cells = row.cells.map((cell) => {
    const isCompared = !isFaded && cell.first <= check.index && check.index <= cell.last;
    return { ...cell, isFaded, isCompared };
  });
  return { ...row, cells };
}

/** The signs of a commit stay for as long as commits are known, and the rarer ones follow them. */
function legendOf(cells: readonly Cell[]): CellsPicture["legend"] {
  const states = new Set(cells.map(({ state }) => state));
  const knowsCommits = !states.has("stored") || states.has("committed") || states.has("open");
  return [
    ...(knowsCommits ? (["committed", "open", "commit"] as const) : []),
    ...(states.has("stored") ? (["stored"] as const) : []),
    ...(cells.some(({ replaced }) => replaced !== undefined) ? (["overwritten"] as const) : []),
  ];
}

function rowOf(
  { uuid, isStale }: RowMember,
  logs: ReplicatedLogs,
  columns: readonly LogColumn[],
  followed: number | undefined,
  requests: readonly MemberRequest[],
): CellRow {
  const { members, committed } = logs;
  const log = members.get(uuid);
  if (log === undefined) {
    return { cells: columns.map((column) => ({ ...column, state: "unseen" })), behind: undefined };
  }

  const cells = columns.map(({ first, last }): Cell => {
    if (log.isPartial && first > log.lastIndex) return { first, last, state: "unseen" };
    const cell = cellAt(log, first, committed);
    const isOneEntry = first === last && cell.state !== "snapshot";

    return {
      ...cell,
      ...(isOneEntry && serialMarksOf(requests, cell.entry)),
      ...(isCopyInOtherTerm(cell, logs) && { colorTerm: cell.entry?.term }),
      name: isOneEntry ? nameText(logs, cell.entry) : undefined,
      first,
      last,
      state: STATES[cell.state],
      replaced: cell.overwritten?.term,
      replacedLetter:
        cell.overwritten && letterOf(cell.overwritten, nameIn(logs, cell.overwritten)),
      isCommitIndex: last === (log.resetCommitIndex ?? log.commitIndex),
      isSeveral: last > first,
      isFaded: isStale || log.isOld === true || (followed !== undefined && followed !== first),
    };
  });

  // A log whose end isn't known is measured as a bar is, against the commit index.
  const heads = [...members.values()].map(({ lastIndex, commitIndex = lastIndex, isPartial }) =>
    isPartial ? 0 : log.isPartial ? commitIndex : lastIndex,
  );
  const gap = Math.max(...heads) - log.lastIndex;

  const isOutOfView =
    log.isOld !== true &&
    gap > 0 &&
    cells.every(({ state, first }) => (state === "absent" || state === "unseen") && first > 1);

  return { cells, behind: isOutOfView ? text.behind(gap) : undefined };
}

/** How a cell is drawn. The words "30 behind" take the place of their row's question marks. */
export function drawnCell(cell: Cell, behind: string | undefined): Cell {
  return behind === undefined ? cell : { ...cell, state: "absent" };
}

function braceOf(
  rows: CellsPicture["rows"],
  side: number,
  share: "majority" | "minority" | undefined,
): Brace | undefined {
  const over = (kind: Brace["kind"], test: (cell: Cell, at: number) => boolean) => {
    const found = rows
      .filter((row) => row.side === side)
      .flatMap(({ cells }) => cells.flatMap((cell, at) => (test(cell, at) ? at : [])));
    return found.length === 0
      ? undefined
      : { kind, from: Math.min(...found), to: Math.max(...found) };
  };

  // Whether the other side certainly lacks this entry. Only such entries show the partition's effect.
  const isOnlyHere = ({ entry }: Cell, at: number): boolean =>
    entry !== undefined &&
    rows.every((row) => row.side === side || has(row.cells[at], entry) === false);
  const kind = share === "majority" ? "committed" : "open";

  return (
    over("doomed", ({ isDoomed }) => isDoomed === true) ??
    (share && over(kind, (cell, at) => cell.state === kind && isOnlyHere(cell, at)))
  );
}

/** Whether the cell holds this entry; undefined if that is unknown. */
function has(cell: Cell | undefined, { term }: EntryId): boolean | undefined {
  if (cell?.state === "absent" || cell?.state === "coming") return false;
  return cell?.entry && cell.entry.term === term;
}

/**
 * The caption about a snapshot. It is shown until the snapshot is installed and a log has grown
 * beyond it.
 */
function snapshotCaption(
  logs: ReplicatedLogs,
  rows: CellsPicture["rows"],
): LogSentence | undefined {
  const nameOf = (uuid: string): string => rows.find((row) => row.uuid === uuid)?.name ?? uuid;
  const snapshot = describeSnapshot(logs, nameOf);
  if (snapshot === undefined) return undefined;
  const hasGoneOn = [...logs.members.values()].some(({ lastIndex }) => lastIndex > snapshot.index);
  const isOver = hasGoneOn && snapshot.installedAt !== undefined;
  return isOver ? undefined : { lead: snapshot.lead, rest: "" };
}

function isCopyInOtherTerm(
  { entry, term }: Pick<Cell, "entry" | "term">,
  logs: ReplicatedLogs,
): boolean {
  return entry !== undefined && entry.term !== term && hasTwoTerms(logs, entry);
}

/** Adds why an entry in view has two terms. Without that, students see Raft's safety broken. */
function withTwoTerms(
  caption: LogSentence | undefined,
  logs: ReplicatedLogs,
  rows: readonly CellRow[],
): LogSentence | undefined {
  const { entry } =
    rows.flatMap(({ cells }) => cells).findLast((cell) => isCopyInOtherTerm(cell, logs)) ?? {};
  if (entry === undefined) return caption;

  // The terms are named, since a member may hold another write at that index.
  const why = `${text.twoTerms(entry.index, termsOfCopies(logs, entry))} ${WHY_TWO_TERMS}`;
  const { lead = "", rest = "" } = caption ?? {};
  return { lead, rest: `${rest} ${why}`.trim() };
}

/** The caption about a new leader's no-op entry. It is shown while that is the newest entry. */
function noOpCaption(
  logs: ReplicatedLogs,
  rows: CellsPicture["rows"],
  { nodes }: Cluster,
): LogSentence | undefined {
  const [newest] = [...logs.members.values()]
    .flatMap(({ runs }) => runs.at(-1) ?? [])
    .toSorted((a, b) => b.term - a.term || b.last - a.last);
  if (newest === undefined) return undefined;
  const leader = rows.find(({ uuid }) => {
    const node = nodes.get(uuid);
    return node?.role === "leader" && node.raft?.term === newest.term;
  });
  return describeNoOp(logs, { index: newest.last, term: newest.term }, leader?.name);
}

function captionOf(
  logs: ReplicatedLogs,
  rows: CellsPicture["rows"],
  cluster: Cluster,
): LogSentence | undefined {
  const { nodes } = cluster;
  // Sort the cells by index and then by term, so that at one index the newer leader's comes last.
  const cells = rows
    .flatMap((row) => row.cells)
    .toSorted((a, b) => a.first - b.first || (a.entry?.term ?? 0) - (b.entry?.term ?? 0));
  const doomed = cells.find(({ isDoomed }) => isDoomed)?.entry;
  if (doomed) return { lead: text.doomed(doomed.index, doomed.term), rest: "" };

  const noOp = noOpCaption(logs, rows, cluster);
  if (noOp) return noOp;

  const open = cells.findLast(({ state }) => state === "open")?.entry;
  const counts = countVoters(nodes.values());
  if (open === undefined || counts.listed === 0) {
    const newest = cells.findLast(({ state }) => state === "committed" || state === "snapshot");
    return newest && text.committedUpTo(newest.last);
  }

  const answers = rows
    .filter(({ uuid }) => !isLearner(nodes.get(uuid) ?? { flags: [] }))
    .map((row) =>
      has(
        row.cells.find(({ first }) => first === open.index),
        open,
      ),
    );

  const copies = answers.filter(Boolean).length;
  const isUnheard = rows.some(({ isStale, status }) => isStale && status !== "inactive");
  const hasRival = cells.some(
    ({ entry }) => entry?.index === open.index && entry.term !== open.term,
  );

  return {
    lead: text.copies(
      hasRival ? text.ofTerm(open.index, open.term) : String(open.index),
      copies,
      counts.voters,
      copies === counts.voters || (!isUnheard && !answers.includes(undefined)),
    ),
    rest:
      fateUnderLaterLeader(open, rows, cluster) ??
      (copies < majorityOf(counts)
        ? text.needs(majorityOf(counts))
        : describeWait(open, rows, cluster)),
  };
}

/** Why an entry that a majority has is open. Only its leader's own log can show that it waits. */
function describeWait(entry: EntryId, rows: CellsPicture["rows"], { nodes }: Cluster): string {
  const isLed = rows.some(({ uuid, isStale, cells }) => {
    const node = nodes.get(uuid);
    const cell = cells.find(({ first }) => first === entry.index);
    return !isStale && node !== undefined && isLeading(node) && has(cell, entry);
  });
  return isLed ? text.awaited : text.noCommit;
}

/** What becomes of an uncommitted entry once a later term has a leader. Copies no longer decide. */
function fateUnderLaterLeader(
  entry: EntryId,
  rows: CellsPicture["rows"],
  { nodes }: Cluster,
): string | undefined {
  const termOf = ({ uuid }: RowMember): number => nodes.get(uuid)?.raft?.term ?? 0;
  const [leader] = rows
    .filter(({ uuid, isStale }) => !isStale && nodes.get(uuid)?.role === "leader")
    .toSorted((a, b) => termOf(b) - termOf(a));
  if (leader === undefined || termOf(leader) <= entry.term) return undefined;
  const cell = leader.cells.find(({ first }) => first === entry.index);
  const hasEntry = has(cell, entry);
  if (hasEntry === undefined) return "";
  return hasEntry ? whyEarlierTermWaits(termOf(leader)) : text.leaderLacks(leader.name);
}
