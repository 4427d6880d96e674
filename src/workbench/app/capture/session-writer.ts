/**
 * Saves the newest part of a live session, so that it survives a crash. `ChunkBuilder` makes the
 * chunks. This file compresses and stores them, deletes the oldest, and tries again after a failure.
 */
import { type Instant, sumOf } from "#viewer/core/base/index.ts";
import { LINE, readRecordingLine } from "#workbench/core/stream/recording/index.ts";
import { ChunkBuilder, type ChunkBuilderDeps, type SealedChunk } from "./chunk-builder.ts";
import type { RecordedLine } from "./recorded-line.ts";
import type { SavedSession, SessionStorage } from "./session-storage.ts";

const SESSION_LIMITS = {
  bytes: 16_000_000,
  letters: 100_000_000,
  /** If more characters than this wait for one chunk, they are dropped. */
  waiting: 8_000_000,
};

type SessionLimits = Readonly<typeof SESSION_LIMITS>;

export interface SessionWriterDeps extends ChunkBuilderDeps {
  readonly storage: SessionStorage;
  /** Asked just before each chunk is stored. If it is false, the chunk is lost. */
  readonly mayWrite?: () => boolean;
  readonly id: string;
  readonly source: string;
  readonly unixTimeAt: (at: Instant) => number;
  readonly compress: (text: string) => Promise<Uint8Array<ArrayBuffer>>;
  /** Called when the storage has failed `FAILURES` times in a row. */
  readonly onFailure: () => void;
  readonly limits?: SessionLimits;
}

const FAILURES = 3;
/** A storage that keeps failing is tried again after this long. */
const RETRY_MS = 30_000;

/** Where a session ends, so that another page can read it and write on. */
export interface SessionEnd {
  /** The session is the chunks from `first` up to but not including `next`, and then `unsaved`. */
  readonly first: number;
  readonly next: number;
  readonly unsaved: string;
  /** The instant of the last line. */
  readonly at: Instant;
}

export interface WrittenChunk extends Omit<SealedChunk, "text" | "lastAt"> {
  readonly bytes: number;
}

export class SessionWriter {
  readonly id: string;
  readonly #deps: SessionWriterDeps;
  readonly #limits: SessionLimits;
  readonly #builder: ChunkBuilder;
  /** The number of the session's first chunk. */
  readonly #first: number;
  #chunks: readonly WrittenChunk[];
  /** The chunk that is being saved, or waits for another attempt. */
  #sealed: SealedChunk | undefined;
  #writing: Promise<void> | undefined;
  #failures = 0;
  #retryAt = -Infinity;
  #isDiscarded = false;

