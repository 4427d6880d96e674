/**
 * Reads a member's `/metrics`, and decides how often. A failed read doesn't make the member silent.
 */
import type { ProcessClock } from "../../../shared/clock.ts";
import type { HttpClient } from "../client/http-client.ts";
import { readEtcdMetrics } from "./etcd-metrics.ts";
import { lastRepliesIn } from "./last-replies.ts";
import type { MemberReport, MetricsReading } from "./member-report.ts";
import type { EtcdMemberStatus } from "./member-status.ts";

export function createMetricsReader(clock: ProcessClock, wallClock: () => number) {
  let askedAt: number | undefined;
  let hasFailed = false;
  let latest: MetricsReading | undefined;

  return {
    async read(client: Pick<HttpClient, "request">, status: EtcdMemberStatus) {
      const at = clock.now();
      askedAt = at;
      const answer = await client.request({ path: "/metrics", isLong: true });
      hasFailed = !answer.ok || answer.value.status !== 200;

      if (!answer.ok || hasFailed) {
        latest &&= { ...latest, isOutdated: true };
        return;
      }

      const readAt = Math.round(wallClock());
      const reading = { at, readAt, status, ...readEtcdMetrics(answer.value.text) };
      const heardAfter = new Map<string, number>();
      for (const [id, bytes] of reading.receivedBytes) {
        const hasGrown = bytes > (latest?.receivedBytes.get(id) ?? 0);
        heardAfter.set(id, (hasGrown ? latest?.at : latest?.heardAfter?.get(id)) ?? -Infinity);
      }

      latest = { ...reading, heardAfter, lastReplies: lastRepliesIn(reading, latest) };
    },
    /** When the metrics were last requested; undefined if they never were. */
    askedAt: () => askedAt,
    hasFailed: () => hasFailed,
    latest: () => latest,
  };
}

/**
 * Metrics are read rarely, because a reading costs the member 6 to 12 ms of CPU time. The leader's
 * are read most often, since they show the traffic in both directions.
 */
const LEADER_EVERY_MS = 6_000;
const OTHERS_EVERY_MS = 60_000;
/** The shortest interval, used when a member is silent or leaderless and we need to know why. */
const TROUBLE_EVERY_MS = 500;

/** Metrics are read often when trouble starts, and less often the longer it lasts. */
export function areMetricsDue(
  { listed, status, leaderSince = -Infinity, metricsAskedAt: askedAt }: MemberReport,
  reports: readonly MemberReport[],
  now: number,
  isShortLook = false,
): boolean {
  if (askedAt === undefined) return true;
  // Two readings of one term are needed to see who replies to a leader.
  if (status?.role === "leader" && askedAt < leaderSince) return true;

  const age = now - askedAt;
  if (isShortLook) return age >= TROUBLE_EVERY_MS;
  if (age >= (status?.role === "leader" ? LEADER_EVERY_MS : OTHERS_EVERY_MS)) return true;
  if (age >= LEADER_EVERY_MS && isLagging(listed.id, reports, now)) return true;

  const troubles = reports.flatMap(({ troubledSince }) => troubledSince ?? []);
  if (troubles.length === 0) return false;

  // A member that comes back changes the others' contacts, too.
  const since = Math.max(...troubles, ...reports.flatMap(({ backAt }) => backAt ?? []));
  const every = Math.min(LEADER_EVERY_MS, Math.max(TROUBLE_EVERY_MS, (now - since) / 2));
  return askedAt < since || age >= every;
}

/** A follower lags if it lacks entries that were committed this long ago. Its disk may be slow. */
const LAGGING_MS = 1_000;

function isLagging(id: string, reports: readonly MemberReport[], now: number): boolean {
  return reports.some(({ status, metrics, silent }) => {
    if (metrics === undefined || silent !== undefined || now - metrics.at < LAGGING_MS) {
      return false;
    }
    return (status?.progress?.get(id)?.match ?? Infinity) < metrics.status.commitIndex;
  });
}
