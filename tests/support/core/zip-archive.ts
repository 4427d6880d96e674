/** Writes small zip archives for tests. Sizes follow the files, as when one goes into a pipe. */
import { crc32, deflateRawSync } from "node:zlib";

const SIZES_FOLLOW = 8;
const DEFLATED = 8;

export function zipOf(
  files: Readonly<Record<string, Uint8Array | string>>,
  { flags = SIZES_FOLLOW, method = DEFLATED } = {},
): Buffer {
  const parts = Object.entries(files).flatMap(([name, content]) => {
    const packed = method === DEFLATED ? deflateRawSync(content) : Buffer.from(content);
    const header = Buffer.alloc(30);
    header.writeUInt32LE(0x04034b50, 0);
    header.writeUInt16LE(flags, 6);
    header.writeUInt16LE(method, 8);
    header.writeUInt16LE(Buffer.byteLength(name), 26);
    const sizes = Buffer.alloc(16);
    sizes.writeUInt32LE(0x08074b50, 0);
    sizes.writeUInt32LE(crc32(content), 4);
    sizes.writeUInt32LE(packed.length, 8);
    sizes.writeUInt32LE(Buffer.byteLength(content), 12);

    return [header, Buffer.from(name), packed, sizes];
  });

  const list = Buffer.alloc(46);
  list.writeUInt32LE(0x02014b50, 0);
  return Buffer.concat([...parts, list]);
}
