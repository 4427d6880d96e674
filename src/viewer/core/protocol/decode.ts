/**
 * Decodes a frame from an exporter: parses its text as JSON, and splits a batch into its messages.
 * decode-message.ts then checks each of them. Nothing here throws: each message becomes a `Message`
 * or a `DecodeError`.
 */
import { displayText, ok, sumOf } from "../base/index.ts";
import { type DecodeResult, decodeMessage, decodeOrdinaryEvent } from "./decode-message.ts";
import { BATCH_LIMIT, type FramePart, splitFrame } from "./frame-parts.ts";
import { refused, refuserOf } from "./refusal.ts";
import { hasNumericUuid, withExactUuids } from "./uuid.ts";

/** The longest frame, in UTF-16 units. A state of 20,000 nodes has about 4 million. */
export const FRAME_LIMIT = 16_777_216;

/** Decodes one frame, which holds a message, a JSON array of them, or several lines of either. */
export function decode(wire: string): readonly DecodeResult[] {
  // Padding takes no memory to parse.
  if (wire.length > FRAME_LIMIT && wire.trim().length > FRAME_LIMIT) {
    const sentence = `The frame has ${wire.length} characters; at most ${FRAME_LIMIT} are read.`;
    return [refused("too-long", sentence, wire)];
  }

  let json: unknown;
  try {
    json = JSON.parse(wire);
  } catch (error) {
    // A failing JSON.parse is slow, so try again only if there is something to split or trim.
    if (wire.includes("\n") || wire !== wire.trim()) return decodeParts(splitFrame(wire), wire);
    return [refused("not-json", `The frame is not JSON: ${errorText(error)}`, wire)];
  }

  const event = decodeOrdinaryEvent(json);
  if (event !== undefined) return [ok(event)];

  if (Array.isArray(json)) return decodeParts([{ text: wire, json }], wire);

  const decoded: DecodeResult[] = [];
  decodeMessage(restoreLongUuids(json, wire), decoded, refuserOf(wire));
  return decoded;
}

/** Decodes a batch. A part is one line of the frame, or all of it, and may be an array. */
function decodeParts(parts: readonly FramePart[], wire: string): readonly DecodeResult[] {
  const count = sumOf(parts.map(({ json }) => (Array.isArray(json) ? json.length : 1)));
  if (count > BATCH_LIMIT || parts.length > BATCH_LIMIT) {
    const size = parts.length > BATCH_LIMIT ? "too many lines" : `${count} messages`;
    const sentence = `The batch has ${size}; at most ${BATCH_LIMIT} are read.`;
    return [refused("batch-too-long", sentence, wire)];
  }

  const decoded: DecodeResult[] = [];
  const refuse = refuserOf(undefined);
  const subject = parts.length === 1 ? "The frame" : "A line of the frame";
  for (const { text, json } of parts) {
    const value = restoreLongUuids(json, text);
    if (value === undefined) {
      decoded.push(refuse("not-json", () => `${subject} is not JSON: ${whyNotJson(text)}`, text));
    } else if (Array.isArray(value)) {
      for (const item of value) decodeMessage(item, decoded, refuse);
    } else {
      decodeMessage(value, decoded, refuse);
    }
  }

  return decoded;
}

/** `JSON.parse` rounds a uuid that is a 64-bit number, so such a uuid is read again from the text. */
function restoreLongUuids(json: unknown, text: string): unknown {
  return hasNumericUuid(json) ? withExactUuids(json, text) : json;
}

function whyNotJson(text: string): string {
  try {
    JSON.parse(text);
    return "an object or an array was expected";
  } catch (error) {
    return errorText(error);
  }
}

function errorText(error: unknown): string {
  return error instanceof Error ? displayText(error.message, 200) : "unknown error";
}
