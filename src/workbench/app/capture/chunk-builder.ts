/**
 * Collects a session's lines into chunks. Some chunks begin with a keyframe, a full snapshot of the
 * cluster, so that playback can start there.
 *
 * If lines have to be dropped, their chunk's number is left out, so that readers see the hole.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { LINE, createLineWriter } from "#workbench/core/stream/recording/index.ts";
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
  /** The line that it begins with; empty if it has no keyframe, or if nothing is known yet. */
  readonly keyframe: string;
  /** The lines after that. */
  lines: (string | RecordedLine)[];
  /** It has grown too long, and takes no more lines. */
  isDropped?: true;
}

/** A chunk that is complete. */
export interface SealedChunk extends Readonly<ChunkHeader> {
  readonly text: string;
  readonly lastAt: Instant;
}

export class ChunkBuilder {
  /** The instant of the last line that was formatted. */
  lastAt: Instant;
  /** The chunk that the next line goes into. */
  open: OpenChunk;
  readonly #deps: ChunkBuilderDeps;
  readonly #line: ReturnType<typeof createLineWriter>;
  /** Without a frame there would be nothing to play, so no chunk is sealed. */
  #hasFrames: boolean;
  /** The number of characters until a keyframe is due. */
  #untilKeyframe = 0;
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
    this.open = this.#begin(number);
  }

  /** If the open chunk then has more than `limit` characters, it is dropped. */
  add(line: RecordedLine, limit: number): void {
    const { open } = this;
    this.#hasFrames ||= line.kind === LINE.frame;
    if (open.isDropped) return;

    const kept = this.#wasOverrun ? line : this.#textOf(line);
    const { length } = typeof kept === "string" ? kept : kept.text;
    open.lines.push(kept);
    open.letters += length;
    this.#untilKeyframe -= length;
    if (open.letters <= limit) return;

    open.isDropped = true;
    open.lines = [];
    this.#wasOverrun = true;

    // After the hole, playback needs a keyframe.
    this.#untilKeyframe = 0;
  }

  /** The text of the open chunk so far. */
  text(): string {
    const lines = this.open.lines.map((line) => this.#textOf(line));
    // A line is dated from the one before it, so it must not be formatted twice.
    this.open.lines = lines;
    return this.open.keyframe + lines.join("");
  }

  /** Ends the open chunk and begins the next, unless it is empty. Returns it, unless it was dropped. */
  seal(): SealedChunk | undefined {
    const { number, hasKeyframe, wall, keyframe, lines, isDropped } = this.open;
    if (!this.#hasFrames || (lines.length === 0 && !isDropped)) return undefined;
    const text = this.text();
    const letters = text.length - keyframe.length;
    const sealed = { number, text, letters, hasKeyframe, wall, lastAt: this.lastAt };
    this.open = this.#begin(number + 1);
    return isDropped ? undefined : sealed;
  }

  #begin(number: number): OpenChunk {
    const wall = this.#deps.wall();
    const hasKeyframe = this.#untilKeyframe <= 0;
    const text = hasKeyframe ? this.#deps.keyframe() : undefined;
    let keyframe = "";
    if (text !== undefined) {
      keyframe = this.#textOf({ at: this.#deps.now(), kind: LINE.keyframe, text });
      this.#hasFrames = true;
      if (keyframe.length > SMALL_KEYFRAME) {
        this.#untilKeyframe = Math.max(KEYFRAME_EVERY, keyframe.length * KEYFRAME_SHARE);
      }
    }

    return { number, letters: keyframe.length, hasKeyframe, wall, keyframe, lines: [] };
  }

  #textOf(line: string | RecordedLine): string {
    if (typeof line === "string") return line;
    this.lastAt = instant(Math.max(this.lastAt, line.at));
    return this.#line(line.at, line.kind, line.text);
  }
}
