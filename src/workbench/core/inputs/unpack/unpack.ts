/** Yields the files inside a file, by decompressing it and opening nested archives. */
import { InputError, type NamedBytes } from "../input-types.ts";
import { officeRefusal } from "../refusals.ts";
import {
  type ArchivedFile,
  type Bytes,
  TAR_HEADER_BYTES,
  isTar,
  isZip,
  tarFiles,
  zipFiles,
} from "./archives.ts";
import { ByteReader } from "./byte-reader.ts";
import { type Decoder, allStreams } from "./decoder.ts";
import { createInflater } from "./inflate.ts";

export const UNPACK_LIMITS = {
  /** The most bytes that may be decompressed, at all levels of nesting together. */
  bytes: 20_000_000_000,
  files: 100_000,
  /** How deeply archives may be nested. Each may be compressed, and so may the innermost file. */
  depth: 8,
  /** Up to this size, any compression ratio is allowed: xz packs a repeated line 7,000 to 1. */
  freeBytes: 1_000_000_000,
  /**
   * The highest compression ratio allowed beyond `freeBytes`, which stops decompression bombs. gzip
   * packs a repeated line at most 516 to 1, but zeros 1,030 to 1.
   */
  growth: 600,
} as const;

interface Compression {
  /** Matches the file's first bytes, read as Latin-1 text. */
  readonly begins: RegExp;
  readonly open: () => Promise<Decoder>;
}

// oxlint-disable no-control-regex -- compressed files begin with them
const COMPRESSIONS: readonly Compression[] = [
  { begins: /^\x1f\x8b\x08/, open: () => Promise.resolve(createInflater("gzip")) },
  { begins: /^\xfd7zXZ\0/, open: async () => (await import("./decode-xz.ts")).createDecoder() },
  {
    // pzstd begins with a skippable frame.
    begins: /^(?:\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18)/,
    open: async () => (await import("./decode-zstd.ts")).createDecoder(),
  },
  // Docker's framed logs. Text must follow the header, since many binary files begin like it.
  { begins: /^[\x01\x02]\0{5}..[\t\n\x1b -~]{8}/s, open: () => Promise.resolve(createUnframer()) },
];

function compressionOf(head: Uint8Array): Compression | undefined {
  const text = String.fromCharCode(...head.subarray(0, 16));
  return COMPRESSIONS.find(({ begins }) => begins.test(text));
}

/** Whether a file is compressed or an archive, judging by its first bytes. */
export function isArchive(head: Uint8Array): boolean {
  return compressionOf(head) !== undefined || isZip(head) || isTar(head);
}

export interface UnpackedFile {
  readonly name: string;
  readonly content: ByteReader;
  readonly isExtracted: boolean;
  readonly isInArchive: boolean;
}

/** Called for each file in an archive that is skipped. */
export type OnSkip = (error: InputError) => void;

/**
 * Yields the files inside a file, or the file itself if it is not packed. Each can be read only
 * until the next one is asked for. Throws an `InputError` if the file is damaged or too large.
 */
export function unpack(
  { name, bytes }: NamedBytes,
  onSkip: OnSkip,
  limits: UnpackLimits = UNPACK_LIMITS,
): UnpackedFiles {
  const total = { compressed: 0, bytes: 0, files: 0 };
  const count = (key: keyof typeof total, more: number): void => {
    total[key] += more;
    if (total.files > limits.files || total.bytes > limits.bytes) {
      throw new InputError(name, tooMuchText(limits), "limit");
    }
    if (total.bytes > Math.max(limits.freeBytes, total.compressed * limits.growth)) {
      throw new InputError(name, growthText(limits), "limit");
    }
  };

  const file = { name, bytes: counted(bytes, count, "compressed") };
  return filesIn(file, { limits, count, onSkip, archives: 0, compressions: 0 });
}

type UnpackLimits = Readonly<Record<keyof typeof UNPACK_LIMITS, number>>;
type UnpackedFiles = AsyncGenerator<UnpackedFile>;
/** Adds to one of the totals, and throws if that exceeds a limit. */
type Count = (key: "compressed" | "bytes" | "files", more: number) => void;

interface Surroundings {
  readonly limits: UnpackLimits;
  readonly count: Count;
  readonly onSkip: OnSkip;
  readonly archives: number;
  readonly compressions: number;
}

