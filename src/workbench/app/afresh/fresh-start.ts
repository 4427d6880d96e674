/**
 * Remembers when the viewer pressed “Start afresh”. Exporters send their last elections (their
 * "past") on every connection, which would bring the cleared history back.
 */
import { isObject } from "#viewer/core/base/index.ts";
import { pastSince } from "#workbench/core/stream/merge/past-since.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { readPast, writePast } from "#viewer/core/relay/index.ts";
import { readStoredJson } from "../browser/index.ts";
import { withoutToken } from "#viewer/app/socket/index.ts";

/**
 * Maps each exporter's URL to the Unix time, by the source's clock, at which the viewer last
 * pressed “Start afresh”.
 */
export function freshStarts(): Readonly<Record<string, unknown>> {
  const stored = readStoredJson("afresh");
  return isObject(stored) ? stored : {};
}

/** When the viewer last started afresh with any of these exporters; 0 if never. */
export function freshStartOf(urls: readonly string[]): number {
  const starts = freshStarts();
  return Math.max(0, ...urls.map((url) => Number(starts[withoutToken(url)]) || 0));
}

/**
 * Removes what the viewer has cleared from a frame that replays past elections. Other frames are
 * returned unchanged. `urls` are the exporters of the frame's cluster. An exporter whose clock is
 * 5 s ahead of the watched one's can bring back the last 5 s.
 */
export function withoutClearedPast(frame: Frame, urls: readonly string[]): Frame {
  const past = readPast(frame.wire);
  const since = past && freshStartOf(urls);
  return since ? { ...frame, wire: writePast(pastSince(past, since)) } : frame;
}
