/**
 * Composes the sequence view's arrows for a time range. It reads the events twice: first to count
 * the repeats that are bundled into one arrow, and then to place the arrows.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { recordsLaterLost } from "../../history/tell/election-replay/index.ts";
import { readsAsReply } from "#viewer/core/protocol/index.ts";
import {
  type EventLog,
  NO_EDGE,
  type EventLogColumns,
  OUTCOME,
  RECORD,
  VOTE,
  isLostAt,
} from "#viewer/core/event-log/index.ts";
import {
  DEFAULT_FLIGHT_MS,
  flightProgress,
  longestFlightMs,
  replyDelayMs,
  replyWaitMs,
} from "#viewer/core/picture/scene/index.ts";
import type { TimeWindow } from "../axis/time-window.ts";
import type { EventMatcher } from "./event-matcher.ts";
import {
  type Arrows,
  type SequenceOrientation,
  type FlyingMessage,
  ARROW_FLAG,
  ensureCapacity,
} from "./sequence-scene.ts";

/** The most arrows that are drawn at once; the page says how many events are left out. */
export const MAX_ARROWS = 20_000;
/** The arrow of a lost message ends halfway, since a cross on a lane would seem to have arrived. */
const LOST_SHARE = 0.5;

/** Positions of instants (“along” time) and of lanes (“across” it) in the sequence view. */
export interface SequenceAxes {
  readonly orientation: SequenceOrientation;
  /** The instant `from` is drawn at the pixel `origin` of the time axis. */
  readonly from: Instant;
  readonly origin: number;
  readonly msPerPx: number;
  /** The position of the first lane across time, and the distance between lanes. */
  readonly firstLane: number;
  readonly spacing: number;
  /** The visible range across time: arrows outside of it are left out. */
  readonly low: number;
  readonly high: number;
}

interface ArrowInput {
  readonly eventLog: EventLog;
  readonly matcher: EventMatcher;
  /** Maps a node's id in the event log to its lane, or to -1 if it has none. */
  readonly laneOf: Int32Array;
  readonly axes: SequenceAxes;
  readonly range: TimeWindow;
  /** The sequence number of the selected event. */
  readonly selected: number | undefined;
}

/**
 * The least distance between a request and its reply, in pixels. Without it the two would look like
 * one line.
 */
const REPLY_GAP_PX = 8;
const NO_SLOT = 0xffff_ffff;
const KINDS = 8_192;
/**
 * The factor that packs a kind and its flags into one number. It exceeds any value of
 * `messageFlags`, and is odd so that the numbers hash evenly.
 */
const FLAG_SETS = 257;
const HASH = 0x9e3779b1;

export class ArrowComposer {
  readonly #bundles = new ArrowBundles();
  /** For each record in the range, its slot in `#bundles`; `NO_SLOT` if it is not drawn. */
  #slotOf = new Uint32Array(0);
  #selectedSlot = NO_SLOT;
  #matchCount = 0;
  /** Caches whether a kind of message is a reply, by the kind's id. */
  #isReply: boolean[] = [];

  compose(arrows: Arrows, input: ArrowInput): void {
    const { eventLog, range, axes } = input;
    const division = divisionMs(axes.msPerPx);
    const reach = eventLog.longestLatency;

    // Widen the range to whole divisions of time, so that bundling doesn't depend on where the
    // window begins.
    const since = Math.floor((range.from - reach) / division) * division;
    const until = Math.ceil(range.to / division) * division;
    const begin = eventLog.seqAt(instant(since));
    const end = eventLog.seqAt(instant(until));
    input.matcher.update();
    this.#isReply = [];
    this.#count(input, begin, end, division);
    this.#place(arrows, input, begin, end);
  }

