/** Records who led from when to when, and sums it up. */
import { type Duration, type Instant, duration, instant, median, since } from "../../base/index.ts";

export interface Tenure {
  readonly uuid: string;
  readonly begin: Instant;
  /** Absent while it is ongoing. */
  readonly end?: Instant;
  /** Its real end is unknown: the connection was lost. */
  readonly cutOff?: true;
}

export interface TenureFigures {
  readonly changes: number;
  readonly changesPerHour: number;
  /** Counts only tenures whose end was seen; absent if there is none. */
  readonly median?: Duration;
  /** Includes ongoing tenures. */
  readonly longest?: Duration;
}

/** The most tenures in memory; the oldest is dropped first. */
export const TENURES_LIMIT = 10_000;
const HOUR_MS = 3_600_000;

export class Tenures {
  readonly #ended: Tenure[] = [];
  readonly #open = new Map<string, Tenure>();

  /** By their ends; ongoing tenures come last. */
  get list(): readonly Tenure[] {
    return [...this.#ended, ...this.#open.values()];
  }

  setLeaders(at: Instant, leaders: ReadonlySet<string>): void {
    for (const [uuid, tenure] of this.#open) {
      if (leaders.has(uuid)) continue;
      this.#open.delete(uuid);
      this.#add({ ...tenure, end: at });
    }
    for (const uuid of leaders) {
      if (!this.#open.has(uuid)) this.#open.set(uuid, { uuid, begin: at });
    }
  }

  /** Ends all tenures because the connection was lost, or silent. */
  cutOff(at: Instant): void {
    for (const tenure of this.#open.values())
      this.#add({ ...tenure, end: instant(Math.max(at, tenure.begin)), cutOff: true });
    this.#open.clear();
  }

  #add(tenure: Tenure): void {
    this.#ended.push(tenure);
    if (this.#ended.length > TENURES_LIMIT) this.#ended.shift();
  }
}

/** The time that the spans cover; where two overlap, it counts once. */
export function coveredDuration(
  spans: readonly Pick<Tenure, "begin" | "end">[],
  from: Instant,
  now: Instant,
): Duration {
  let covered = 0;
  let until: number = from;
  for (const { begin, end = now } of spans.toSorted((a, b) => a.begin - b.begin)) {
    covered += Math.max(0, end - Math.max(begin, until));
    until = Math.max(until, end);
  }
  return duration(covered);
}

/** `watched`: the time with a connection. */
export function tenureFigures(
  tenures: readonly Tenure[],
  now: Instant,
  watched: Duration,
): TenureFigures {
  const lengthOf = ({ begin, end }: Tenure): Duration => since(begin, end ?? now);
  const byBegin = tenures.toSorted((a, b) => a.begin - b.begin);
  const changes = byBegin.filter(
    ({ uuid }, place) => place > 0 && uuid !== byBegin[place - 1]?.uuid,
  ).length;
  const complete = tenures.filter(({ end, cutOff }) => end !== undefined && !cutOff);
  const usual = median(complete.map(lengthOf));
  const longest = tenures
    .map(lengthOf)
    .toSorted((a, b) => a - b)
    .at(-1);
  return {
    changes,
    changesPerHour: watched > 0 ? (changes * HOUR_MS) / watched : 0,
    ...(usual !== undefined && { median: usual }),
    ...(longest !== undefined && { longest }),
  };
}
