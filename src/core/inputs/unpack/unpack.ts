/** Finds the files within a file: unpacked, and taken out of nested archives. */
import { ByteReader } from "./byte-reader.ts";
import { gunzip, isGzip } from "./inflate.ts";
import { InputError, type NamedBytes } from "../input-types.ts";
import { officeRefusal } from "../refusals.ts";
import { TAR_HEADER_BYTES, isTar, tarFiles } from "./tar.ts";
import { type ArchivedFile, isZip, zipFiles } from "./zip.ts";

/** `bytes`: after unpacking, of all files together. `depth`: archives in archives. */
export const UNPACK_LIMITS = { bytes: 20_000_000_000, files: 100_000, depth: 8 } as const;

/** `head`: its first bytes. */
export function isArchive(head: Uint8Array): boolean {
  return isGzip(head) || isZip(head) || isTar(head);
}

export interface UnpackedFile {
  readonly name: string;
  readonly content: ByteReader;
  readonly isPacked: boolean;
  readonly isInArchive: boolean;
}

/** Called for files in archives that can't be read. */
export type OnFault = (error: InputError) => void;

/** Each file can be read until the next one is asked for. Fails with an `InputError`. */
export function unpack(
  file: NamedBytes,
  onFault: OnFault = () => undefined,
  limits: UnpackLimits = UNPACK_LIMITS,
): UnpackedFiles {
  const total = { bytes: 0, files: 0 };
  const count = (bytes: number, files: number): void => {
    total.bytes += bytes;
    total.files += files;
    const isTooMuch = total.files > limits.files || total.bytes > limits.bytes;
    if (isTooMuch) throw new InputError(file.name, tooMuchText(limits), "limit");
  };
  return filesIn(file, { limits, count, onFault, depth: 0, isInArchive: false });
}

type UnpackLimits = Readonly<Record<keyof typeof UNPACK_LIMITS, number>>;
type UnpackedFiles = AsyncGenerator<UnpackedFile>;

interface Surroundings {
  readonly limits: UnpackLimits;
  readonly count: (bytes: number, files: number) => void;
  readonly onFault: OnFault;
  readonly depth: number;
  readonly isInArchive: boolean;
}

async function* filesIn({ name, bytes }: NamedBytes, around: Surroundings): UnpackedFiles {
  const content = new ByteReader(bytes);
  try {
    const head = await content.peek(TAR_HEADER_BYTES);
    const inner = { ...around, depth: around.depth + 1 };
    // An archive can hold a copy of itself.
    if (inner.depth > around.limits.depth)
      throw new InputError(
        name,
        `It is nested in ${around.depth} archives. Unpack some of them.`,
        "limit",
      );
    if (isGzip(head))
      yield* filesIn({ name, bytes: counted(gunzip(content, name), around) }, inner);
    else if (isZip(head)) yield* filesOf(zipFiles(content, name), name, inner);
    else if (isTar(head)) yield* filesOf(tarFiles(content), name, inner);
    else yield { name, content, isPacked: around.depth > 0, isInArchive: around.isInArchive };
  } finally {
    await content.close();
  }
}

async function* filesOf(
  files: AsyncIterable<ArchivedFile>,
  archive: string,
  around: Surroundings,
): UnpackedFiles {
  let isFirst = true;
  for await (const { name, bytes } of files) {
    const office = isFirst ? officeRefusal(name) : undefined;
    if (office !== undefined) throw new InputError(archive, office);
    isFirst = false;
    around.count(0, 1);
    const iterator = counted(bytes, around);
    const rest = { [Symbol.asyncIterator]: () => ({ next: () => iterator.next() }) };
    try {
      yield* filesIn({ name: `${archive}/${name}`, bytes: rest }, { ...around, isInArchive: true });
    } catch (error) {
      if (!(error instanceof InputError) || error.fault === "limit") throw error;
      around.onFault(error);
    }
    // The next file begins where this one ends.
    while ((await iterator.next()).done !== true);
  }
}

async function* counted(
  bytes: AsyncIterable<Uint8Array>,
  { count }: Surroundings,
): AsyncGenerator<Uint8Array> {
  for await (const piece of bytes) {
    count(piece.length, 0);
    yield piece;
  }
}

function tooMuchText({ files, bytes }: UnpackLimits): string {
  return (
    `It holds more than ${files} files, or ${bytes / 1e9} GB when it is unpacked. ` +
    "Unpack it, and open some of its files."
  );
}