  #count(input: ArrowInput, begin: number, end: number, division: number): void {
    const { eventLog, matcher, laneOf, axes, selected } = input;
    const { columns } = eventLog;
    const bundles = this.#bundles;
    bundles.clear(end - begin);
    if (this.#slotOf.length < end - begin) this.#slotOf = new Uint32Array((end - begin) * 2);
    this.#selectedSlot = NO_SLOT;
    this.#matchCount = 0;
    const withdrawn = recordsLaterLost(eventLog, begin, end);
    for (let seq = begin; seq < end; seq++) {
      const index = eventLog.indexOf(seq);
      const i = seq - begin;
      this.#slotOf[i] = NO_SLOT;
      if (columns.record[index] !== RECORD.event || columns.edge[index] === NO_EDGE) continue;

      const source = laneOf[columns.source[index] ?? 0] ?? -1;
      const target = laneOf[columns.target[index] ?? 0] ?? -1;
      if (source < 0 || target < 0 || !inSight(axes, source, target)) continue;
      if (!matcher.matches(index) || withdrawn.has(seq)) continue;

      const latency = columns.latency[index] ?? 0;
      const kind = (columns.kind[index] ?? 0) * FLAG_SETS + messageFlags(columns, index);
      const group = (columns.edge[index] ?? 0) * (KINDS * FLAG_SETS) + kind;
      const at = columns.at[index] ?? 0;
      const slot = bundles.add(group, Math.floor(at / division), at, latency, i);
      this.#slotOf[i] = slot;
      this.#matchCount += 1;
      if (seq === selected) this.#selectedSlot = slot;
    }
  }

  #place(arrows: Arrows, input: ArrowInput, begin: number, end: number): void {
    const { axes } = input;
    const bundles = this.#bundles;
    ensureCapacity(arrows, Math.min(this.#matchCount, MAX_ARROWS));
    const total = this.#countArrows(axes.msPerPx, end - begin);
    const share = total > MAX_ARROWS ? (MAX_ARROWS * 0.98 * 2 ** 32) / total : Infinity;
    arrows.count = 0;
    arrows.events = 0;
    arrows.leftOut = 0;

    for (let i = 0; i < end - begin; i++) {
      const slot = this.#slotOf[i] ?? NO_SLOT;
      if (slot === NO_SLOT) continue;

      const isBundled = bundles.isBundled(slot, axes.msPerPx);
      if (isBundled && bundles.begin[slot] !== i) continue;

      const repeats = isBundled ? (bundles.count[slot] ?? 1) : 1;
      const n = arrows.count;
      const isSpared =
        n >= arrows.x1.length || (Math.imul(begin + i, HASH) >>> 0 >= share && share < Infinity);
      if (isSpared) {
        arrows.leftOut += repeats;
        arrows.events += repeats;
        continue;
      }

      this.#write(arrows, input, begin + i, isBundled ? slot : NO_SLOT);
      const isSelected = isBundled ? slot === this.#selectedSlot : begin + i === input.selected;
      if (isSelected) arrows.flags[n] = (arrows.flags[n] ?? 0) | ARROW_FLAG.selected;
      if (isOutside(arrows, n, input.range)) continue;

      arrows.events += repeats;
      arrows.count += 1;
    }
  }

  #countArrows(msPerPx: number, records: number): number {
    const bundles = this.#bundles;
    if (this.#matchCount <= MAX_ARROWS) return this.#matchCount;
    let drawn = 0;
    for (let i = 0; i < records; i++) {
      const slot = this.#slotOf[i] ?? NO_SLOT;
      if (slot === NO_SLOT) continue;
      if (bundles.begin[slot] === i || !bundles.isBundled(slot, msPerPx)) drawn += 1;
    }
    return drawn;
  }

  /**
   * Writes the next arrow: that of the record `seq`, or, if a slot is given, one for all the events
   * in that slot.
   */
  #write(arrows: Arrows, { eventLog, axes, laneOf }: ArrowInput, seq: number, slot: number): void {
    const { columns, kinds } = eventLog;
    const bundles = this.#bundles;
    const index = eventLog.indexOf(seq);
    const n = arrows.count;
    const isBundle = slot !== NO_SLOT;
    const at = columns.at[index] ?? 0;
    const repeats = isBundle ? (bundles.count[slot] ?? 1) : 1;
    const first = isBundle ? (bundles.first[slot] ?? at) : at;
    const last = isBundle ? (bundles.last[slot] ?? at) : at;
    const latency = isBundle
      ? (bundles.latency[slot] ?? 0) / repeats
      : (columns.latency[index] ?? 0);
    const source = laneOf[columns.source[index] ?? 0] ?? 0;
    const target = laneOf[columns.target[index] ?? 0] ?? 0;
    const kind = columns.kind[index] ?? 0;
    this.#isReply[kind] ??= readsAsReply(kinds.textOf(kind));
    const isReply = this.#isReply[kind];
    arrows.kind[n] = kind;
    arrows.repeats[n] = repeats;
    arrows.seq[n] = seq;
    arrows.first[n] = first;
    arrows.last[n] = last;
    arrows.latency[n] = latency;
    arrows.source[n] = source;
    arrows.target[n] = target;

    arrows.flags[n] =
      messageFlags(columns, index) |
      (isReply ? ARROW_FLAG.reply : 0) |
      (source === target ? ARROW_FLAG.self : 0) |
      (isBundle ? ARROW_FLAG.bundle : 0);

    const shiftMs = Math.max(0, REPLY_GAP_PX * axes.msPerPx - replyDelayMs(eventLog, seq));
    placeEnds(arrows, n, axes, (first + last) / 2 + shiftMs);
  }
}

