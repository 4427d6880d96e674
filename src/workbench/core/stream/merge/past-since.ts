/**
 * Cuts off the beginning of an exporter's *past* (its record of the last elections), for a viewer
 * who has started afresh.
 */
import { START } from "#viewer/core/base/index.ts";
import { type Frame, decode, encodeSafely } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { ExporterStream } from "./exporter-stream.ts";

/**
 * Returns the past from `since` on, which is a Unix time by the source's clock. The earlier frames
 * are replaced by one `state`, so that the rest still starts from the members' roles at that time.
 */
export function pastSince(past: Past, since: number): Past {
  const stream = new ExporterStream("", START);
  for (const [index, frame] of past.frames.entries()) {
    const messages = decode(frame.wire).flatMap((each) => (each.ok ? [each.value] : []));
    const ts = messages[0]?.ts ?? past.start + frame.at;
    if (ts > since) {
      if (index === 0) return past;
      const at = Math.max(0, frame.at - (ts - since));
      const state = { at, wire: encodeSafely({ ...stream.state(), ts: since }) } as Frame;
      return { ...past, frames: [state, ...past.frames.slice(index)] };
    }
    for (const message of messages) stream.read(message, START);
  }

  return { ...past, frames: [] };
}
