/**
 * Joins the pasts of both sides of a partition, by merging them as if they were live.
 *
 * An unwatched exporter sleeps, and then its past keeps reports of its peers that are out of date.
 * So a second past counts only while its exporter calls the first one's member unreachable, and is
 * called so in turn: then both were awake, and saw the same cut.
 */
import { type Instant, START, instant } from "../../base/index.ts";
import { type Frame, decode } from "../protocol/index.ts";
import type { Past } from "../relay/index.ts";
import { ExporterStream, SKEW_MS, saysUnreachable } from "./exporter-stream.ts";
import { MergedStream } from "./merged-stream.ts";

function misses(stream: ExporterStream, { own = "" }: ExporterStream): boolean {
  return saysUnreachable(stream.nodes.get(own));
}

/** The frames of the past of `main`, with those of a source from which it is cut off now. */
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
  // The main exporter may have been restarted, and then the other remembers more.
  const begin = main.frames[0]?.at ?? Infinity;
  const frames: Frame[] = all.filter(({ at }) => at < begin).map(({ at, wire }) => ({ at, wire }));
  let now = START;
  const merged = new MergedStream(
    {
      watched: () => near,
      sources: () => (misses(near, far) && misses(far, near) ? [near, far] : [near]),
      // The two sides notice a cut at different times.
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
    merged.add(stream, frame, decode(frame.wire));
    if (near.origin === undefined) continue;
    // The states that the merge adds must not repeat a gap.
    const { afterGap: _, ...origin } = near.origin;
    near.origin = origin;
    merged.review(now);
  }
  return frames;
}
