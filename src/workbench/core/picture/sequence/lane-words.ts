/**
 * Writes short remarks beside the lanes of the sequence view: “goes down”, “candidate”, “wins”, and
 * clients' requests. Only changes that the source reported get one, and only where there is room.
 */
import { type Instant, duration, instant, formatDuration } from "#viewer/core/base/index.ts";
import { statusOf } from "#viewer/core/cluster/index.ts";
import { type KnownKind, followsLeader, isCampaigning } from "#viewer/core/protocol/index.ts";
import { OUTCOME, RECORD, type EventLog, type RequestNote } from "#viewer/core/event-log/index.ts";
import type {
  SequenceLane,
  SequenceScene,
  LaneRemarks,
  LaneSegment,
  LaneWord,
  SilenceLine,
} from "./sequence-scene.ts";

type WordArea = Pick<SequenceScene, "orientation" | "plot" | "window" | "lanes">;

const CHARACTER_PX = 6.8;
const LINE_PX = 16;
/** The distance from a lane's centre to the text beside it, in pixels. */
const BESIDE = 12;
/** The distance from a lane's centre to the line that marks a time without heartbeats. */
const SILENCE_AT = 8;
/**
 * The least length, in pixels, of a line that marks a time without heartbeats. A shorter one has no
 * room for its text.
 */
const LEAST_SILENCE = { down: 64, across: 170 } as const;
/**
 * The pixels left free between the line of a silence and the start of a candidacy, for the word
 * “candidate”.
 */
const ROOM_FOR_WORD = 24;
const WORDS_LIMIT = 120;

export function composeRemarks(
  area: WordArea,
  heartbeats: LastHeartbeats,
  requests: readonly RequestNote[],
  hasTerms: boolean,
): LaneRemarks {
  const words = new WordList(area);
  const silences: SilenceLine[] = [];
  for (const lane of area.lanes) {
    for (const [index, segment] of lane.segments.entries()) {
      const before = lane.segments[index - 1];
      if (!segment.isChange || before === undefined) continue;

      const text = statusChangeText(segment.status, before.status, hasTerms);
      if (text === undefined || !words.addChange(lane, segment, text)) continue;
      if (!isCampaigning(segment.status)) continue;
      if (!followsLeader(before.status)) continue;

      const heartbeatAt = heartbeats.before(lane.uuid, segment.since);
      const silence =
        heartbeatAt === undefined ? undefined : silenceOf(area, lane, segment, heartbeatAt);
      if (silence === undefined || heartbeatAt === undefined) continue;

      const length = formatDuration(duration(segment.since - heartbeatAt));
      if (words.addSilence(silence, length)) silences.push(silence);
    }
  }

  // Newest first, because an answer repeats what was asked, and there may be room for only one.
  for (const request of requests.toReversed()) words.addRequest(request);
  return { words: words.list, silences };
}

/** Without the member's own word, a list may have taken the lead from one that is dead. */
export function statusChangeText(
  status: LaneSegment["status"],
  before: LaneSegment["status"],
  isOwnWord: boolean,
): string | undefined {
  switch (status) {
    case "inactive":
      return "goes down";
    case "candidate":
    case "pre-candidate":
      return status;
    case "leader":
      return before === "candidate" ? "wins" : "leads";
    case "follower":
      if (before === "inactive") return "is back";
      if (before !== "leader") return undefined;
      return isOwnWord ? "steps down" : "no longer leads";
    case "unknown":
    case "ghost":
    case "blind":
      break;
  }

  return undefined;
}

function silenceOf(
  { orientation, plot, window }: WordArea,
  { position }: SequenceLane,
  { begin }: LaneSegment,
  heartbeatAt: number,
): SilenceLine | undefined {
  const isAcross = orientation === "across";
  const [low, extent] = isAcross ? [plot.x, plot.width] : [plot.y, plot.height];
  const share = (heartbeatAt - window.from) / (window.to - window.from);
  const from = Math.max(low, low + share * extent) + 2;
  const to = begin - (isAcross ? 4 : ROOM_FOR_WORD);
  if (to - from < LEAST_SILENCE[orientation]) return undefined;

  const beside = position + SILENCE_AT;
  return isAcross
    ? { x1: from, y1: beside, x2: to, y2: beside }
    : { x1: beside, y1: from, x2: beside, y2: to };
}

/** Collects the remarks beside the lanes, and rejects any that would cover another. */
class WordList {
  readonly list: LaneWord[] = [];
  readonly #area: WordArea;

  constructor(area: WordArea) {
    this.#area = area;
  }

  addChange(lane: SequenceLane, { begin, status }: LaneSegment, text: string): boolean {
    if (this.#area.orientation === "across") {
      return this.#add({ text, x: begin + 6, y: lane.position - BESIDE, isLeft: false, status });
    }
    // A candidate's word goes above the change, because it sends requests at once and their arrows
    // take the room below.
    const isAbove = status === "candidate" || status === "pre-candidate";
    const y = begin + (isAbove ? -11 : LINE_PX);
    return this.#add(this.#beside(lane.position, y, text, status));
  }

