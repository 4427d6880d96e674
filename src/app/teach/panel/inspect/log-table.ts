/** Computes the table of logs: a row for each node, a column for each index. */
import { logsText } from "../../simulation.text.ts";
import type { SimulatedEntry, SimulatedNode, SimulationState } from "../../simulation-view.ts";

export interface LogRow {
  readonly node: SimulatedNode;
  /** How many of the first columns its snapshot covers, as one block. */
  readonly snapshotColumns: number;
  readonly cells: readonly LogCell[];
  /** Changes with anything that the row shows. */
  readonly key: string;
}

export interface LogCell {
  readonly index: number;
  /** Undefined where the log has no entry, or is too long to be sent. */
  readonly entry: SimulatedEntry | undefined;
  /** The last committed one, as this node knows it: the line is behind it. */
  readonly isCommitIndex: boolean;
  /** Up to here the leader knows that this follower's log agrees with its own. */
  readonly isMatchIndex: boolean;
  /** The leader sends this entry to the follower next. */
  readonly isNextIndex: boolean;
}

/** At most `columns` columns, up to the index `to` or else to the end. */
export function logTable(state: SimulationState, columns: number, to?: number) {
  const nodes = state.nodes.filter(({ status }) => status !== "removed");
  // 0 when all logs are empty.
  const last = nodes.reduce((most, node) => Math.max(most, endOf(node)), 0);
  const leader = leaderOf(nodes);
  // One column more than there are entries: what the leader sends next is marked there.
  const end = Math.max(1, to === undefined ? last + 1 : Math.min(to, last + 1));
  const start = Math.max(1, end - columns + 1);
  const indexes = Array.from({ length: end - start + 1 }, (_, place) => start + place);
  return { indexes, last, rows: nodes.map((node) => rowOf(node, leader, indexes)) };
}

/** The running leader of the highest term. */
export function leaderOf(nodes: readonly SimulatedNode[]): SimulatedNode | undefined {
  return nodes
    .filter(({ status, role }) => status === "running" && role === "leader")
    .toSorted((a, b) => b.term - a.term)[0];
}

function endOf({ log, snapshotIndex }: SimulatedNode): number {
  return log.at(-1)?.index ?? snapshotIndex;
}

function rowOf(
  node: SimulatedNode,
  leader: SimulatedNode | undefined,
  indexes: readonly number[],
): LogRow {
  const first = indexes[0] ?? 1;
  const progress = leader?.followers.find(({ uuid }) => uuid === node.uuid);
  const covered = Math.max(0, Math.min(node.snapshotIndex - first + 1, indexes.length));
  const entries = new Map(node.log.map((entry) => [entry.index, entry]));
  const cells = indexes.slice(covered).map((index) => ({
    index,
    entry: entries.get(index),
    isCommitIndex: index === node.commitIndex,
    isMatchIndex: index === progress?.matchIndex,
    isNextIndex: index === progress?.nextIndex,
  }));
  return { node, snapshotColumns: covered, cells, key: keyOf(node, covered, cells) };
}

function keyOf(node: SimulatedNode, covered: number, cells: readonly LogCell[]): string {
  const head = [node.uuid, node.name, node.role, node.status, covered, node.commitIndex];
  const texts = cells.map(({ index, entry, isCommitIndex, isMatchIndex, isNextIndex }) => {
    const marks = [isCommitIndex, isMatchIndex, isNextIndex, entry?.committed, entry?.conflicting];
    const bits = marks.map((mark) => (mark === true ? 1 : 0)).join("");
    return entry === undefined
      ? `${index} ${bits}`
      : `${index} ${bits} ${entry.term} ${entry.text}`;
  });
  return [...head, ...texts].join("\n");
}

/** For screen readers and tooltips. */
export function entryText(entry: SimulatedEntry): string {
  return logsText.entryText(entry.term, entry.text, entry.committed, entry.conflicting);
}
