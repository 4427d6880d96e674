/** The words of the card that repeated short gaps share. */
import { duration, formatDuration, median, sumOf } from "#viewer/core/base/index.ts";
import { FIRST_MESSAGE_TIMEOUT_MS } from "#viewer/core/relay/index.ts";
import type { Gap } from "../../detect/tracks/gaps.ts";

/** The first retry comes within half a second. A longer gap may mean that the server was away. */
const FIRST_RETRY_MS = 1_000;
/** Lengths are about equal if they are within this share of their median. */
const TOLERANCE = 0.03;
const LEAST_EQUAL = 3;

const lengthOf = ({ begin, end = begin }: Gap): number => end - begin;

export function gapsTitle(gaps: readonly Gap[]): string {
  const total = formatDuration(duration(sumOf(gaps.map(lengthOf))));
  return `${gaps.length} short gaps, ${total} in all`;
}

export function gapsSentence(gaps: readonly Gap[]): string {
  const seen =
    "The connection was lost briefly, and what happened meanwhile is not known. " +
    "The cluster looked the same after each gap.";
  const connections = equalTimes(gaps, "connectedMs");
  const silences = equalTimes(gaps, "silentMs");
  const { count, usualMs } = silences.count > connections.count ? silences : connections;
  if (count < LEAST_EQUAL || 2 * count <= gaps.length) return seen;

  const which = count === gaps.length ? "Each" : `${count} of them`;
  const what = count > connections.count ? "silence" : "connection";

  return (
    `${seen} ${which} came about ${Math.round(usualMs / 1_000)} s into a ${what}, ` +
    "so the server or a proxy may have an idle timeout."
  );
}

/**
 * Counts the gaps that a timeout would explain. It ends connections after the same time, and leaves
 * the server listening. A daemon that keeps crashing does so at any time, or is away for a while.
 */
function equalTimes(gaps: readonly Gap[], measure: "connectedMs" | "silentMs") {
  const times = gaps.flatMap((gap) => (lengthOf(gap) <= FIRST_RETRY_MS && gap[measure]) || []);
  const usualMs = median(times) ?? 0;
  const equal = times.filter((time) => Math.abs(time - usualMs) <= TOLERANCE * usualMs);
  return { count: usualMs < FIRST_MESSAGE_TIMEOUT_MS ? 0 : equal.length, usualMs };
}
