/**
 * Reads the files of a zip archive one after the other, while its bytes arrive. Libraries need the
 * whole archive, or guess where a file ends.
 */
import type { ByteReader } from "./byte-reader.ts";
import { inflate } from "./inflate.ts";
import { InputError } from "../input-types.ts";

export interface ArchivedFile {
  readonly name: string;
  /** Must be read to the end before the next file. */
  readonly bytes: AsyncIterable<Uint8Array>;
}

const HEADER_BYTES = 30;
const FILE = 0x04034b50;
/** The signatures of the central directory, which follows the files. */
const LIST = new Set([0x02014b50, 0x08064b50, 0x06054b50]);
const ENCRYPTED = 1;
/** The sizes follow the file, because they were not known before. */
const SIZES_FOLLOW = 8;
const STORED = 0;
const DEFLATED = 8;
const ZIP64 = 0xffff_ffff;
/** With and without a signature, with sizes of 32 and of 64 bits. */
const SIZES_BYTES = [16, 24, 12, 20];

const CUT_OFF = "It is cut off.";
const DAMAGED = "It is damaged: what follows can't be read.";
const PASSWORD = "It is protected by a password. Unpack it first.";
const OTHER_METHOD = "Its compression method is not supported. Unpack it first.";

/** An empty archive begins with its end. */
export function isZip([p, k, a, b]: Uint8Array): boolean {
  return p === 0x50 && k === 0x4b && ((a === 3 && b === 4) || (a === 5 && b === 6));
}

/** `archive`: its name, for the sentences. */
export async function* zipFiles(zip: ByteReader, archive: string): AsyncGenerator<ArchivedFile> {
  for (;;) {
    const header = viewOf(await zip.take(HEADER_BYTES));
    const isWhole = header.byteLength >= 22;
    const sign = isWhole ? header.getUint32(0, true) : 0;
    if (LIST.has(sign)) return;
    if (sign !== FILE) throw new InputError(archive, isWhole ? DAMAGED : CUT_OFF, "cut-off");
    const flags = header.getUint16(6, true);
    const method = header.getUint16(8, true);
    const name = new TextDecoder().decode(await zip.take(header.getUint16(26, true)));
    const extra = await zip.take(header.getUint16(28, true));
    const size = sizeOf(header.getUint32(18, true), extra);
    if ((flags & ENCRYPTED) !== 0) throw new InputError(archive, PASSWORD);
    const isSizeKnown = (flags & SIZES_FOLLOW) === 0 || name.endsWith("/");
    if (method === DEFLATED) yield { name, bytes: inflate(zip, "deflate", `${archive}/${name}`) };
    else if (!isSizeKnown) throw new InputError(archive, OTHER_METHOD);
    else if (method === STORED) yield { name, bytes: zip.pieces(size) };
    else throw new InputError(archive, OTHER_METHOD);
    if ((flags & SIZES_FOLLOW) !== 0) await skipSizes(zip);
  }
}

/** In large archives the size is in an extra field after the name. */
function sizeOf(size: number, extra: Uint8Array): number {
  if (size !== ZIP64) return size;
  const view = viewOf(extra);
  for (let at = 0; at + 4 <= extra.length; at += 4 + view.getUint16(at + 2, true)) {
    const isSizes = view.getUint16(at, true) === 1 && at + 20 <= extra.length;
    if (isSizes) return Number(view.getBigUint64(at + 12, true));
  }
  return size;
}

async function skipSizes(zip: ByteReader): Promise<void> {
  const next = await zip.peek(28);
  const isSigned = next[0] === 0x50 && next[1] === 0x4b && next[2] === 7 && next[3] === 8;
  const length = SIZES_BYTES.slice(isSigned ? 0 : 2).find(
    (bytes) => next[bytes] === 0x50 && next[bytes + 1] === 0x4b,
  );
  await zip.take(length ?? 0);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
