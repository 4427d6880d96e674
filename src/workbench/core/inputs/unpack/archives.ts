/** Reads zip and tar archives as streams. */
import { DAMAGED, InputError } from "../input-types.ts";
import type { ByteReader } from "./byte-reader.ts";
import { oneStream } from "./decoder.ts";
import { createInflater } from "./inflate.ts";

// Zip. We read the files one after the other while the bytes arrive. Libraries either need the
// whole archive, or guess where a file ends.

export interface ArchivedFile {
  readonly name: string;
  /** The file's content. It must be read to the end before the next file is asked for. */
  readonly bytes: Bytes;
}

export type Bytes = AsyncGenerator<Uint8Array, void>;

const HEADER_BYTES = 30;
const FILE = 0x04034b50;
/** The signatures of the central directory, which follows the files. */
const LIST = new Set([0x02014b50, 0x08064b50, 0x06054b50]);
const ENCRYPTED = 1;
/** This flag says that a data descriptor, with the checksum and sizes, follows the file. */
const SIZES_FOLLOW = 8;
const STORED = 0;
const DEFLATED = 8;
/** The methods bzip2, zstd and xz. Such an entry is passed on as an ordinary compressed file. */
const WRAPPED = new Set([12, 93, 95]);
/** The signature of a data descriptor. */
const SIZES = 0x08074b50;
/** The length of a data descriptor's signature, checksum and the low 32 bits of its first size. */
const SIZE_END = 12;
const ZIP64 = 0xffff_ffff;
/** The possible lengths of a data descriptor: with or without a signature, in 32 or 64 bits. */
const SIZES_BYTES = [16, 24, 12, 20];

const ALTERED = "It is damaged: its checksum is wrong.";
const PASSWORD = "It is protected by a password. Unpack it first.";
const OTHER_METHOD = "Its compression method is not supported. Unpack it first.";

/** Whether the bytes begin with a zip file header, or with the end record of an empty archive. */
export function isZip([p, k, a, b]: Uint8Array): boolean {
  return p === 0x50 && k === 0x4b && ((a === 3 && b === 4) || (a === 5 && b === 6));
}

/**
 * Yields the files of a zip archive. `archive` is its name, for error messages. Decompressed bytes
 * pass through `counted`, which enforces the limits.
 */
export async function* zipFiles(
  zip: ByteReader,
  archive: string,
  counted: (bytes: Bytes) => Bytes,
): AsyncGenerator<ArchivedFile> {
  for (;;) {
    const header = viewOf(await zip.take(HEADER_BYTES));
    const sign = header.byteLength >= 4 ? header.getUint32(0, true) : 0;
    if (LIST.has(sign)) return;

    if (header.byteLength < HEADER_BYTES) zip.failCutOff(archive);
    if (sign !== FILE) throw new InputError(archive, DAMAGED, "cut-off");

    const flags = header.getUint16(6, true);
    const method = header.getUint16(8, true);
    const name = new TextDecoder().decode(await zip.take(header.getUint16(26, true)));
    const extra = await zip.take(header.getUint16(28, true));
    const size = sizeOf(header.getUint32(18, true), extra);
    if ((flags & ENCRYPTED) !== 0) throw new InputError(archive, PASSWORD);

    const isStreamed = (flags & SIZES_FOLLOW) !== 0;
    const path = `${archive}/${name}`;
    const stored = (): Bytes =>
      isStreamed && size === 0 ? untilSizes(zip, path) : zip.exactly(size, path);

    const content = async function* (): Bytes {
      const isDeflated = method === DEFLATED;
      const bytes = isDeflated
        ? counted(oneStream(zip, createInflater("deflate"), path))
        : stored();
      const isReadable = isDeflated || method === STORED || WRAPPED.has(method);
      let crc = 0;
      for await (const piece of bytes) {
        crc = crc32(piece, crc);
        if (isReadable) yield piece;
      }

      const written = isStreamed ? await takeSizes(zip, path) : header.getUint32(14, true);
      if (!isReadable) throw new InputError(path, OTHER_METHOD);
      if (crc !== written && !WRAPPED.has(method)) throw new InputError(path, ALTERED, "cut-off");
    };

    yield { name, bytes: content() };
  }
}

/**
 * Reads an uncompressed file of unknown size. It ends at the first data descriptor whose size
 * equals the number of bytes read so far.
 */
async function* untilSizes(zip: ByteReader, name: string): Bytes {
  for (let size = 0; ;) {
    const next = await zip.peek(SIZE_END);
    const view = viewOf(next);
    const last = next.length - SIZE_END;
    if (last < 0) zip.failCutOff(name);
    const isEnd = (at: number): boolean =>
      view.getUint32(at, true) === SIZES && view.getUint32(at + 8, true) === (size + at) % 2 ** 32;
    let end = next.indexOf(0x50);
    while (end !== -1 && end <= last && !isEnd(end)) end = next.indexOf(0x50, end + 1);
    const isFound = end !== -1 && end <= last;
    const piece = await zip.take(isFound ? end : last + 1);
    size += piece.length;
    yield piece;
    if (isFound) return;
  }
}

/** Returns a file's compressed size. A Zip64 archive has it in an extra field after the name. */
function sizeOf(size: number, extra: Uint8Array): number {
  if (size !== ZIP64) return size;
  const view = viewOf(extra);
  for (let at = 0; at + 4 <= extra.length; at += 4 + view.getUint16(at + 2, true)) {
    const isSizes = view.getUint16(at, true) === 1 && at + 20 <= extra.length;
    if (isSizes) return Number(view.getBigUint64(at + 12, true));
  }
  return size;
}

