/**
 * A small store through which the sequence's canvas tells the toolbar and status line what it
 * shows.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type SequenceInput,
  type SequenceOrientation,
  arrowText,
  lanesThatFit,
  plotOf,
  spanOf,
} from "#workbench/core/picture/sequence/index.ts";
import type { PaintedSequence } from "./canvas/index.ts";
import { createStore } from "zustand/vanilla";

interface SequenceViewState {
  readonly isFollowing: boolean;
  readonly orientation: SequenceOrientation;
  readonly selected: SelectedArrow | undefined;
  /** Events in view, and how many of them are not drawn. */
  readonly events: number;
  readonly leftOut: number;
  /** How much time is in view, in milliseconds. */
  readonly span: number;
  readonly hasTerms: boolean;
  /** How many nodes have a line, and how many of these are in view. */
  readonly laneCount: number;
  readonly lanesInView: number;
}

export interface SelectedArrow {
  readonly text: string;
  readonly seq: number;
  readonly at: Instant;
  /** The uuids of the sender and the receiver. */
  readonly source: string;
  readonly target: string;
  readonly kind: string;
  /** The sender's name. */
  readonly from: string;
  readonly repeats: number;
  readonly first: number;
  readonly last: number;
}

/** A summary of the messages in view, which both the folded view and the time axis provide. */
export interface ShownMessages extends Pick<SequenceViewState, "events" | "leftOut" | "span"> {
  readonly selected: Pick<SelectedArrow, "text" | "repeats" | "first" | "last"> | undefined;
}

/** Counts change at most this often, so that they can be read. */
export const COUNT_EVERY_MS = 300;

export function createSequenceViewStore() {
  return createStore<SequenceViewState>()(() => ({
    isFollowing: true,
    orientation: "down",
    selected: undefined,
    events: 0,
    leftOut: 0,
    span: 0,
    hasTerms: false,
    laneCount: 0,
    lanesInView: 0,
  }));
}

/**
 * Returns a function that copies what was just painted into the store. If it is given `now`, it
 * updates the counts at most every `COUNT_EVERY_MS`, and returns true while a new count is held
 * back.
 */
export function viewStateUpdater(store: ReturnType<typeof createSequenceViewStore>) {
  let countedAt = -Infinity;
  return (
    input: SequenceInput,
    painted: ShownMessages,
    isFollowing: boolean,
    now?: number,
  ): boolean => {
    const before = store.getState();
    const { events, leftOut } = painted;
    const next = selectedOf(input, painted);
    const isSameArrow = next?.text === before.selected?.text && next?.seq === before.selected?.seq;

    const state = {
      isFollowing,
      orientation: input.orientation,
      hasTerms: input.matcher.hasTerms,
      span: painted.span,
      laneCount: input.order.length,
      lanesInView: lanesInView(input),
      selected: isSameArrow ? before.selected : next,
    };

    const keys = Object.keys(state) as (keyof typeof state)[];
    const hasChanged = keys.some((key) => state[key] !== before[key]);
    const hasNewCounts = events !== before.events || leftOut !== before.leftOut;
    const isDue = hasNewCounts && (now ?? Infinity) - countedAt >= COUNT_EVERY_MS;
    if (isDue) countedAt = now ?? -Infinity;
    if (hasChanged || isDue) store.setState({ ...state, ...(isDue && { events, leftOut }) });

    return hasNewCounts && !isDue;
  };
}

function lanesInView({ order, orientation, size }: SequenceInput): number {
  const plot = plotOf(size, orientation);
  const available = orientation === "across" ? plot.height : plot.width;
  return lanesThatFit(order.length, available, orientation);
}

function selectedOf(
  { eventLog, history, selectedEvent: seq }: SequenceInput,
  { selected }: ShownMessages,
): SelectedArrow | undefined {
  const event = seq === undefined ? undefined : eventLog.eventAt(seq);
  if (selected === undefined || event === undefined || seq === undefined) return undefined;
  const { at, source, target, details: kind } = event;
  const from = history.tracks.nodes.get(source)?.name ?? "";
  return { ...selected, seq, at, source, target, kind, from };
}

export function shownOnAxis({ scene, selected, events, leftOut }: PaintedSequence): ShownMessages {
  const counts = { events, leftOut, span: spanOf(scene.window) };
  if (selected === undefined) return { ...counts, selected };
  const { arrows, arrow } = selected;
  const first = arrows.first[arrow] ?? 0;
  const last = arrows.last[arrow] ?? 0;
  const text = arrowText(arrows, arrow, scene);
  return { ...counts, selected: { text, repeats: arrows.repeats[arrow] ?? 1, first, last } };
}
