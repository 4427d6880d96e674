/** Joins the parts of a finding that a short gap has interrupted. */
import type { StreamFinding } from "../../../problems/index.ts";
import { REPLICATION_TIMEOUT_MS } from "../../../stream/failure-detector/index.ts";

/**
 * Detectors end their findings at a gap, and must find them anew. A finding goes on if the same one
 * dates from just after the gap. `gaps` maps each short gap's beginning to its end, and each
 * detector's findings are in the order of their ends.
 */
export function joinedAcrossGaps(
  findings: readonly StreamFinding[],
  gaps: ReadonlyMap<number, number>,
): readonly StreamFinding[] {
  if (gaps.size === 0) return findings;
  const joined = new Set<StreamFinding>();
  const newest = new Map<string, StreamFinding>();
  for (const finding of findings) {
    const { kind, detail, members, others, term } = finding;
    const key = JSON.stringify([kind, detail, members, others, term]);
    const earlier = newest.get(key);
    const isCutOff = earlier?.until !== undefined && earlier.ended?.latest === Infinity;
    const resumedAt = isCutOff ? gaps.get(earlier.until) : undefined;

    const goesOn =
      earlier !== undefined &&
      // A source that lists its cuts says itself whether one is new.
      finding.isReportedCut !== true &&
      finding.from - (resumedAt ?? -Infinity) < REPLICATION_TIMEOUT_MS;

    const whole = goesOn ? { ...finding, from: earlier.from, began: earlier.began } : finding;
    if (goesOn) joined.delete(earlier);
    joined.add(whole);
    newest.set(key, whole);
  }

  return [...joined];
}