  addRequest({ at, node, text, tone }: RequestNote): void {
    const { orientation, plot, window, lanes } = this.#area;
    const lane = lanes.find(({ uuid }) => uuid === node)?.position;
    if (lane === undefined) return;
    const share = (at - window.from) / (window.to - window.from);
    if (orientation === "down") {
      this.#add(this.#beside(lane, plot.y + share * plot.height, text, tone));
    } else {
      this.#add(this.#beside(plot.x + share * plot.width, lane - BESIDE, text, tone));
    }
  }

  addSilence({ x1, y1, x2, y2 }: SilenceLine, length: string): boolean {
    if (this.#area.orientation === "across") {
      const text = `no heartbeat for ${length}`;
      return this.#add({ text, x: x1, y: y1 + 10, isLeft: false, status: undefined });
    }

    const middle = (y1 + y2) / 2;
    const x = x2 + SILENCE_AT;
    const isLeft = false;
    const status = undefined;
    const first = { text: "no heartbeat", x, y: middle - LINE_PX / 2, isLeft, status };
    const second = { text: `for ${length}`, x, y: middle + LINE_PX / 2, isLeft, status };

    return this.#hasRoom(second) && this.#add(first) && this.#add(second);
  }

  /** Places a word to the right of a lane, or to its left if it would run out of the plot. */
  #beside(lane: number, y: number, text: string, status: LaneWord["status"]): LaneWord {
    const { plot } = this.#area;
    const isLeft = lane + BESIDE + text.length * CHARACTER_PX > plot.x + plot.width;
    return { text, x: lane + (isLeft ? -BESIDE : BESIDE), y, isLeft, status };
  }

  #add(word: LaneWord): boolean {
    const hasRoom = this.#hasRoom(word);
    if (hasRoom) this.list.push(word);
    return hasRoom;
  }

  #hasRoom(word: LaneWord): boolean {
    const { plot } = this.#area;
    const [left, right] = wordEdges(word);
    if (this.list.length >= WORDS_LIMIT) return false;
    if (left < plot.x || right > plot.x + plot.width) return false;
    if (word.y < plot.y || word.y > plot.y + plot.height) return false;
    return !this.list.some((other) => {
      const [from, to] = wordEdges(other);
      return Math.abs(other.y - word.y) < LINE_PX && from < right && to > left;
    });
  }
}

/** Where a word begins and ends, in pixels. */
export function wordEdges({ text, x, isLeft }: LaneWord): readonly [left: number, right: number] {
  const width = text.length * CHARACTER_PX;
  return isLeft ? [x - width, x] : [x, x + width];
}

/**
 * The kinds of message that a leader sends. Each of them restarts the receiver's election timer.
 */
const FROM_LEADER: readonly KnownKind[] = ["heartbeat", "append-entries", "install-snapshot"];
/** The most records that are searched for a node's last heartbeat. */
const RECORDS_READ = 100_000;
const CACHE_LIMIT = 500;

/** Finds when a node last received something from a leader, as far as messages were reported. */
export class LastHeartbeats {
  readonly #eventLog: EventLog;
  readonly #found = new Map<string, Instant | undefined>();
  #cuts = 0;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  /**
   * Returns when the node last heard from a leader before `at`. Returns undefined if no such
   * message is known, or if the node's status changed or our connection was lost since then, so
   * that we can't tell what it received.
   */
  before(uuid: string, at: number): Instant | undefined {
    const { cuts } = this.#eventLog;
    if (cuts !== this.#cuts || this.#found.size >= CACHE_LIMIT) this.#found.clear();
    this.#cuts = cuts;
    const key = `${at} ${uuid}`;
    if (!this.#found.has(key)) this.#found.set(key, this.#find(uuid, at));
    return this.#found.get(key);
  }

  #find(uuid: string, at: number): Instant | undefined {
    const eventLog = this.#eventLog;
    const { columns, kinds } = eventLog;
    const target = eventLog.uuids.find(uuid);
    if (target === undefined) return undefined;

    const wanted = new Set(FROM_LEADER.map((kind) => kinds.find(kind)));
    const end = eventLog.seqAt(instant(at));
    const begin = Math.max(eventLog.first, end - RECORDS_READ);
    for (let seq = end - 1; seq >= begin; seq--) {
      const index = eventLog.indexOf(seq);
      if (columns.record[index] !== RECORD.event) {
        if (endsKnowledge(eventLog, seq, uuid)) return undefined;
        continue;
      }
      if (columns.target[index] !== target || !wanted.has(columns.kind[index])) continue;
      if (columns.outcome[index] !== OUTCOME.delivered) continue;
      const arrivedAt = (columns.at[index] ?? 0) + (columns.latency[index] ?? 0);
      if (arrivedAt <= at) return instant(arrivedAt);
    }

    return undefined;
  }
}

function endsKnowledge(eventLog: EventLog, seq: number, uuid: string): boolean {
  const note = eventLog.noteAt(seq);
  if (note === undefined || note.type === "connection") return true;
  if (note.type === "request") return false;
  const { before, after } = note.change;
  if (after === undefined || before === undefined) return (after ?? before)?.uuid === uuid;
  return after.uuid === uuid && statusOf(after) !== statusOf(before);
}
