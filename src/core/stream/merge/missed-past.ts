/** Cuts from an exporter's past the part that a viewer has missed. */
import { START, instant } from "../../base/index.ts";
import { type Frame, decode, encodeSafely } from "../protocol/index.ts";
import type { Past } from "../relay/index.ts";
import { ExporterStream, SKEW_MS, comparableStatus, reportsIn } from "./exporter-stream.ts";

/**
 * Returns the frames of the past after the instant `since`. They begin with the state at that time,
 * if the past reaches back so far. The result is empty if nobody voted and no role changed.
 *
 * A past takes time to arrive, so its frames seem a little newer than they are. A frame near
 * `since` therefore counts as missed only if it is newer than `lastTs`, the viewer's last `ts`.
 */
export function missedPart(past: Past, since: number, lastTs = -Infinity): readonly Frame[] {
  const stream = new ExporterStream("", START);
  const missed: Frame[] = [];
  let hasNews = false;
  for (const frame of past.frames) {
    const messages = decode(frame.wire).flatMap((each) => (each.ok ? each.value : []));
    const wasShown = frame.at < since + SKEW_MS && messages.every(({ ts = NaN }) => ts <= lastTs);
    const isMissed = missed.length > 0 || (frame.at > since && !wasShown);
    if (isMissed && missed.length === 0 && stream.origin !== undefined) {
      // Remove `afterGap`, or the new first state would announce an older gap a second time.
      const { afterGap: _, ...origin } = stream.origin;
      missed.push({ at: instant(since), wire: encodeSafely({ ...stream.state(), origin }) });
    }
    if (isMissed) missed.push(frame);
    for (const message of messages) {
      const changesRole = reportsIn(message).some(
        (node) => comparableStatus(node) !== comparableStatus(stream.nodes.get(node.uuid)),
      );
      hasNews ||= isMissed && (changesRole || message.type === "event");
      stream.read(message, START);
    }
  }
  return hasNews ? missed : [];
}