  /** To continue an earlier page's session, pass its `chunks`, and its `end` on this page's clock. */
  constructor(deps: SessionWriterDeps, chunks: readonly WrittenChunk[] = [], end?: SessionEnd) {
    this.id = deps.id;
    this.#deps = deps;
    this.#limits = deps.limits ?? SESSION_LIMITS;
    this.#chunks = chunks;
    this.#first = end?.first ?? 0;
    this.#sealed = end && unsavedChunk(end, deps.unixTimeAt(end.at));
    const next = (end?.next ?? 0) + (this.#sealed ? 1 : 0);
    this.#builder = new ChunkBuilder(deps, next, end?.at);
  }

  /** The session as it is now, with the lines that are not saved yet. */
  get session(): SavedSession {
    const { id, source, unixTimeAt } = this.#deps;
    const from = (this.#chunks[0] ?? this.#sealed ?? this.#builder.open).wall;
    const bytes = sumOf(this.#chunks.map((each) => each.bytes));
    return { id, source, from, until: unixTimeAt(this.#builder.lastAt), bytes };
  }

  /** If more than `limit` characters are unsaved, or some were dropped, it ends with a hole. */
  end(limit = Infinity): SessionEnd {
    const unsaved = (this.#sealed?.text ?? "") + this.#builder.text();
    const { open, lastAt } = this.#builder;
    const end = { first: this.#first, at: lastAt };
    if (open.isDropped || unsaved.length > limit) {
      return { ...end, next: open.number + 1, unsaved: "" };
    }
    return { ...end, next: (this.#sealed ?? open).number, unsaved };
  }

  /** The number of characters that are waiting for the next chunk. */
  get waiting(): number {
    return this.#builder.open.letters;
  }

  add(line: RecordedLine): void {
    this.#builder.add(line, this.#limits.waiting);
  }

  /** Saves what is waiting, unless an earlier call is still doing so. */
  write(): Promise<void> {
    this.#writing ??= this.#writeWaiting().finally(() => {
      this.#writing = undefined;
    });
    return this.#writing;
  }

  /** Saves the last lines. */
  async finish(): Promise<void> {
    await this.write();
    await this.write();
  }

  /** Saves nothing more, not even a chunk that is being compressed. */
  discard(): void {
    this.#isDiscarded = true;
  }

  async #writeWaiting(): Promise<void> {
    if (this.#deps.wall() < this.#retryAt) return;
    try {
      if (this.#sealed !== undefined) await this.#save(this.#sealed);
      const next = this.#builder.seal();
      if (next === undefined) return;
      this.#sealed = next;
      await this.#save(next);
    } catch {
      // The storage is full or blocked. The chunk stays sealed, for the next attempt.
      this.#failures += 1;
      if (this.#failures >= FAILURES) this.#retryAt = this.#deps.wall() + RETRY_MS;
      if (this.#failures === FAILURES) this.#deps.onFailure();
    }
  }

  async #save({ text, lastAt, ...chunk }: SealedChunk): Promise<void> {
    const { id, source, unixTimeAt, storage, wall, compress } = this.#deps;
    const packed = await compress(text);
    if (this.#isDiscarded || this.#deps.mayWrite?.() === false) return;

    const chunks = [...this.#chunks, { ...chunk, bytes: packed.length }];
    const dropped = this.#dropOldest(chunks).map(({ number }) => number);
    const bytes = sumOf(chunks.map((each) => each.bytes));
    const session = { id, source, from: (chunks[0] ?? chunk).wall, until: wall(), bytes };
    const endsAt = unixTimeAt(lastAt);
    await storage.add(session, { ...chunk, packed, endsAt, explicitOrigins: true }, dropped);
    this.#chunks = chunks;
    this.#sealed = undefined;
    this.#failures = 0;
  }

  /**
   * Removes the oldest of `chunks` until they fit the limits, and returns the removed ones. The
   * first chunk that remains always begins with a keyframe.
   */
  #dropOldest(chunks: WrittenChunk[]): WrittenChunk[] {
    const dropped: WrittenChunk[] = [];
    const isOver = (key: "bytes" | "letters"): boolean =>
      sumOf(chunks.map((each) => each[key])) > this.#limits[key];
    while (isOver("bytes") || isOver("letters")) {
      const next = chunks.findIndex(({ hasKeyframe }, index) => index > 0 && hasKeyframe);
      if (next === -1) break;
      dropped.push(...chunks.splice(0, next));
    }
    return dropped;
  }
}

/** The lines that an earlier page could not save, if any. `endsAt` is the Unix time of the last. */
function unsavedChunk(
  { first, next, unsaved, at }: SessionEnd,
  endsAt: number,
): SealedChunk | undefined {
  if (unsaved === "") return undefined;
  const rows = unsaved.trimEnd().split("\n").map(readRecordingLine);
  const spanMs = sumOf(rows.map((row) => (row && "since" in row ? row.since : 0)));

  return {
    number: next,
    text: unsaved,
    letters: unsaved.length,
    hasKeyframe: next === first || rows[0]?.type === LINE.keyframe,
    wall: endsAt - spanMs,
    lastAt: at,
  };
}
