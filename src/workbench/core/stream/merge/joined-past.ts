/**
 * Joins the pasts of both sides of a partition, by merging them as if they were live. A *past* is
 * the record of the last elections that an exporter sends to a new viewer.
 *
 * An exporter without viewers sleeps, so its past may have outdated reports of its peers. The
 * second past is therefore used only while each exporter calls the other's member unreachable: then
 * both were awake, and saw the same partition. They notice its end at different times, so the
 * second past still counts for a moment, while it hears a member that the first misses.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { type Frame, decode, SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { ExporterStream, saysUnreachable } from "./exporter-stream.ts";
import { MergedStream } from "./merged-stream.ts";

/** An exporter stays awake for this long after a change. */
const AWAKE_MS = 5_000;

/** Whether the first exporter reports the second one's member as unreachable. */
function misses(stream: ExporterStream, { own = "" }: ExporterStream): boolean {
  return saysUnreachable(stream.nodes.get(own));
}

/**
 * Merges the past of `main` with that of a source that is cut off from it. Undefined if there is
 * none.
 */
export function joinPasts(
  main: ExporterStream,
  sources: readonly ExporterStream[],
): readonly Frame[] | undefined {
  const other = sources.find((each) => each.past && (misses(main, each) || misses(each, main)));
  return main.past && other?.past && merge(main.past, other.past);
}

type ArrivedPast = Past & { readonly arrivedAt: Instant };

function merge(main: ArrivedPast, other: ArrivedPast): readonly Frame[] {
  const near = new ExporterStream("near", START);
  const far = new ExporterStream("far", START);
  const shift = other.arrivedAt - other.now - (main.arrivedAt - main.now);

  const all = [
    ...main.frames.map((frame) => ({ ...frame, stream: near })),
    ...other.frames.map(({ at, wire }) => ({ at: instant(at + shift), wire, stream: far })),
  ].toSorted((a, b) => a.at - b.at);

  // Keep the other past's earliest frames: it reaches further back if the main exporter was
  // restarted.
  const begin = main.frames[0]?.at ?? Infinity;
  const frames: Frame[] = all.filter(({ at }) => at < begin).map(({ at, wire }) => ({ at, wire }));
  let now = START;
  let apartUntil = -Infinity;
  const areApart = (): boolean => misses(near, far) && misses(far, near);
  const isHealing = (): boolean =>
    now - apartUntil < AWAKE_MS &&
    [...near.nodes.values()].some((node) => saysUnreachable(node) && far.hears(node.uuid));

  const merged = new MergedStream(
    {
      watched: () => near,
      sources: () => (areApart() || isHealing() ? [near, far] : [near]),
      streams: () => [],
      // The two sides notice a partition at different times, so wait for the other's next frame.
      isAwaited: (uuid) =>
        far.hears(uuid) &&
        other.frames.some(({ at }) => at + shift > now && at + shift < now + SKEW_MS),
      onFrame: (frame) => {
        frames.push(frame);
      },
    },
    START,
  );
  for (const { stream, ...frame } of all) {
    now = frame.at;
    if (areApart()) apartUntil = now;
    merged.add(stream, frame, decode(frame.wire));
    if (near.origin === undefined) continue;
    // Remove `afterGap`, or each state that the merge adds would announce the gap again.
    const { afterGap: _, ...origin } = near.origin;
    near.origin = origin;
    merged.review(now);
  }

  return frames;
}
