/**
 * Decides which exporter replaces the watched one when that fails, and whether the change leaves a
 * gap in the stream. `merger.ts` explains the words.
 *
 * For example, a's connection closes at second 10, and b takes over at second 11:
 * - If b has been connected since second 5, nothing was missed.
 * - If b connects only now, and sends its past, that covers the second in between.
 * - If b connects only now, and keeps no past, there is a gap from second 10 to 11.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { SKEW_MS } from "#viewer/core/protocol/index.ts";
import type { ExporterStream } from "./exporter-stream.ts";

/** Chooses a live exporter to replace `old`, preferably one that hears a majority. */
export function chooseSuccessor(
  old: ExporterStream,
  streams: readonly ExporterStream[],
  now: Instant,
): ExporterStream | undefined {
  // If all exporters were silent, the old one may be about to send again too. So an exporter that
  // has only just returned doesn't replace it yet.
  const mayResume = old.isAccepted && old.lostAt === undefined;
  const candidates = streams.filter(
    ({ isLive, returnedAt }) => isLive && !(mayResume && now - returnedAt <= SKEW_MS),
  );
  return candidates.find(({ isInMinority }) => !isInMinority) ?? candidates[0];
}

interface Failover {
  readonly old: ExporterStream;
  readonly next: ExporterStream;
  /** The streams that were being merged. */
  readonly sources: readonly ExporterStream[];
  /** The instant up to which the old exporter's stream is known. */
  readonly knownUntil: Instant;
  readonly now: Instant;
}

/**
 * There is no gap if the next exporter was already merged when the old one failed, or if its past
 * covers the time since.
 */
export function leavesGap({ old, next, sources, knownUntil, now }: Failover): boolean {
  // Reported problems force a gap: each exporter has its own ids for them, so the new exporter
  // could never end the old one's problems.
  if (old.problems.size > 0) return true;

  const wasOpen = (next.openedAt ?? now) <= knownUntil - old.lateMs;
  const wasMerged = wasOpen && (!old.isSilent || sources.includes(next));
  // If the old exporter's frames were read late, it is too late to fill in from the past.
  const isCoveredByPast = next.past !== undefined && old.lateMs < SKEW_MS;
  return !wasMerged && !isCoveredByPast;
}