/** The flags that follow from the record alone. Only arrows that agree in them are bundled. */
function messageFlags(columns: EventLogColumns, index: number): number {
  const isLost = isLostAt(columns, index);
  return (
    ((columns.latency[index] ?? 0) > 0 ? 0 : ARROW_FLAG.noLatency) |
    (isLost ? ARROW_FLAG.lost : 0) |
    (!isLost && columns.vote[index] === VOTE.refused ? ARROW_FLAG.refused : 0) |
    (columns.outcome[index] === OUTCOME.refused ? ARROW_FLAG.undelivered : 0)
  );
}

function placeEnds(arrows: Arrows, n: number, axes: SequenceAxes, at: number): void {
  const flags = arrows.flags[n] ?? 0;
  const share = (flags & ARROW_FLAG.lost) !== 0 && (flags & ARROW_FLAG.self) === 0 ? LOST_SHARE : 1;
  const begin = axes.origin + (at - axes.from) / axes.msPerPx;
  const end = begin + ((arrows.latency[n] ?? 0) / axes.msPerPx) * share;
  const source = axes.firstLane + (arrows.source[n] ?? 0) * axes.spacing;
  const target = axes.firstLane + (arrows.target[n] ?? 0) * axes.spacing;
  const across = source + (target - source) * share;
  if (axes.orientation === "across") {
    arrows.x1[n] = begin;
    arrows.x2[n] = end;
    arrows.y1[n] = source;
    arrows.y2[n] = across;
  } else {
    arrows.y1[n] = begin;
    arrows.y2[n] = end;
    arrows.x1[n] = source;
    arrows.x2[n] = across;
  }
}

/** True if the message landed before the range or started after it. */
function isOutside(arrows: Arrows, n: number, range: TimeWindow): boolean {
  const middle = ((arrows.first[n] ?? 0) + (arrows.last[n] ?? 0)) / 2;
  return middle >= range.to || middle + (arrows.latency[n] ?? 0) < range.from;
}

function inSight(axes: SequenceAxes, source: number, target: number): boolean {
  const a = axes.firstLane + source * axes.spacing;
  const b = axes.firstLane + target * axes.spacing;
  return Math.max(a, b) >= axes.low && Math.min(a, b) <= axes.high;
}

const MOST_IN_FLIGHT = 500;

/** Returns the time range in which the messages that are in flight at `at` can have started. */
export function flightWindow(eventLog: EventLog, at: Instant): TimeWindow {
  return {
    from: instant(at - longestFlightMs(eventLog.longestLatency) - DEFAULT_FLIGHT_MS),
    to: at,
  };
}

/**
 * Returns the positions of the messages in flight at `at`, each as far along its arrow as its
 * packet is in the graph. `arrows` are those of `flightWindow`.
 */
export function messagesInFlight(
  eventLog: EventLog,
  arrows: Arrows,
  at: Instant,
): readonly FlyingMessage[] {
  const flying: FlyingMessage[] = [];
  for (let n = 0; n < arrows.count && flying.length < MOST_IN_FLIGHT; n++) {
    const flags = arrows.flags[n] ?? 0;
    if ((flags & ARROW_FLAG.self) !== 0) continue;

    const seq = arrows.seq[n] ?? 0;
    const progress = flightProgress(
      eventLog.columns,
      eventLog.indexOf(seq),
      at - replyWaitMs(eventLog, seq),
    );

    const share = (flags & ARROW_FLAG.lost) === 0 ? progress : progress / LOST_SHARE;
    if (share < 0 || share >= 1) continue;

    const x = arrows.x1[n] ?? 0;
    const y = arrows.y1[n] ?? 0;

    flying.push({
      x: x + ((arrows.x2[n] ?? 0) - x) * share,
      y: y + ((arrows.y2[n] ?? 0) - y) * share,
      kind: arrows.kind[n] ?? 0,
    });
  }

  return flying;
}

