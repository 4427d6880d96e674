/**
 * Turns simulated logs into cells: which entries are committed, asked about, replaced or in flight.
 */
import { type SerialMarks, serialMarksOf } from "#viewer/core/clients/index.ts";
import type { LessonEntry, PlannedStep } from "#classroom/core/lessons/index.ts";
import type {
  SimulatedEntry,
  SimulatedMessage,
  SimulatedNode,
  SimulationState,
} from "../simulation-view.ts";

interface EntryCell extends SimulatedEntry, SerialMarks {
  /** The entry's command, such as "x = red" or "no-op". */
  readonly text: string;
  readonly state: "committed" | "open" | "asked";
  /** If this entry replaced another during the lesson's step, the term of that other entry. */
  readonly replaced: number | undefined;
}

export interface LogRow {
  readonly node: SimulatedNode;
  readonly cells: readonly EntryCell[];
  /**
   * The indexes of entries in flight to this server. For a snapshot, only the first missing index.
   */
  readonly coming: readonly number[];
}

export function logRows(
  state: SimulationState,
  before: PlannedStep["before"] | undefined,
  about: readonly LessonEntry[],
): readonly LogRow[] {
  return state.nodes.map((node) => {
    const earlier = before?.hosts.find(({ id }) => id === node.id)?.raft.log.entries ?? [];
    const cells = node.log.map((entry): EntryCell => {
      const { index, term, text } = entry;
      const old = earlier.find((each) => each.index === index)?.term;
      const isAsked = about.some((each) => each.index === index && each.term === term);

      return {
        ...entry,
        ...serialMarksOf(state.requests, entry),
        text: text.replace("=", " = "),
        state: isAsked ? "asked" : entry.committed ? "committed" : "open",
        replaced: old === term ? undefined : old,
      };
    });

    const end = Math.max(node.snapshotIndex, node.log.at(-1)?.index ?? 0);
    const isSnapshotComing = state.inFlight.some(
      ({ to, kind }) => to === node.uuid && kind === "install-snapshot",
    );
    const coming = comingTo(node, state).filter((index) => index > end);

    return { node, cells, coming: isSnapshotComing ? [end + 1] : coming };
  });
}

function comingTo({ uuid }: SimulatedNode, { inFlight }: SimulationState): readonly number[] {
  return [...new Set(inFlight.filter(({ to }) => to === uuid).flatMap(entriesIn))];
}

function entriesIn({ body }: SimulatedMessage): readonly number[] {
  return "entries" in body ? body.entries.map(({ index }) => index) : [];
}

/**
 * Hides the messages that would distract from the entries in `about`: heartbeats, and the
 * replication of earlier entries.
 */
export function focusedOn(about: readonly LessonEntry[], state: SimulationState): SimulationState {
  if (about.length === 0) return state;
  const first = Math.min(...about.map(({ index }) => index));
  const inFlight = state.inFlight.filter((message) => {
    const { kind, body } = message;
    if (kind === "append-entries") return entriesIn(message).some((index) => index >= first);
    if (kind !== "append-entries-reply") return !kind.startsWith("heartbeat");
    return "success" in body && (!body.success || body.index >= first);
  });
  return { ...state, inFlight };
}

/**
 * A frame around adjacent entries that a question is about. `top` and `bottom` are rows, counted
 * from 0; `left` and `right` are log indexes.
 */
export interface AskedFrame {
  readonly top: number;
  readonly bottom: number;
  readonly left: number;
  readonly right: number;
}

export function askedFrames(rows: readonly LogRow[]): readonly AskedFrame[] {
  const frames: AskedFrame[] = [];
  for (const [row, { cells }] of rows.entries()) {
    for (const { index, state } of cells) {
      if (state !== "asked") continue;
      const at = { top: row, bottom: row, left: index, right: index };
      const above = frames.findIndex(
        (frame) => frame.left === index && frame.right === index && frame.bottom === row - 1,
      );
      const beside = frames.findIndex(
        (frame) => frame.top === row && frame.bottom === row && frame.right === index - 1,
      );
      const found = above === -1 ? beside : above;
      const frame = frames[found];
      const isColumn = above !== -1;
      if (frame === undefined) {
        frames.push(at);
      } else {
        frames[found] = { ...frame, [isColumn ? "bottom" : "right"]: isColumn ? row : index };
      }
    }
  }

  return frames;
}

/** The number of columns for the whole lesson, so that nothing moves from step to step. */
export function columnCount(steps: readonly PlannedStep[]): number {
  const ends = steps.flatMap(({ world }) =>
    world.hosts.map(({ disk }) => disk.snapshot.index + disk.entries.length),
  );
  return Math.max(1, ...ends);
}

/**
 * The leader's matchIndex and nextIndex for `node`, as [symbol, index]. Empty unless it is a
 * follower.
 */
export function progressMarks(node: SimulatedNode, leader: SimulatedNode | undefined) {
  const known = leader?.followers.find(({ uuid }) => uuid === node.uuid);
  return known ? Object.entries({ "●": known.matchIndex, "▲": known.nextIndex }) : [];
}

/** The progress marks to the left of the first visible index, as text such as "●3". */
export function marksBefore(first: number, node: SimulatedNode, leader: SimulatedNode | undefined) {
  return progressMarks(node, leader)
    .filter(([, index]) => index < first)
    .map((mark) => mark.join(""));
}
