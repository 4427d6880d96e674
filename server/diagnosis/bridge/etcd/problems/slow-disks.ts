/** Finds slow disks in the metrics that are read anyway. */
import type { Symptom } from "../../cluster-facts.ts";
import { type MemberReport, type MetricsReading, memberName } from "../member-report.ts";

/** A disk that has not been slow for this long counts as healthy again. */
const QUIET_MS = 300_000;
/**
 * Slow writes count only if they are at least this share of all writes, since any disk has a few.
 */
const SLOW_SHARE = 1 / 4;
const LEAST_WRITES = 5;
/** This many writes of over a second are enough to report a disk, whatever their share. */
const LEAST_STALLS = 2;

interface DiskRecord {
  readonly reading: MetricsReading;
  readonly slow?: { readonly from: number; readonly lastAt: number; readonly count: number };
  readonly stalls?: number;
}

/** Returns a function that finds the slow disks at `at`, which is Unix time in milliseconds. */
export function createDiskWatch(): (reports: readonly MemberReport[], at: number) => Symptom[] {
  let latest: ReadonlyMap<string, DiskRecord> = new Map();
  return (reports, at) => {
    latest = new Map(
      reports.flatMap(({ listed: { id }, metrics }) =>
        metrics === undefined ? [] : [[id, recordAfter(latest.get(id), metrics)] as const],
      ),
    );

    return reports.flatMap((report): Symptom[] => {
      const { id } = report.listed;
      const { slow, stalls = 0 } = latest.get(id) ?? {};
      if (slow === undefined || at - slow.lastAt > QUIET_MS) return [];
      if (slow.count < LEAST_WRITES && stalls < LEAST_STALLS) return [];
      const text = `etcd_disk_wal_fsync_duration_seconds: ${slow.count} more above le="0.128"`;
      const evidence = [{ text, note: `asked ${memberName(report)}` }];
      return [{ kind: "slow-disk", members: [id], confidence: "proven", evidence, ...slow }];
    });
  };
}

function recordAfter(before: DiskRecord | undefined, reading: MetricsReading): DiskRecord {
  if (before === undefined) return { reading };
  const { reading: last, slow } = before;
  const all = (reading.diskWrites ?? 0) - (last.diskWrites ?? 0);
  const more = (reading.slowness.slowDiskWrites ?? 0) - (last.slowness.slowDiskWrites ?? 0);
  const stalls = (reading.stalledWrites ?? 0) - (last.stalledWrites ?? 0);
  const isRare = more < all * SLOW_SHARE && stalls <= 0;

  // Ignore rare slow writes, and counters that were reset by a restart.
  if (more <= 0 || more > all || isRare) return { ...before, reading };
  const lastAt = reading.readAt;
  const goesOn = slow !== undefined && lastAt - slow.lastAt <= QUIET_MS;
  const { from, count } = goesOn ? slow : { from: last.readAt, count: 0 };
  const earlier = goesOn ? (before.stalls ?? 0) : 0;

  return { reading, slow: { from, lastAt, count: count + more }, stalls: earlier + stalls };
}