/**
 * Time is cut into divisions, within which repeats are bundled. A division is at least this many
 * pixels wide, and less than twice that.
 */
const DIVISION_PX = 20;
/** Arrows of one kind on one edge that are closer than this can't be told apart. */
const READABLE_PX = 6;

/**
 * The length of a division of time at this zoom. It is a power of two, so that a small zoom doesn't
 * change which arrows are bundled.
 */
export function divisionMs(msPerPx: number): number {
  return 2 ** Math.ceil(Math.log2(DIVISION_PX * msPerPx));
}

/**
 * Groups repeats of a message that are too close together to read, so that they can be drawn as one
 * arrow, a bundle. Each combination of kind, edge and outcome gets a slot in each division of time,
 * and the arrays are indexed by slot. Divisions begin at fixed instants, so that bundles stay the
 * same while the window moves.
 */
class ArrowBundles {
  count = new Uint32Array(0);
  first = new Float64Array(0);
  last = new Float64Array(0);
  latency = new Float64Array(0);
  /** The first record of the slot, counted from the first record read. */
  begin = new Uint32Array(0);
  #slots = 0;
  /** An open-addressed hash table: each group's key, its latest division, and its slot. */
  #keys = new Float64Array(1_024).fill(-1);
  #divisions = new Float64Array(1_024);
  #slotOf = new Uint32Array(1_024);
  #groups = 0;

  clear(records: number): void {
    this.#slots = 0;
    this.#groups = 0;
    this.#keys.fill(-1);
    if (this.count.length >= records) return;

    const capacity = records * 2;
    this.count = new Uint32Array(capacity);
    this.first = new Float64Array(capacity);
    this.last = new Float64Array(capacity);
    this.latency = new Float64Array(capacity);
    this.begin = new Uint32Array(capacity);
  }

  /** Adds an event and returns its slot. Events come in order. */
  add(group: number, division: number, at: number, latency: number, record: number): number {
    const place = this.#placeOf(group);
    const isNew = this.#keys[place] !== group;
    if (isNew || this.#divisions[place] !== division) {
      if (isNew) this.#groups += 1;
      this.#keys[place] = group;
      this.#divisions[place] = division;
      const slot = this.#slots;
      this.#slots += 1;
      this.#slotOf[place] = slot;
      this.count[slot] = 1;
      this.first[slot] = at;
      this.last[slot] = at;
      this.latency[slot] = latency;
      this.begin[slot] = record;
      if (isNew && this.#groups * 2 > this.#keys.length) this.#widen();

      return slot;
    }

    const slot = this.#slotOf[place] ?? 0;
    this.count[slot] = (this.count[slot] ?? 0) + 1;
    this.last[slot] = at;
    this.latency[slot] = (this.latency[slot] ?? 0) + latency;

    return slot;
  }

  isBundled(slot: number, msPerPx: number): boolean {
    const count = this.count[slot] ?? 0;
    if (count < 2) return false;
    const lasted = (this.last[slot] ?? 0) - (this.first[slot] ?? 0);
    return lasted / (count - 1) < READABLE_PX * msPerPx;
  }

  #placeOf(group: number): number {
    const mask = this.#keys.length - 1;
    let place = (Math.imul(group | 0, 0x9e3779b1) >>> 7) & mask;
    while (this.#keys[place] !== -1 && this.#keys[place] !== group) place = (place + 1) & mask;
    return place;
  }

  #widen(): void {
    const keys = this.#keys;
    const divisions = this.#divisions;
    const slotOf = this.#slotOf;
    const capacity = keys.length * 2;
    this.#keys = new Float64Array(capacity).fill(-1);
    this.#divisions = new Float64Array(capacity);
    this.#slotOf = new Uint32Array(capacity);

    for (const [i, key] of keys.entries()) {
      if (key === -1) continue;
      const place = this.#placeOf(key);
      this.#keys[place] = key;
      this.#divisions[place] = divisions[i] ?? 0;
      this.#slotOf[place] = slotOf[i] ?? 0;
    }
  }
}
