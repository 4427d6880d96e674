/**
 * Decides which rows of the sequence view are visible: the newest, those at the playhead or the
 * step of slow motion, or those that the viewer has scrolled to.
 */
import { clamp } from "#viewer/core/base/index.ts";
import type { Replay, ReplayStep } from "../../../history/tell/election-replay/index.ts";
import { type SequenceInput, plotOf } from "../compose-sequence.ts";
import { type RowsInput, rowSizes } from "./compose-rows.ts";
import { type SequenceRow, PAUSE_MS, type RowMessages } from "./row.ts";
import { StreamRows, countRowsBegunBy } from "./stream-rows.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";

export interface RowsFocus {
  readonly isFollowing: boolean;
  readonly isLive: boolean;
  readonly isPlaying: boolean;
  readonly slowMotion?: { readonly replay: Replay; readonly step: number } | undefined;
}

/** Holds the scroll position and zoom of the rows. An instance is bound to one event log. */
export class RowWindow {
  #stream: StreamRows | undefined;
  #replay: Replay | undefined;
  #rows: readonly SequenceRow[] = [];
  /** The index of the first row in view, with a fraction, and how many rows fit. */
  #top = 0;
  #fit = 1;
  #rowHeight = 1;
  #zoom = 1;
  /** The instant to put at the top in the next frame. */
  #wanted: number | undefined;
  /** The step or playhead that was last brought into view. */
  #shown: SequenceRow | number | undefined;

