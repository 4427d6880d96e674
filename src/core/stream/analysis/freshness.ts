/**
 * Tells how fresh a stream is, compared with its own pace: clusters send 1 to 1,000 a second. Its
 * silence says either that nothing changed, or that nothing is known.
 */
import { type Duration, type Instant, clamp, duration } from "../../base/index.ts";
import type { Cluster, KnownNodes } from "../cluster/index.ts";
import { type Origin, originTraits } from "../protocol/index.ts";

export type Freshness = "live" | "quiet" | "silent";

/** Messages closer than this are one burst. A pause is the time between bursts. */
const BURST_MS = 20;
/** A long burst counts as one pause a second: a steady stream has a pace, too. */
const STEADY_MS = 1_000;
const PAUSES = 32;
const ENOUGH = 3;
/** After so many shorter pauses the longer ones of before are usual no more. */
const LATE_PAUSES = 8;

export class MessagePace {
  /** The longest usual pause: the 90th percentile of the last `PAUSES`, or less of late. */
  usualPause: Duration | undefined;
  /** Oldest first. */
  #pauses: readonly number[] = [];
  #last: number | undefined;
  #noted = 0;

  record(at: Instant): void {
    const last = this.#last;
    this.#last = at;
    if (last === undefined) this.#noted = at;
    else if (at - last >= BURST_MS || at - this.#noted >= STEADY_MS) {
      this.#noted = at;
      this.#pauses = [...this.#pauses.slice(1 - PAUSES), at - last];
      if (this.#pauses.length < ENOUGH) return;
      const sorted = this.#pauses.toSorted((a, b) => a - b);
      const usual = sorted[Math.floor((sorted.length - 1) * 0.9)] ?? 0;
      this.usualPause = duration(Math.min(usual, Math.max(...this.#pauses.slice(-LATE_PAUSES))));
    }
  }

  /** Call this for a new connection: the time without one is no pause of the source. */
  reset(): void {
    this.#last = undefined;
  }

  /** Takes the usual pause of an observer that has listened longer, until `ENOUGH` are recorded. */
  adopt(usualPause: Duration): void {
    this.usualPause = usualPause;
  }

  copy(): MessagePace {
    const copy = new MessagePace();
    copy.usualPause = this.usualPause;
    copy.#pauses = this.#pauses;
    copy.#last = this.#last;
    copy.#noted = this.#noted;
    return copy;
  }
}

const QUIET = { factor: 2.5, least: 2_500, most: 60_000, unknown: 6_000 };
const SILENT = { factor: 10, least: 15_000, most: 300_000, unknown: 30_000 };

/** How long a source may send nothing before it is quiet, and before it is silent. */
export function silenceLimits(usual: Duration | undefined): { quiet: Duration; silent: Duration } {
  const scaled = (rule: typeof QUIET): Duration =>
    duration(
      usual === undefined ? rule.unknown : clamp(usual * rule.factor, rule.least, rule.most),
    );
  return { quiet: scaled(QUIET), silent: scaled(SILENT) };
}

export function freshnessOf(age: Duration, usual: Duration | undefined): Freshness {
  const { quiet, silent } = silenceLimits(usual);
  return age >= silent ? "silent" : age >= quiet ? "quiet" : "live";
}

export function isFromLogs({
  origin,
}: {
  readonly origin?: Cluster["origin"] | undefined;
}): boolean {
  return originTraits(origin).isLogs;
}

/** Healthy members may log nothing for hours. But so do members that have all stopped at once. */
export const QUIET_LOGS_MS = 90_000;

/** An exporter that gathers sends each second. In this time it may have missed an election. */
const FROZEN_MS = 5_000;

/** Our own sources keep sending, or have their own rules for silence. */
export function promisesMessages(origin: Origin | undefined): boolean {
  const { isBridge, includesPeerReports, reportsEachChange, isPrinted } = originTraits(origin);
  return isBridge || includesPeerReports || (reportsEachChange && !isPrinted);
}

/** The source has described its cluster and has no heartbeats: silence means no change. */
export function mayBeIdle(usual: Duration | undefined, cluster?: Cluster): boolean {
  return (
    usual === undefined && cluster?.isDescribed !== false && !promisesMessages(cluster?.origin)
  );
}

/** Logs have no pace, and are never silent for too long: only their state grows old. */
export function sourceFreshness(
  age: Duration,
  usual: Duration | undefined,
  cluster?: Cluster,
): Freshness {
  if (mayBeIdle(usual, cluster) || cluster?.origin?.abridged) return "live";
  if (cluster === undefined || !isFromLogs(cluster)) return freshnessOf(age, usual);
  return age < QUIET_LOGS_MS ? "live" : "quiet";
}

/** The source has a pace, and is far behind it: anything may have happened meanwhile. */
export function isPauseAGap(
  pause: Duration,
  usual: Duration | undefined,
  { origin }: KnownNodes,
): boolean {
  if (usual === undefined || freshnessOf(pause, usual) === "live") return false;
  if (originTraits(origin).reportsEachChange || origin?.abridged) return false;
  return (
    (originTraits(origin).includesPeerReports && pause >= FROZEN_MS) ||
    freshnessOf(pause, usual) === "silent"
  );
}
