/** Files for tests, whose bytes arrive in pieces. */
import { readFileSync } from "node:fs";
import type { OpenedInput } from "#workbench/core/inputs/input-types.ts";
import { InputError, type NamedBytes, openInputs } from "#workbench/core/inputs/index.ts";
import { TEXT_FORMATS } from "#shell/text-formats.ts";

export function fileOf(name: string, content: Uint8Array | string, length = 65_536): NamedBytes {
  const all = typeof content === "string" ? new TextEncoder().encode(content) : content;
  const bytes = {
    async *[Symbol.asyncIterator]() {
      for (let at = 0; at < all.length; at += length) yield all.subarray(at, at + length);
    },
  };
  return { name, bytes };
}

/** One of `tests/support/core/files`. */
export function sampleFile(name: string): Buffer {
  return readFileSync(new URL(`./files/${name}`, import.meta.url));
}

/** Everything that the files give, as text. */
export async function readInputs(...files: readonly NamedBytes[]) {
  const opened = await openInputs(files, TEXT_FORMATS);
  const content = await contentOf(opened).catch((error: unknown): InputContent => {
    if (!(error instanceof InputError)) throw error;
    return { type: "refused", text: error.message };
  });
  return { ...content, notes: "notes" in opened ? opened.notes : [] };
}

interface InputContent {
  readonly type: OpenedInput["type"];
  /** The lines of a recording, or why it is refused. */
  readonly text?: string;
  readonly isCutOff?: boolean;
  /** Of logs, by their names. */
  readonly texts?: Readonly<Record<string, string>>;
}

async function contentOf(opened: OpenedInput): Promise<InputContent> {
  if (opened.type === "refused") return { type: opened.type, text: opened.sentence };
  if (opened.type === "recording") {
    let text = "";
    for await (const { lines } of opened.parts) text += lines;
    return { type: opened.type, text, isCutOff: opened.isCutOff };
  }

  const texts: Record<string, string> = {};
  for await (const { name, parts } of opened.texts) {
    texts[name] = "";
    const decoder = new TextDecoder();
    for await (const part of parts) texts[name] += decoder.decode(part, { stream: true });
  }

  return { type: opened.type, texts };
}