async function* filesIn({ name, bytes }: NamedBytes, around: Surroundings): UnpackedFiles {
  const content = new ByteReader(bytes);
  const grown = (unpacked: AsyncIterable<Uint8Array>): Bytes =>
    counted(unpacked, around.count, "bytes");
  try {
    const head = await content.peek(TAR_HEADER_BYTES);
    const { archives, compressions } = around;
    const compression = compressionOf(head);
    if (!isArchive(head)) {
      yield { name, content, isExtracted: archives + compressions > 0, isInArchive: archives > 0 };
      return;
    }

    const inner = within(around, compression ? "compressions" : "archives", name);
    const decoder = await compression
      ?.open()
      .catch(() => Promise.reject(new InputError(name, NO_DECODER)));
    if (decoder) {
      yield* filesIn({ name, bytes: grown(allStreams(content, decoder, name)) }, inner);
    } else if (isZip(head)) {
      yield* filesOf(zipFiles(content, name, grown), name, inner);
    } else {
      yield* filesOf(tarFiles(content, name), name, inner);
    }
  } finally {
    await content.close();
  }
}

/** Goes one layer deeper. Throws beyond the limit, since an archive can hold a copy of itself. */
function within(
  around: Surroundings,
  layer: "archives" | "compressions",
  name: string,
): Surroundings {
  const most = around.limits.depth + Number(layer === "compressions");
  if (around[layer] < most) return { ...around, [layer]: around[layer] + 1 };
  const what = layer === "archives" ? "nested archives" : "layers of compression";
  throw new InputError(
    name,
    `It exceeds the limit of ${most} ${what}. Unpack some of them.`,
    "limit",
  );
}

async function* filesOf(
  files: AsyncIterable<ArchivedFile>,
  archive: string,
  around: Surroundings,
): UnpackedFiles {
  let isFirst = true;
  const skip = (error: unknown): void => {
    if (!(error instanceof InputError) || error.fault === "limit") throw error;
    around.onSkip(error);
  };
  for await (const { name, bytes } of files) {
    const office = isFirst ? officeRefusal(name) : undefined;
    if (office !== undefined) throw new InputError(archive, office, "no-log");

    isFirst = false;
    around.count("files", 1);

    // This iterator has no `return`, so a reader that stops early can't close `bytes`. The rest of
    // the file must still be skipped below.
    const rest = { [Symbol.asyncIterator]: () => ({ next: () => bytes.next() }) };
    const file = { name: `${archive}/${name}`, bytes: rest };
    try {
      if (!name.endsWith("/")) yield* filesIn(file, around);
    } catch (error) {
      skip(error);
    }

    try {
      // Skip what is left of this file, to get to the next one.
      while ((await bytes.next()).done !== true);
    } catch (error) {
      skip(error);
    }

    // Check the limits again: the file's reader may have caught their error and gone on.
    around.count("files", 0);
  }
}

async function* counted(
  bytes: AsyncIterable<Uint8Array>,
  count: Count,
  key: "compressed" | "bytes",
): Bytes {
  for await (const piece of bytes) {
    count(key, piece.length);
    yield piece;
  }
}

const NO_DECODER = "Its decompressor can't be loaded, or WebAssembly is off. Unpack it first.";

function tooMuchText({ files, bytes }: UnpackLimits): string {
  return (
    `It holds more than ${files} files, or ${bytes / 1e9} GB when it is unpacked. ` +
    "Unpack it, and open some of its files."
  );
}

function growthText({ freeBytes, growth }: UnpackLimits): string {
  return (
    `It grows to more than ${freeBytes / 1e9} GB and ${growth} times its size when it is ` +
    "unpacked. If it really is a log, unpack it first."
  );
}

// The logs that Docker's API returns come in frames. Each has a header of eight bytes: its stream,
// three zeros, and the length of its text.

const HEADER_BYTES = 8;

/** Creates a decoder that strips the headers from Docker's frames, and leaves their text. */
function createUnframer(): Decoder {
  let header: number[] = [];
  let left = 0;

  return (input) => {
    const output = new Uint8Array(input.length);
    let used = 0;
    let written = 0;
    let isSound = true;
    while (used < input.length && isSound) {
      if (left > 0) {
        const text = input.subarray(used, used + left);
        output.set(text, written);
        used += text.length;
        written += text.length;
        left -= text.length;
        continue;
      }

      header.push(input[used] ?? 0);
      used += 1;

      if (header.length === HEADER_BYTES) {
        const view = new DataView(Uint8Array.from(header).buffer);
        isSound = [1, 2].includes(view.getUint32(0, true));
        left = view.getUint32(4);
        header = [];
      }
    }

    const isBetween = used > 0 && left === 0 && header.length === 0;
    const status = !isSound ? "damaged" : isBetween ? "end" : "more";
    return { used, output: output.subarray(0, written), status };
  };
}