/** Reads the data descriptor after a file, and returns the checksum in it. */
async function takeSizes(zip: ByteReader, name: string): Promise<number> {
  const next = await zip.peek(28);
  if (next.length < SIZE_END) zip.failCutOff(name);
  const isSigned = viewOf(next).getUint32(0, true) === SIZES;
  const length = SIZES_BYTES.slice(isSigned ? 0 : 2).find(
    (bytes) => next[bytes] === 0x50 && next[bytes + 1] === 0x4b,
  );
  await zip.take(length ?? 0);
  return viewOf(next).getUint32(isSigned ? 4 : 0, true);
}

let crcTable: Int32Array | undefined;

function crc32(bytes: Uint8Array, before: number): number {
  crcTable ??= Int32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
    return crc;
  });

  const table = crcTable;
  let crc = ~before;
  for (let at = 0; at < bytes.length; at += 1) {
    crc = (crc >>> 8) ^ (table[(crc ^ (bytes[at] ?? 0)) & 0xff] ?? 0);
  }

  return ~crc >>> 0;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

// Tar. We read the files one after the other while the bytes arrive. modern-tar's streams drop the
// whole files that they have queued when an archive is cut off, and stop at a sparse file or an
// appended archive.

export const TAR_HEADER_BYTES = 512;
const FOLDER = "5";
/** The entry types that describe later files: GNU's long name and link, and pax's headers. */
const ABOUT = "LKxg";
const ABOUT_LIMIT = 1_048_576;
const CHECKSUM = { from: 148, to: 156 } as const;

/** Recognises a tar header by its checksum, because old archives have no signature. */
export function isTar(head: Uint8Array): boolean {
  if (head.length < TAR_HEADER_BYTES || head[0] === 0) return false;
  const { from, to } = CHECKSUM;
  const written = String.fromCharCode(...head.subarray(from, to));
  if (!/^ *[0-7]+[ \0]*$/.test(written)) return false;
  let sum = 0;
  for (let at = 0; at < TAR_HEADER_BYTES; at += 1) {
    sum += at >= from && at < to ? 0x20 : (head[at] as number);
  }
  return Number.parseInt(written, 8) === sum;
}

/**
 * Yields the files of a tar archive. `archive` is its name, for error messages. Links and devices
 * come as empty files.
 */
export async function* tarFiles(tar: ByteReader, archive: string): AsyncGenerator<ArchivedFile> {
  let next: { name?: string | undefined; size?: string | undefined } = {};
  for (;;) {
    const header = await tar.take(TAR_HEADER_BYTES);
    if (header.length < TAR_HEADER_BYTES) tar.failCutOff(archive);

    if (header.every((byte) => byte === 0)) {
      // A block of zeros ends the archive, unless another archive was appended to it.
      await tar.skipZeros();
      if ((await tar.peek(1)).length === 0) return;
      continue;
    }

    const type = String.fromCharCode(header[156] ?? 0);
    const isAbout = ABOUT.includes(type);
    const size = isAbout || next.size === undefined ? sizeIn(header) : Number(next.size);
    if (!isTar(header) || !(size >= 0) || (isAbout && size > ABOUT_LIMIT)) {
      throw new InputError(archive, DAMAGED, "cut-off");
    }

    if (isAbout) {
      const text = new TextDecoder().decode(await tar.take(size));
      if (type === "L") next.name = text.split("\0", 1)[0];
      if (type === "x") next = { name: PAX_PATH.exec(text)?.[1], size: PAX_SIZE.exec(text)?.[1] };
    } else {
      // Skip any further blocks of a sparse file's map of holes. The holes are not filled in.
      for (let more = type === "S" ? header[482] : 0; more === 1;) {
        more = (await tar.take(TAR_HEADER_BYTES))[504];
      }
      const name = next.name ?? nameIn(header);
      next = {};
      if (type === FOLDER) continue;
      yield { name, bytes: tar.exactly(size, `${archive}/${name}`) };
    }

    await tar.take((TAR_HEADER_BYTES - (size % TAR_HEADER_BYTES)) % TAR_HEADER_BYTES);
  }
}

const PAX_PATH = /^\d+ (?:path|GNU\.sparse\.name)=(.*)$/m;
const PAX_SIZE = /^\d+ size=(\d+)$/m;

function fieldOf(header: Uint8Array, from: number, length: number): string {
  const [text = ""] = new TextDecoder().decode(header.subarray(from, from + length)).split("\0", 1);
  return text;
}

/** Reads a file's path. POSIX keeps the folder of a long path in a second field. */
function nameIn(header: Uint8Array): string {
  const folder = fieldOf(header, 257, 6) === "ustar" ? fieldOf(header, 345, 155) : "";
  return (folder === "" ? "" : `${folder}/`) + fieldOf(header, 0, 100);
}

/** Reads a file's size, which is written in octal digits, or from 8 GiB on in base 256. */
function sizeIn(header: Uint8Array): number {
  if (header[124] !== 0x80) return Number.parseInt(fieldOf(header, 124, 12).trim() || "0", 8);
  return header.subarray(125, 136).reduce((size, byte) => 256 * size + byte, 0);
}
