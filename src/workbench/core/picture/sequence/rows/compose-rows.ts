/**
 * Composes the sequence view in its row form, where each message or role change has a row and idle
 * time is folded. The result is in CSS pixels, and is drawn on a canvas or as SVG.
 */
import { type Size, clamp, displayText } from "#viewer/core/base/index.ts";
import { formatExactOffset } from "../../../history/tell/election-replay/index.ts";
import { statusOf } from "#viewer/core/cluster/index.ts";
import { clockText } from "../../axis/ticks.ts";
import { looksOf } from "#viewer/core/picture/theme/index.ts";
import { type SequenceInput, axesOf, composeLanesAndAxis } from "../compose-sequence.ts";
import { laneStatusAt } from "../sequence-lanes.ts";
import type { SequenceLane, SequenceScene, LaneSegment } from "../sequence-scene.ts";
import { messageSentence } from "../sequence-text.ts";
import { type MeasureText, type RowMarks, placeMarks } from "./row-marks.ts";
import { type SequenceRow, pauseText, repliesText } from "./row.ts";
import { countRowsBegunBy } from "./stream-rows.ts";

export interface RowsInput {
  /** The rows in view. */
  readonly rows: readonly SequenceRow[];
  /** How much of the first row is scrolled out of view, from 0 to 1. */
  readonly hidden: number;
  readonly outlined: SequenceRow | undefined;
  readonly zoom: number;
  /** The uuid of the node whose exporter we are connected to. */
  readonly exporter: string | undefined;
  readonly measure: MeasureText;
}

export interface PlacedRow extends RowMarks {
  /** The name of the colour and shape of the row's messages, for `kindStyle`. */
  readonly look: string;
  /** The y of the row's middle. */
  readonly y: number;
  /** The time that is written beside the row; empty for a pause, and for a step that was read late. */
  readonly time: string;
  /** A sentence that describes the row. */
  readonly text: string;
  readonly isOutlined: boolean;
  /** The row comes after the playhead, or it is a step that the search doesn't match. */
  readonly isPale: boolean;
}

export interface RowsScene extends Pick<
  SequenceScene,
  "size" | "orientation" | "plot" | "lanes" | "spacing" | "cutName"
> {
  readonly rows: readonly PlacedRow[];
  readonly fontSize: number;
  readonly rowHeight: number;
  readonly exporter: string | undefined;
  /** The number of all lanes, in view or not. */
  readonly laneCount: number;
  readonly isReplay: boolean;
  readonly playheadY: number | undefined;
}

/**
 * Returns the font size, which grows with the view and the zoom, and the row height that goes with
 * it.
 */
export function rowSizes({ width, height }: Size, zoom: number) {
  const fontSize = Math.round(clamp(width / 56, 13, clamp(height / 34, 18, 26)) * zoom);
  return { fontSize, rowHeight: Math.round(Math.max(28 * zoom, fontSize * 1.78)) };
}

export function composeRows(input: SequenceInput, view: RowsInput): RowsScene {
  const { size, orientation, plot, lanes, spacing, cutName } = composeLanesAndAxis(input);
  const { rows, measure, exporter, outlined } = view;
  const { fontSize, rowHeight } = rowSizes(size, view.zoom);
  const { firstLane } = axesOf(input);
  const places = new Map(input.order.map((uuid, lane) => [uuid, firstLane + lane * spacing]));
  const area = { places, spacing, low: plot.x, high: plot.x + plot.width, fontSize, measure };
  const yOf = (index: number): number => Math.round(plot.y + (index - view.hidden) * rowHeight);
  const isReplay = rows[0]?.step !== undefined;
  const isPast = !isReplay && input.playheadTime < input.liveTime;
  const begun = isPast ? countRowsBegunBy(rows, input.playheadTime) : Infinity;

  const placed = rows.map((row, index) => {
    const text = rowText(row, input);
    const time = row.step ? formatExactOffset(row.step.offset) : clockText(row.at, input.dayShift);

    return {
      ...placeMarks(row, text, area),
      look: looksOf(input.eventLog.kinds)(row.messages?.event.details ?? ""),
      y: yOf(index + 0.5),
      time: row.isPause || row.step?.offsetBound ? "" : time,
      text,
      isOutlined: row === outlined,
      isPale: index >= begun || isFilteredOut(row, input),
    };
  });

  return {
    size,
    orientation,
    plot,
    spacing,
    cutName,
    fontSize,
    rowHeight,
    exporter,
    isReplay,
    laneCount: input.order.length,
    rows: placed,
    lanes: lanes.map((lane) => laneAlong(lane, rows, input, yOf)),
    playheadY: begun > 0 && begun < rows.length ? yOf(begun) : undefined,
  };
}

