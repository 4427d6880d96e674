/** The texts within a file, each recognised by its beginning. */
import { ByteReader } from "./unpack/byte-reader.ts";
import { toUtf8 } from "./unpack/encoding.ts";
import { InputError, type NamedBytes } from "./input-types.ts";
import { BEGINNING } from "./recording-parts.ts";
import { binaryRefusal } from "./refusals.ts";
import { type TextKind, textKindOf } from "./text-kind.ts";
import { type OnSkip, type UnpackedFile, unpack } from "./unpack/unpack.ts";

/** Its bytes are UTF-8 without a byte-order mark, whatever the file's encoding. */
export interface FoundText {
  readonly name: string;
  readonly kind: Exclude<TextKind, { type: "refused" }>;
  readonly content: ByteReader;
  /** Where the text begins in the file, if the file holds exactly these bytes. */
  readonly start: number | undefined;
  readonly isInArchive: boolean;
}

/** Tells `onSkip` of the files in archives that are no texts. If `file` is none, it fails. */
export async function* textsIn(
  file: NamedBytes,
  onSkip: OnSkip = () => undefined,
): AsyncGenerator<FoundText> {
  for await (const found of unpack(file, onSkip)) {
    try {
      yield await readBeginning(found);
    } catch (error) {
      if (!(error instanceof InputError) || error.fault === "limit" || !found.isInArchive)
        throw error;
      onSkip(error);
    }
  }
}

async function readBeginning(found: UnpackedFile): Promise<FoundText> {
  const { name, isExtracted, isInArchive } = found;
  const { bytes, start } = await toUtf8(found.content);
  const content = new ByteReader(bytes);
  const head = (await content.peek(BEGINNING.bytes)).subarray(0, BEGINNING.bytes);
  // If it is empty because it can't be read, this fails.
  if (head.length === 0) await content.read();
  // The last character may be incomplete.
  const beginning = new TextDecoder().decode(head, { stream: true });
  const refusal = start === undefined ? undefined : binaryRefusal(head);
  const kind: TextKind = refusal ? { type: "refused", ...refusal } : textKindOf(beginning);
  if (kind.type === "refused")
    throw new InputError(name, kind.sentence, kind.hidesLog === true ? "unreadable" : "no-log");
  return {
    name,
    kind,
    content,
    start: isExtracted ? undefined : start,
    isInArchive,
  };
}

/** How strongly a text suggests a bundle, which has thousands of manifests, each slow to read. */
export function weightOf(name: string): number {
  return name.endsWith(".yaml") ? 5 : 1;
}

/** The text in parts of any length. */
export async function* decoded(
  bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for await (const piece of bytes) yield decoder.decode(piece, { stream: true });
  yield decoder.decode();
}
