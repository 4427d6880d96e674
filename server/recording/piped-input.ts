/** Stores piped input, and decides whether it is a complete file or a live stream. */
import {
  appendFileSync,
  closeSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  writeSync,
} from "node:fs";
import { once } from "node:events";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";

interface Arrival {
  readonly bytes: number;
  readonly at: number;
}

export interface PipedInput {
  /** The path of a temporary file with all input so far. */
  readonly file: string;
  /** The input has ended. Otherwise `rest` continues where the file ends, and appends to it. */
  readonly isWhole: boolean;
  readonly rest: AsyncIterable<Buffer>;
  /** The blocks in the file: the length of each, and the Unix time at which it came. */
  readonly arrivals: readonly Arrival[];
  readonly remove: () => void;
}

/**
 * Input that pauses for this long is live: `tail -f` prints the existing lines at once, and then
 * waits.
 */
const QUIET_MS = 1_000;
/** The most bytes to store. Further input is still shown, but can't fill the disk. */
export const STORED_BYTES = 2_000_000_000;
/** Input that never pauses becomes a live view after this time. */
const LIVE_AFTER_MS = 5_000;

/**
 * Stores input until it ends or turns out to be live. If `mustEnd` recognises the first bytes as a
 * file, such as an archive, it waits for the end. Throws system errors, such as a full disk.
 */
export async function storeInput(
  input: Readable,
  stop: AbortSignal,
  mustEnd: (beginning: Buffer) => boolean,
): Promise<PipedInput> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-"));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  const file = join(folder, "stdin");
  const descriptor = openSync(file, "wx", 0o600);
  const blocks = input.iterator({ destroyOnReturn: false }) as AsyncIterator<Buffer>;
  const stopped = once(stop, "abort").then(() => "quiet" as const);
  let next: Promise<IteratorResult<Buffer>> = blocks.next();
  const arrivals: Arrival[] = [];
  let isFile = false;
  let bytes = 0;
  let began: number | undefined;
  try {
    for (;;) {
      const hasWaited = began !== undefined && performance.now() - began > LIVE_AFTER_MS;
      const timeout = began === undefined || isFile ? Infinity : hasWaited ? 0 : QUIET_MS;

      const got: IteratorResult<Buffer> | "quiet" = await Promise.race([
        next,
        stopped,
        quietAfter(timeout),
      ]);

      const isWhole = got !== "quiet" && got.done === true;
      if (got === "quiet" || isWhole) {
        return { file, isWhole, rest: stored(restOf(next, blocks), file, bytes), arrivals, remove };
      }

      const block: Buffer = Buffer.from(got.value);
      isFile ||= began === undefined && mustEnd(block);
      began ??= performance.now();
      bytes += block.length;
      arrivals.push({ bytes: block.length, at: Date.now() });
      for (let at = 0; at < block.length;) at += writeSync(descriptor, block, at);
      next = blocks.next();
    }
  } catch (error) {
    remove();
    throw error;
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Reads the stored blocks again. Before each block, `onArrival` gets the time at which it first
 * came.
 */
export function* storedBlocks(
  { file, arrivals }: PipedInput,
  onArrival: (at: number) => void,
): Generator<Buffer> {
  const descriptor = openSync(file, "r");
  try {
    for (const { bytes, at } of arrivals) {
      const block = Buffer.alloc(bytes);
      onArrival(at);
      yield block.subarray(0, readSync(descriptor, block));
    }
  } finally {
    closeSync(descriptor);
  }
}

function quietAfter(milliseconds: number): Promise<"quiet"> {
  return new Promise((resolve) => {
    if (milliseconds < Infinity) setTimeout(resolve, milliseconds, "quiet").unref();
  });
}

/**
 * Yields the blocks, and appends each to the file until the size limit is reached or a write fails.
 */
async function* stored(
  blocks: AsyncIterable<Buffer>,
  file: string,
  before: number,
): AsyncGenerator<Buffer> {
  let bytes = before;
  for await (const block of blocks) {
    bytes += block.length;
    try {
      if (bytes <= STORED_BYTES) appendFileSync(file, block);
    } catch {
      bytes = Infinity;
    }
    yield block;
  }
}

async function* restOf(
  first: Promise<IteratorResult<Buffer>>,
  blocks: AsyncIterator<Buffer>,
): AsyncGenerator<Buffer> {
  for (let next = await first; next.done !== true; next = await blocks.next()) {
    yield Buffer.from(next.value);
  }
}