  update(input: SequenceInput, focus: RowsFocus): Omit<RowsInput, "measure" | "exporter"> {
    const { slowMotion } = focus;
    this.#rowHeight = rowSizes(input.size, this.#zoom).rowHeight;
    const extent = input.size.height - plotOf(input.size, "down").y - 1;
    const fit = Math.max(1, Math.floor(extent / this.#rowHeight));
    const isResized = fit !== this.#fit;
    this.#fit = fit;
    const outlined = slowMotion ? this.#showStep(input, slowMotion) : this.#read(input, focus);
    if (isResized && outlined !== undefined) this.#reveal(this.#rows.indexOf(outlined), 0);
    if (this.#wanted !== undefined) this.#top = countRowsBegunBy(this.#rows, this.#wanted - 0.001);
    this.#wanted = undefined;

    // Count one extra row for an ongoing pause, so that nothing jumps when its row appears.
    const count = this.#rows.length + (slowMotion ? 0 : 1);
    this.#top = clamp(this.#top, 0, Math.max(0, count - fit));
    const first = Math.floor(this.#top);
    const end = Math.ceil(this.#top) + fit;
    const rows = this.#rows.slice(first, end);
    const pause = slowMotion ? undefined : this.#stream?.pauseUntil(input.liveTime);
    if (pause !== undefined && end >= count) rows.push(pause);

    return { rows, hidden: this.#top - first, outlined, zoom: this.#zoom };
  }

  /** Scrolls by a number of pixels, and returns whether the last row is in view now. */
  scroll(pixels: number): boolean {
    this.#top = Math.max(0, this.#top + pixels / this.#rowHeight);
    return this.#top + this.#fit >= this.#rows.length + 1;
  }

  zoomBy(factor: number): void {
    this.#zoom = clamp(this.#zoom * Math.sqrt(factor), 0.7, 1.5);
  }

  showFrom(at: number): void {
    this.#wanted = at;
  }

  /** Scrolls to the next row of messages, of `node` if given, and returns its first event. */
  next(input: SequenceInput, by: 1 | -1, node: string | undefined): number | undefined {
    const rows = this.#rows;
    const selected = this.#selectedIn(input);
    const edge = by > 0 ? this.#top : Math.min(rows.length, this.#top + this.#fit) - 1;
    for (let i = selected < 0 ? Math.round(edge) : selected + by; i in rows; i += by) {
      const { links = [], seq } = rows[i]?.messages ?? {};
      if (!links.some(({ source, target }) => [undefined, source, target].includes(node))) continue;
      this.#reveal(i, 0);
      return seq;
    }

    return undefined;
  }

  #showStep(input: SequenceInput, { replay, step }: NonNullable<RowsFocus["slowMotion"]>) {
    if (replay !== this.#replay) {
      this.#rows = replayRows(replay, input.eventLog);
      this.#top = 0;
    }

    this.#replay = replay;
    const shown = replay.steps[step];
    const index = this.#rows.findIndex((row) => row.step === (shown?.parts?.[0] ?? shown));
    const row = this.#rows[index];
    if (row !== this.#shown) this.#reveal(index, 0.15);
    this.#shown = row;

    return row;
  }

  /**
   * Reads new records into rows, follows the playhead if it should, and returns the selected row.
   */
  #read(
    input: SequenceInput,
    { isFollowing, isLive, isPlaying }: RowsFocus,
  ): SequenceRow | undefined {
    const { eventLog, matcher, playheadTime } = input;
    // The viewer has moved the paused playhead, so scroll to it even if the view isn't following.
    const isSeeking = !isLive && !isPlaying && playheadTime !== this.#shown;
    const isLed = isFollowing || isSeeking;
    const top = this.#rows[Math.min(Math.floor(this.#top), this.#rows.length - 1)];
    const around = this.#wanted ?? (isLed ? playheadTime : (top?.at ?? playheadTime));
    if (this.#stream?.serves(matcher, around) !== true) {
      this.#stream = new StreamRows(eventLog, matcher);
    }

    const { dropped, rows } = this.#stream;
    this.#stream.read(around);
    this.#top -= this.#stream.dropped - dropped;
    if (rows !== this.#rows) this.#top = countRowsBegunBy(rows, around) - 1;
    this.#rows = rows;
    this.#replay = undefined;
    this.#shown = playheadTime;

    if (isLed && isLive) {
      this.#top = rows.length;
    } else if (isLed) {
      this.#reveal(countRowsBegunBy(rows, playheadTime) - 1, 0.3);
    }

    return rows[this.#selectedIn(input)];
  }

  /** Returns the index of the row that holds the selected event, or -1 if there is none. */
  #selectedIn({ eventLog, selectedEvent: seq }: SequenceInput): number {
    const event = seq === undefined ? undefined : eventLog.eventAt(seq);
    if (seq === undefined || event === undefined) return -1;

    const hasEvent = ({ messages, last }: SequenceRow): boolean =>
      messages?.event.details === event.details &&
      messages.seq <= seq &&
      last >= event.at &&
      messages.links.some((link) => link.source === event.source && link.target === event.target);

    return this.#rows.findLastIndex(
      (row) => hasEvent(row) || (row.replies !== undefined && hasEvent(row.replies)),
    );
  }

  /**
   * Scrolls just enough to show a row, with the fraction `margin` of the view between it and either
   * end.
   */
  #reveal(index: number, margin: number): void {
    const rows = Math.floor(this.#fit * margin);
    this.#top = clamp(this.#top, index + 1 + rows - this.#fit, index - rows);
  }
}

/**
 * Builds the rows of a slow-motion replay: one for each step or part of a step, and one for each
 * long pause between them.
 */
function replayRows(replay: Replay, eventLog: EventLog): readonly SequenceRow[] {
  const steps = replay.steps.flatMap((step) => (step.parts?.length ? step.parts : step));
  const rows: SequenceRow[] = [];
  let reached = -Infinity;
  for (const [index, step] of steps.entries()) {
    const { at, changes, messages, tallies } = step;
    const before = steps[index - 1];
    if (before !== undefined && at - reached > PAUSE_MS) {
      rows.push({ at: reached, last: at, isPause: true, step: before });
    }

    const last = Math.max(at, ...messages.map(({ record }) => eventLog.eventAt(record)?.at ?? at));
    // Show a tally only in a row in which its candidate receives a vote.
    const tally = tallies.find(({ candidate }) =>
      messages.some((one) => one.target === candidate && one.vote === "granted" && !one.isLost),
    );
    rows.push({ at, last, step, changes, tally, messages: messagesOf(step) });
    reached = Math.max(reached, last);
  }

  return rows;
}

function messagesOf({ at, messages, write }: ReplayStep): RowMessages | undefined {
  const [first] = messages;
  if (first === undefined) return undefined;
  const { record: seq, source, target, details, isReply, vote } = first;
  const outcome = messages.every(({ isLost }) => isLost) ? "dropped" : "delivered";
  const answer = vote && !write && { isGranted: vote === "granted" };
  const event = { at, source, target, details, outcome, ...answer } as const;
  return { event, seq, isReply, links: [...messages], count: messages.length, latency: 0 };
}
