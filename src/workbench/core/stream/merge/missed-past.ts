/**
 * Fills a gap in a viewer's stream from the exporter's *past*, its record of the last elections.
 *
 * For example, the page was disconnected from second 20 to 50, and the past has elections at 10 and
 * 30. `missedPart` returns a `state` for second 20, and then the frames of the second election.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { type Frame, decode, encodeSafely, SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { ExporterStream, comparableStatus, reportsIn } from "./exporter-stream.ts";

/**
 * One moment on two clocks, for converting between them: `at` is a frame's time, and `ts` is the
 * Unix time that the source wrote into its message.
 */
export interface Stamp {
  readonly at: number;
  readonly ts: number;
}

/** If so many frames in a row have no `ts`, the source sends none. */
export const UNSTAMPED_LIMIT = 20;

export function lastStampIn(frames: readonly Frame[]): Stamp | undefined {
  const stamps = frames
    .slice(-UNSTAMPED_LIMIT)
    .flatMap(({ at, wire }) =>
      decode(wire).flatMap((each) =>
        each.ok && each.value.ts !== undefined ? { at, ts: each.value.ts } : [],
      ),
    );
  return stamps.at(-1);
}

/**
 * When a past ends, on our clock. This is computed from its `ts`, because a page that is still
 * loading reads the past seconds late, and would mistake elections that it knows for newer ones.
 */
export function endOfPast(
  past: Past,
  reference: Stamp | undefined,
  askedAt: Instant,
  readAt: Instant,
): Instant {
  const last = lastStampIn(past.frames);
  return sendingTime(last && last.ts + (past.now - last.at), reference, askedAt, readAt);
}

/**
 * When a response was sent, on our clock: its `ts`, converted with `reference`. Falls back to
 * `readAt` if either is missing, or the result is well before the request or after `readAt`.
 */
export function sendingTime(
  ts: number | undefined,
  reference: Stamp | undefined,
  askedAt: Instant,
  readAt: Instant,
): Instant {
  if (reference === undefined || ts === undefined) return readAt;
  const at = reference.at + (ts - reference.ts);
  return at >= askedAt - SKEW_MS && at <= readAt ? instant(Math.max(askedAt, at)) : readAt;
}

export interface MissedOptions {
  /** The `ts` of the viewer's last message. */
  readonly lastTs?: number | undefined;
  /** Returns the missed part even if nothing happened in it. */
  readonly evenIfQuiet?: boolean;
}

/**
 * Returns the frames of the past after the instant `since`. They begin with the state at that time,
 * if the past reaches back so far. The result is empty if nobody voted and no role changed.
 *
 * A past takes time to arrive, so its frames seem a little newer than they are. A frame near
 * `since` therefore counts as missed only if it is newer than `lastTs`.
 */
export function missedPart(
  past: Pick<Past, "frames">,
  since: number,
  { lastTs = -Infinity, evenIfQuiet = false }: MissedOptions,
): readonly Frame[] {
  const stream = new ExporterStream("", START);
  const missed: Frame[] = [];
  let hasNews = false;
  for (const frame of past.frames) {
    const messages = decode(frame.wire).flatMap((each) => (each.ok ? each.value : []));
    const wasShown = frame.at < since + SKEW_MS && messages.every(({ ts = NaN }) => ts <= lastTs);
    const isMissed = missed.length > 0 || (frame.at > since && !wasShown);
    if (isMissed && missed.length === 0) missed.push(...stateFrame(stream, since));
    if (isMissed) missed.push(frame);

    for (const message of messages) {
      const changesRole = reportsIn(message).some(
        (node) => comparableStatus(node) !== comparableStatus(stream.nodes.get(node.uuid)),
      );
      hasNews ||= isMissed && (changesRole || message.type === "event");
      stream.read(message, START);
    }
  }

  if (!hasNews && !evenIfQuiet) return [];
  return missed.length > 0 ? missed : stateFrame(stream, since);
}

/** What the stream has reported so far, as one frame. Empty if it has reported nothing. */
function stateFrame(stream: ExporterStream, at: number): readonly Frame[] {
  if (stream.origin === undefined) return [];
  // Remove `afterGap`, or the state would announce an older gap a second time.
  const { afterGap: _, ...origin } = stream.origin;
  return [{ at: instant(at), wire: encodeSafely({ ...stream.state(), origin }) }];
}
