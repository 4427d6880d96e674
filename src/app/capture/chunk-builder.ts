/**
 * Collects a session's lines into chunks. Some chunks begin with a keyframe, a full snapshot of the
 * cluster, so that playback can start there.
 *
 * If lines have to be dropped, their chunk's number is left out, so that readers see the hole.
 */
import { type Instant, START, instant } from "../../core/base/index.ts";
import { LINE, createLineWriter } from "../../core/stream/recording/index.ts";
import type { RecordedLine } from "./recorded-line.ts";

/**
 * A keyframe is due after `KEYFRAME_EVERY` characters, or after `KEYFRAME_SHARE` times the last
 * keyframe's length if that is more.
 */
const KEYFRAME_EVERY = 64_000;
const KEYFRAME_SHARE = 8;
/** A keyframe up to this length begins every chunk, which can then be read without the one before. */
const SMALL_KEYFRAME = 2_000;

export interface ChunkBuilderDeps {
  /** Returns a frame with the cluster's current state; undefined if nothing is known yet. */
  readonly keyframe: () => string | undefined;
  readonly now: () => Instant;
  readonly wall: () => number;
}

interface ChunkHeader {
  readonly number: number;
  /** The number of characters. A sealed chunk doesn't count its keyframe. */
  letters: number;
  readonly hasKeyframe: boolean;
  /** The Unix time at which it begins. */
  readonly wall: number;
}

interface OpenChunk extends ChunkHeader {
  lines: (string | RecordedLine)[];
  /** An `empty` one has at most a keyframe. One that was `dropped` takes no more lines. */
  state: "empty" | "filling" | "dropped";
}

/** A chunk that is complete. */
export interface SealedChunk extends Readonly<ChunkHeader> {
  readonly text: string;
  readonly lastAt: Instant;
}

export class ChunkBuilder {
  /** The instant of the last line that was formatted. */
  lastAt: Instant;
  readonly #deps: ChunkBuilderDeps;
  readonly #line: ReturnType<typeof createLineWriter>;
  #open: OpenChunk;
  /** Without a frame there would be nothing to play, so no chunk is sealed. */
  #hasFrames: boolean;
  #sinceKeyframe = 0;
  /** While this is 0, as at first, a keyframe is due. */
  #keyframeLength = 0;
  /**
   * Whether lines have ever arrived too fast and been dropped. That may happen again, so from then
   * on lines are formatted only when they are really saved.
   */
  #wasOverrun = false;

  /** Begins with the chunk `number`. If that continues earlier ones, `lastAt` is their end. */
  constructor(deps: ChunkBuilderDeps, number: number, lastAt?: Instant) {
    this.#deps = deps;
    this.#hasFrames = lastAt !== undefined;
    this.lastAt = lastAt ?? START;
    this.#line = createLineWriter("output", lastAt);
    this.#open = this.#begin(number);
  }

  /** The chunk that the next line goes into. */
  get open(): Readonly<OpenChunk> {
    return this.#open;
  }

  /** If the open chunk then has more than `limit` characters, it is dropped. */
  add(line: RecordedLine, limit: number): void {
    const open = this.#open;
    this.#hasFrames ||= line.kind === LINE.frame;
    if (open.state === "dropped") return;
    const kept = this.#wasOverrun ? line : this.#textOf(line);
    const { length } = typeof kept === "string" ? kept : kept.text;
    open.lines.push(kept);
    open.letters += length;
    open.state = "filling";
    this.#sinceKeyframe += length;
    if (open.letters <= limit) return;
    open.state = "dropped";
    open.lines = [];
    this.#wasOverrun = true;
    // After the hole, playback needs a keyframe.
    this.#sinceKeyframe = Infinity;
  }

  /** The text of the open chunk so far. */
  text(): string {
    const lines = this.#open.lines.map((line) => this.#textOf(line));
    // A line is dated from the one before it, so it must not be formatted twice.
    this.#open.lines = lines;
    return lines.join("");
  }

  /** Ends the open chunk and begins the next, unless it is empty. Returns it, unless it was dropped. */
  seal(): SealedChunk | undefined {
    const { number, hasKeyframe, wall, state } = this.#open;
    if (!this.#hasFrames || state === "empty") return undefined;
    const text = this.text();
    const letters = text.length - (hasKeyframe ? this.#keyframeLength : 0);
    const sealed = { number, text, letters, hasKeyframe, wall, lastAt: this.lastAt };
    this.#open = this.#begin(number + 1);
    return state === "dropped" ? undefined : sealed;
  }

  #begin(number: number): OpenChunk {
    const wall = this.#deps.wall();
    const due = Math.max(KEYFRAME_EVERY, this.#keyframeLength * KEYFRAME_SHARE);
    const hasKeyframe = this.#sinceKeyframe >= due || this.#keyframeLength <= SMALL_KEYFRAME;
    const first = hasKeyframe ? this.#keyframe() : "";
    return { number, letters: first.length, hasKeyframe, wall, lines: [first], state: "empty" };
  }

  /** Returns the line of a new keyframe, which is empty if nothing is known yet. */
  #keyframe(): string {
    const text = this.#deps.keyframe();
    const at = this.#deps.now();
    const line = text === undefined ? "" : this.#textOf({ at, kind: LINE.keyframe, text });
    this.#hasFrames ||= text !== undefined;
    this.#keyframeLength = line.length;
    this.#sinceKeyframe = 0;
    return line;
  }

  #textOf(line: string | RecordedLine): string {
    if (typeof line === "string") return line;
    this.lastAt = instant(Math.max(this.lastAt, line.at));
    return this.#line(line.at, line.kind, line.text);
  }
}
