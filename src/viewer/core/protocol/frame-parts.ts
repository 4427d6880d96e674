/** Splits a frame into its JSON values. Each begins on a new line, and may go on over several. */
import { parseJson } from "../base/index.ts";

/** The most messages in one frame. */
export const BATCH_LIMIT = 100_000;

export interface FramePart {
  /** The texts of all parts add up to the frame. */
  readonly text: string;
  /** Undefined if the text is not JSON. */
  readonly json: unknown;
}

/**
 * Returns the parts of a frame. Splitting stops just beyond `BATCH_LIMIT`, and a frame without any
 * object or array stays whole.
 */
export function frameParts(wire: string): readonly FramePart[] {
  const json = parseJson(wire);
  return json === undefined ? splitFrame(wire) : [{ text: wire, json }];
}

/** Like `frameParts`, for a frame that is already known not to be a single value. */
export function splitFrame(wire: string): readonly FramePart[] {
  const parts: FramePart[] = [];
  let length = 0;
  for (const part of partsIn(wire)) {
    if (parts.length === BATCH_LIMIT) {
      parts.push({ text: wire.slice(length), json: undefined });
      break;
    }
    parts.push(part);
    length += part.text.length;
  }

  return parts.some(({ json }) => json !== undefined) ? parts : [{ text: wire, json: undefined }];
}

function* partsIn(wire: string): Generator<FramePart> {
  for (const text of balancedTexts(wire, false)) {
    const part = partOf(text);
    if (part.json !== undefined) {
      yield part;
    }
    // A message that was cut off never closes its brackets, and has swallowed those after it.
    else {
      for (const each of balancedTexts(text, true)) yield each === text ? part : partOf(each);
    }
  }
}

function partOf(text: string): FramePart {
  const trimmed = text.trim();
  // A failing JSON.parse is slow, so look at both ends first.
  const ends = `${trimmed[0]}${trimmed.at(-1)}`;
  return { text, json: ends === "{}" || ends === "[]" ? parseJson(trimmed) : undefined };
}

/**
 * Cuts a text before each line at which no bracket is open. If the text `isDamaged`, it is also cut
 * before each line that begins with an opening bracket and is not indented.
 */
function* balancedTexts(text: string, isDamaged: boolean): Generator<string> {
  let start = 0;
  let depth = 0;
  let isInString = false;
  let isNewLine = false;
  for (let at = text.length - text.trimStart().length; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === "\n") {
      isNewLine = true;
      isInString = false;
    }

    if (character <= " ") continue;
    const opens = character === "{" || character === "[";
    if (isNewLine && (depth <= 0 || (isDamaged && opens && text[at - 1] === "\n"))) {
      yield text.slice(start, at);
      start = at;
      depth = 0;
    }

    isNewLine = false;
    if (character === '"') {
      isInString = !isInString;
    } else if (isInString) {
      if (character === "\\" && text[at + 1] !== "\n") at += 1;
    } else if (opens) {
      depth += 1;
    } else if (character === "}" || character === "]") {
      depth -= 1;
    }
  }

  yield text.slice(start);
}
