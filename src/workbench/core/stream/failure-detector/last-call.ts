/** Says whether a leader's calls have stopped, and when. That alone accuses nobody. */
import type { Instant } from "#viewer/core/base/index.ts";
import { type ClusterNode, isIsolated } from "#viewer/core/cluster/index.ts";
import {
  CANDIDATE_INTERVAL_MS,
  IN_FLIGHT_MS,
  LATE_REPORT_MS,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import type { Calls } from "./calls.ts";
import type { Evidence } from "./evidence.ts";

/** Heartbeats have stopped after this many of their intervals, and at least `minMs`. */
export const LEADER_SILENCE = { intervals: 2.5, minMs: 500 };
/** A regular call has been missed after this many of their intervals. */
const MISSED_CALL_INTERVALS = 1.5;
/** An election timeout may be this many heartbeats, however slow they are. */
const TIMEOUT_INTERVALS = 10;

/**
 * The last call of a leader whose regular calls have stopped by now. It is undefined if a later one
 * may have been missed, or if anything shows that the leader went on working.
 */
export function findLastCall(node: ClusterNode, evidence: Evidence): Instant | undefined {
  const { cluster, contacts, at } = evidence;
  const { origin } = cluster;
  const calls = datingCallsOf(node, evidence);
  if (calls === undefined || stateOfCalls(calls, at) !== "stopped") return undefined;

  const { until, aliveAt, answeredAt, expectedIntervalMs } = calls;
  // Our exporter warns while it leaves calls out.
  const skipsCalls = originTraits(origin).includesPeerReports && origin?.warning !== undefined;
  if (skipsCalls || until < contacts.completeSince) return undefined;

  const wasAlive = aliveAt - until > expectedIntervalMs;
  const wasAnswered = answeredAt - until > Math.max(expectedIntervalMs, LATE_REPORT_MS);
  return wasAlive || wasAnswered ? undefined : until;
}

/** Whether a leader's regular calls have gone on until now. */
export function isOnTime(node: ClusterNode, evidence: Evidence): boolean {
  const calls = datingCallsOf(node, evidence);
  const { at } = evidence;
  return calls !== undefined && stateOfCalls(calls, at) === "on time" && hasMissedNone(calls, at);
}

/** Whether a leader's messages show that it ran just now, even if they are too few to be regular. */
export function wasJustHeard(node: ClusterNode, evidence: Evidence): boolean {
  const { at, contacts } = evidence;
  const { sentAt = -Infinity, calls } = contacts.of(node.uuid) ?? {};
  const hasPace = calls !== undefined && (calls.hasHeartbeats || calls.areRegular);
  return at - sentAt <= IN_FLIGHT_MS || (hasPace && hasMissedNone(calls, at));
}

/** Stalls of the stream lengthen the interval that is expected, and so would hide a missed call. */
function hasMissedNone({ until, medianIntervalMs }: Calls, at: Instant): boolean {
  return at - until < Math.max(IN_FLIGHT_MS, MISSED_CALL_INTERVALS * medianIntervalMs);
}

/** A leader that is reported as cut off was lost with the cut, however long it has called since. */
function datingCallsOf(node: ClusterNode, { cluster, contacts }: Evidence): Calls | undefined {
  const canDate = originTraits(cluster.origin).showsRealCalls && !isIsolated(node);
  return canDate ? contacts.of(node.uuid)?.calls : undefined;
}

/** Calls that end long before any election were not what kept the followers from starting one. */
export function stateOfCalls(calls: Calls, at: Instant): "on time" | "stopped" | "unknown" {
  if (!calls.areRegular) return "unknown";
  const { until, challengedAt = at, expectedIntervalMs } = calls;
  const dueAt = until + MISSED_CALL_INTERVALS * expectedIntervalMs;
  if (at < dueAt) return "on time";
  const timeoutMs = Math.max(CANDIDATE_INTERVAL_MS, TIMEOUT_INTERVALS * expectedIntervalMs);
  return Math.min(at, challengedAt) - dueAt <= timeoutMs ? "stopped" : "unknown";
}

/** Whether the silence may be just the end of some writes, or a late heartbeat, before a handover. */
export function mayOnlyRest({ uuid }: ClusterNode, { contacts, earliest }: Evidence): boolean {
  const calls = contacts.of(uuid)?.calls;
  return (
    calls?.hasHeartbeats !== true || earliest - calls.until < silenceLimit(calls.expectedIntervalMs)
  );
}

/** Whether a leader's calls show a silence that lasts, or that it has just ended as it woke up. */
export function hasFallenQuiet(node: ClusterNode, evidence: Evidence): boolean {
  const { at } = evidence;
  const calls = datingCallsOf(node, evidence);
  if (calls === undefined) return false;
  // Heartbeats that are too few to date a silence still show that there is one.
  if (findLastCall(node, evidence) !== undefined || !mayOnlyRest(node, evidence)) return true;

  const { ms, until } = calls.lastInterval;
  return at - until <= LATE_REPORT_MS && ms >= silenceLimit(calls.earlierIntervalMs);
}

export function silenceLimit(intervalMs: number): number {
  return Math.max(LEADER_SILENCE.minMs, LEADER_SILENCE.intervals * intervalMs);
}