export function rowText(row: SequenceRow, { history, dayShift }: SequenceInput): string {
  if (row.isPause) return pauseText(history, row);
  if (row.step !== undefined) return row.step.headline;

  const nameOf = (uuid: string): string =>
    history.tracks.nodes.get(uuid)?.name ?? displayText(uuid, 8);
  const { messages, changes = [], request, at, last } = row;
  if (request !== undefined) return `${nameOf(request.node)}, ${request.text}`;

  if (messages === undefined) {
    return changes.map(({ node, text }) => `${nameOf(node)}: ${text}`).join(", ");
  }

  const { event, links, count, latency } = messages;
  const ends = (end: "source" | "target"): string =>
    links.every((link) => link[end] === event[end]) ? nameOf(event[end]) : "several nodes";

  const facts = {
    kind: count === 1 && links.length === 1 ? (event.label ?? event.details) : event.details,
    repeats: count,
    from: ends("source"),
    to: links.length === 1 && event.source === event.target ? "itself" : ends("target"),
    first: at,
    last,
    latency: latency / count,
    isLost: links.every(({ isLost }) => isLost),
    isUndelivered: event.outcome === "refused",
    isRefused: event.isGranted === false,
  };

  const granted = event.isGranted === true ? ", granted" : "";
  return `${messageSentence(facts, dayShift)}${granted}${repliesText(row)}`;
}

function isFilteredOut(
  { step, messages }: SequenceRow,
  { eventLog, matcher }: SequenceInput,
): boolean {
  if (step === undefined || messages === undefined) return false;
  matcher.update();
  return step.messages.every(
    ({ record }) => record >= eventLog.first && !matcher.matches(eventLog.indexOf(record)),
  );
}

/**
 * Rebuilds a lane's segments, so that they follow the rows instead of a time axis. A status changes
 * in the middle of a row, and the last one lasts to the bottom of the view.
 */
function laneAlong(
  lane: SequenceLane,
  rows: readonly SequenceRow[],
  { history, playheadTime, liveTime, size }: SequenceInput,
  yOf: (index: number) => number,
): SequenceLane {
  const { uuid } = lane;
  const segments: LaneSegment[] = [];
  let current: ReturnType<typeof laneStatusAt> | undefined;

  const extend = (status: ReturnType<typeof laneStatusAt>, from: number, end: number): void => {
    const isSame = status === current;
    current = status;
    if (status === "absent") return;
    const begin = (isSame ? segments.pop()?.begin : undefined) ?? yOf(from);
    segments.push({ begin, end, status, since: 0, isChange: false });
  };

  const changes = rows.map((row) => row.changes?.findLast(({ node }) => node === uuid));
  for (const [index, { at, last, step, isPause }] of rows.entries()) {
    const node = step?.cluster.nodes.get(uuid);
    // Look for a change in this or a later row at the same instant. Several rows can share an
    // instant, for which the history keeps only one status, so the status before such a change must
    // come from the change itself.
    const coming = changes.find((one, i) => one && i >= index && (rows[i]?.at ?? 0) <= at);
    const known = laneStatusAt(history, uuid, isPause ? (at + last) / 2 : at);
    const status = node ? statusOf(node) : (coming?.before ?? known);
    const change = changes[index];
    const before = change && (change.before ?? current ?? laneStatusAt(history, uuid, at - 0.001));
    extend(before ?? status, index, yOf(index + 0.5));
    extend(change?.status ?? status, index + 0.5, yOf(index + 1));
  }

  const isNewest = !rows[0]?.step && yOf(rows.length + 1) < size.height;
  const now = laneStatusAt(history, uuid, rows.length === 0 ? playheadTime : liveTime);
  extend(isNewest ? now : (current ?? now), rows.length, size.height);
  const node = rows.at(-1)?.step?.cluster.nodes.get(uuid);

  return { ...lane, segments, status: node ? statusOf(node) : lane.status };
}
