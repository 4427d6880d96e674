/** A file that somebody opened, as the bytes that `core/inputs` reads. */
import type { NamedBytes } from "../../../../core/inputs/index.ts";
import type { OpenedFile } from "../../../store/index.ts";
import { streamOf } from "./text-chunks.ts";

/** `onPiece`: hears how many more bytes were read. The beginning is read twice, and counts once. */
export function namedBytes(
  { name, data }: OpenedFile,
  onPiece: (length: number) => void = () => undefined,
): NamedBytes {
  let furthest = 0;
  const read = async function* (): AsyncGenerator<Uint8Array> {
    const reader = streamOf(data).getReader();
    let at = 0;
    try {
      for (let next = await reader.read(); !next.done; next = await reader.read()) {
        at += next.value.length;
        if (at > furthest) onPiece(at - furthest);
        furthest = Math.max(at, furthest);
        yield next.value;
      }
    } finally {
      await reader.cancel();
    }
  };
  return { name, bytes: { [Symbol.asyncIterator]: read } };
}
