/** Joins the parts of a finding that a gap has interrupted. */
import { type StreamFinding, changeBy } from "../../../problems/index.ts";
import { REPLICATION_TIMEOUT_MS } from "../../../stream/failure-detector/index.ts";
import { SHORT_GAP_MS } from "../tracks/gaps.ts";

/**
 * Detectors end their findings at a gap, and must find them anew. A finding goes on if the same one
 * dates from just after the gap. `gaps` maps each gap's beginning to its end, and each detector's
 * findings are in the order of their ends. Only a member's silence goes on after a long gap.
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

    const isLong = (resumedAt ?? 0) - (earlier?.until ?? 0) > SHORT_GAP_MS;
    const goesOn =
      earlier !== undefined &&
      (!isLong || detail === "no replies") &&
      // A source that lists its cuts says itself whether one is new.
      finding.isReportedCut !== true &&
      finding.from - (resumedAt ?? -Infinity) < REPLICATION_TIMEOUT_MS;

    const isUnwatched = goesOn && (isLong || earlier.isUnwatched);
    const rest = isUnwatched ? withUnwatchedTime(finding) : finding;
    const whole = goesOn ? { ...rest, from: earlier.from, began: earlier.began } : finding;
    if (goesOn) joined.delete(earlier);
    joined.add(whole);
    newest.set(key, whole);
  }

  return [...joined];
}

/** The member may have been back during the gap, so the length is no more than a bound. */
function withUnwatchedTime(finding: StreamFinding): StreamFinding {
  const { until, ended = until === undefined ? undefined : changeBy(until) } = finding;
  return { ...finding, ended, isUnwatched: true };
}
