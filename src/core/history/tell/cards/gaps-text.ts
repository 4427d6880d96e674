/** The words of the card that repeated short gaps share. */
import { duration, formatDuration, median, sumOf } from "../../../base/index.ts";
import { PATIENCE_MS } from "../../../stream/relay/index.ts";
import type { Gap } from "../../detect/tracks/gaps.ts";

/** The first retry comes within half a second. A longer gap may mean that the server was away. */
const FIRST_RETRY_MS = 1_000;
/** Lengths are about equal if they are within this share of their median. */
const TOLERANCE = 0.03;
const LEAST_EQUAL = 3;

const lengthOf = ({ begin, end = begin }: Gap): number => end - begin;

export function gapsTitle(gaps: readonly Gap[]): string {
  const total = formatDuration(duration(sumOf(gaps.map(lengthOf))));
  return `No connection ${gaps.length} times, for ${total} in all`;
}

export function gapsSentence(gaps: readonly Gap[]): string {
  const seen =
    "The cluster looked the same after each gap, but what happened in them is not known.";
  const evidence =
    timeoutText(gaps, "connectedMs", "into a connection") ??
    timeoutText(gaps, "silentMs", "into a silence");
  return evidence === undefined
    ? seen
    : `${seen} ${evidence}, so the server or a proxy may have an idle timeout.`;
}

/**
 * A timeout ends most connections after the same time, and leaves the server listening. A daemon
 * that keeps crashing does so at any time, or is away for a while.
 */
function timeoutText(
  gaps: readonly Gap[],
  measure: "connectedMs" | "silentMs",
  what: string,
): string | undefined {
  const times = gaps.flatMap((gap) => (lengthOf(gap) <= FIRST_RETRY_MS && gap[measure]) || []);
  const usual = median(times) ?? 0;
  const equal = times.filter((time) => Math.abs(time - usual) <= TOLERANCE * usual).length;
  if (usual < PATIENCE_MS || equal < LEAST_EQUAL || 2 * equal <= gaps.length) return undefined;
  const which = equal === gaps.length ? "Each" : `${equal} of them`;
  return `${which} came about ${Math.round(usual / 1_000)} s ${what}`;
}
