/**
 * Skips the texts that show no sign of being a member's log. A support bundle has thousands, and
 * reading one costs many times as much as this search.
 */
import { joinBytes } from "../base/index.ts";
import type { LogReader } from "../logs/index.ts";

/** A longer text is read in any case. */
const HELD_BYTES = 64_000_000;
const PROBED_BYTES = 262_144;
const LINE_END = 10;

export type TextSink = ReturnType<LogReader["open"]>;

/** Holds the parts of a text until `probe` accepts some of its lines. Only then it calls `open`. */
export function sieve(probe: (lines: Uint8Array) => boolean, open: () => TextSink): TextSink {
  const held: Uint8Array[] = [];
  let [length, rest]: [number, Uint8Array] = [0, new Uint8Array()];
  let sink: TextSink | undefined;
  const shows = (part: Uint8Array): boolean => {
    for (let at = 0; at < part.length; at += PROBED_BYTES) {
      const piece = part.subarray(at, at + PROBED_BYTES);
      const bytes = rest.length > 0 ? joinBytes([rest, piece]) : piece;
      rest = new Uint8Array(bytes.subarray(bytes.lastIndexOf(LINE_END) + 1));
      // An export may be one line.
      if (rest.length > PROBED_BYTES || probe(bytes)) return true;
    }
    return false;
  };
  const opened = (): TextSink => {
    sink ??= open();
    for (const part of held.splice(0)) sink.add(part);
    return sink;
  };
  return {
    add(part) {
      length += part.length;
      if (sink || typeof part === "string" || length > HELD_BYTES || shows(part))
        opened().add(part);
      // Its memory is used again.
      else held.push(new Uint8Array(part));
    },
    end() {
      if (sink || (rest.length > 0 && shows(Uint8Array.of(LINE_END)))) opened().end();
    },
  };
}
