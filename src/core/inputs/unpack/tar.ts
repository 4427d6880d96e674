/**
 * Reads the files of a tar archive one after the other, while its bytes arrive. Libraries either
 * don't say that an archive is cut off, or drop what came just before the cut.
 */
import { DAMAGED, InputError } from "../input-types.ts";
import type { ByteReader } from "./byte-reader.ts";
import type { ArchivedFile } from "./zip.ts";

export const TAR_HEADER_BYTES = 512;
const FOLDER = "5";
/** The types that describe later files: GNU's long name and link, and pax's headers. */
const ABOUT = "LKxg";
const ABOUT_LIMIT = 1_048_576;
const CHECKSUM = { from: 148, to: 156 } as const;

/** By the checksum of the first header: old archives have no signature. */
export function isTar(head: Uint8Array): boolean {
  if (head.length < TAR_HEADER_BYTES || head[0] === 0) return false;
  const { from, to } = CHECKSUM;
  const written = String.fromCharCode(...head.subarray(from, to));
  if (!/^ *[0-7]+[ \0]*$/.test(written)) return false;
  let sum = 0;
  for (let at = 0; at < TAR_HEADER_BYTES; at += 1)
    sum += at >= from && at < to ? 0x20 : (head[at] as number);
  return Number.parseInt(written, 8) === sum;
}

/** `archive`: its name, for the sentences. Links and devices are files without bytes. */
export async function* tarFiles(tar: ByteReader, archive: string): AsyncGenerator<ArchivedFile> {
  let next: { name?: string | undefined; size?: string | undefined } = {};
  for (;;) {
    const header = await tar.take(TAR_HEADER_BYTES);
    if (header.length < TAR_HEADER_BYTES) tar.failCutOff(archive);
    if (header.every((byte) => byte === 0)) {
      // The end, unless another archive was appended.
      await tar.skipZeros();
      if ((await tar.peek(1)).length === 0) return;
      continue;
    }
    const type = String.fromCharCode(header[156] ?? 0);
    const isAbout = ABOUT.includes(type);
    const size = isAbout || next.size === undefined ? sizeIn(header) : Number(next.size);
    if (!isTar(header) || !(size >= 0) || (isAbout && size > ABOUT_LIMIT))
      throw new InputError(archive, DAMAGED, "cut-off");
    if (isAbout) {
      const text = new TextDecoder().decode(await tar.take(size));
      if (type === "L") next.name = text.split("\0", 1)[0];
      if (type === "x") next = { name: PAX_PATH.exec(text)?.[1], size: PAX_SIZE.exec(text)?.[1] };
    } else {
      // The map of a sparse file's holes may go on in further blocks. The holes are left out.
      for (let more = type === "S" ? header[482] : 0; more === 1;)
        more = (await tar.take(TAR_HEADER_BYTES))[504];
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

/** POSIX has a second field for the folder of a long name. */
function nameIn(header: Uint8Array): string {
  const folder = fieldOf(header, 257, 6) === "ustar" ? fieldOf(header, 345, 155) : "";
  return (folder === "" ? "" : `${folder}/`) + fieldOf(header, 0, 100);
}

/** In octal digits; from 8 GiB on, in base 256. */
function sizeIn(header: Uint8Array): number {
  if (header[124] !== 0x80) return Number.parseInt(fieldOf(header, 124, 12).trim() || "0", 8);
  return header.subarray(125, 136).reduce((size, byte) => 256 * size + byte, 0);
}
