/**
 * The sequence's folded view, which skips idle time and shows rows instead of a time axis. It
 * builds the scene, counts the messages in view, and finds what is under the pointer.
 */
import type { Point } from "#viewer/core/base/index.ts";
import {
  type SequenceInput,
  type SequenceRow,
  RowWindow,
  type RowsScene,
  composeRows,
  rowText,
} from "#workbench/core/picture/sequence/index.ts";
import {
  labelRemoverOf,
  withoutLabel,
} from "#workbench/core/history/tell/election-replay/index.ts";
import { eventLogWithoutTexts } from "#workbench/core/stream/sharing/index.ts";
import { measuredWidth } from "#viewer/app/paint/index.ts";
import { type AppState, wordedReplay } from "../store/index.ts";
import { type SequenceTarget, laneTargetUnder } from "./canvas/index.ts";
import type { ShownMessages } from "./view-state.ts";

/** The folded view of one event log. Another event log needs a new instance. */
export class FoldedView {
  readonly window = new RowWindow();
  /** The rows in view. */
  rows: readonly SequenceRow[] = [];
  #scene: RowsScene | undefined;

  /** Unless it `keepsTexts`, the scene is for an image that others see, and has no labels. */
  compose(input: SequenceInput, state: AppState, isFollowing: boolean, keepsTexts = true) {
    const { time, slowMotion, cluster } = state;
    const playback = { isLive: time === undefined, isPlaying: time?.playing === true };
    const worded = slowMotion && { replay: wordedReplay(slowMotion), step: slowMotion.step };
    const view = this.window.update(input, { ...playback, isFollowing, slowMotion: worded });
    const { nodes } = view.outlined?.step?.cluster ?? cluster;
    const exporter = input.order.find((uuid) => nodes.get(uuid)?.isExporter);
    const rows = keepsTexts ? view.rows : view.rows.map((row) => rowWithoutLabels(row, state));
    const outlined = view.outlined && rows[view.rows.indexOf(view.outlined)];
    const scene = composeRows(keepsTexts ? input : inputWithoutTexts(input), {
      ...view,
      rows,
      outlined,
      exporter,
      measure: measuredWidth,
    });
    if (keepsTexts) {
      this.rows = view.rows;
      this.#scene = scene;
    }

    return { scene, shown: shownIn(view.rows, slowMotion ? undefined : view.outlined, input) };
  }

  under(at: Point): SequenceTarget | undefined {
    if (this.#scene === undefined) return undefined;
    const { rows, rowHeight, plot } = this.#scene;
    const index = rows.findIndex(({ y }) => at.y >= plot.y && Math.abs(y - at.y) <= rowHeight / 2);
    const { step, messages, isPause } = this.rows[index] ?? {};
    const text = rows[index]?.text ?? "";
    if (step !== undefined && !isPause) return { type: "step", step, text };
    return messages ? { type: "arrow", seq: messages.seq, text } : laneTargetUnder(this.#scene, at);
  }
}

export function inputWithoutTexts(input: SequenceInput): SequenceInput {
  return { ...input, eventLog: eventLogWithoutTexts(input.eventLog) };
}

function rowWithoutLabels(row: SequenceRow, { slowMotion }: AppState): SequenceRow {
  const { messages, step } = row;
  return {
    ...row,
    messages: messages && { ...messages, event: withoutLabel(messages.event) },
    ...(step && slowMotion && { step: labelRemoverOf(slowMotion.replay)(step) }),
  };
}

function shownIn(
  rows: readonly SequenceRow[],
  row: SequenceRow | undefined,
  input: SequenceInput,
): ShownMessages {
  const events = rows
    .flatMap((each) => (each.replies ? [each, each.replies] : each))
    .reduce((sum, { messages }) => sum + (messages?.count ?? 0), 0);
  const span = Math.max(0, ...rows.map(({ last }) => last - (rows[0]?.at ?? 0)));

  const selected = row?.messages && {
    text: rowText(row, input),
    repeats: row.messages.count,
    first: row.at,
    last: row.last,
  };

  return { events, leftOut: 0, span, selected };
}
