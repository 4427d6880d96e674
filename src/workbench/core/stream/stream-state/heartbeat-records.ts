/** Notes when a leader's call to each member was last reported, and when the next is overdue. */
import type { Instant } from "#viewer/core/base/index.ts";
import { Calls } from "../failure-detector/index.ts";
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import type { LastHeartbeat } from "#viewer/core/picture/overlays/index.ts";
import { MemberRecords } from "./member-records.ts";

interface Series {
  readonly caller: string;
  readonly calls: Calls;
  /** The timeout for the previous leader, or 0. */
  readonly inheritedMs: number;
  /** How long an interval may be, and when that was worked out. */
  timeoutMs: number;
  judgedAt: number;
}

/** A heartbeat is overdue after this many usual intervals, and at least `minMs`. */
const OVERDUE = { intervals: 2, minMs: 1_000 };
/** The pace is judged, and a record is kept, at most this often. */
const GRAIN_MS = 250;
/** A new leader's first calls may not yet show how long the source's intervals get. */
const LEARNING_MS = 15_000;
const SERIES_LIMIT = 64;

export class HeartbeatRecords extends MemberRecords<LastHeartbeat> {
  readonly #series = new Map<string, Series>();

  /** `isExpected` says that the source has been seen to keep sending. */
  addCall({ source, target, details }: EventMessage, at: Instant, isExpected: boolean): void {
    const series = this.#seriesOf(source, target, at);
    const { calls } = series;
    calls.add(details, at, -Infinity);

    if (at - series.judgedAt >= GRAIN_MS) {
      series.judgedAt = at;
      const inheritedMs = at - calls.from < LEARNING_MS ? series.inheritedMs : 0;
      series.timeoutMs =
        isExpected && calls.areRegular
          ? Math.max(OVERDUE.minMs, inheritedMs, OVERDUE.intervals * calls.expectedIntervalMs)
          : Infinity;
    }

    const overdueAt = at + series.timeoutMs;
    this.add(target, { reportedAt: at, caller: source, overdueAt }, GRAIN_MS);
  }

  #seriesOf(caller: string, member: string, at: Instant): Series {
    const last = this.#series.get(member);
    if (last?.caller === caller) return last;

    if (this.#series.size >= SERIES_LIMIT) this.#series.clear();
    const { timeoutMs = Infinity } = last ?? {};
    const inheritedMs = timeoutMs < Infinity ? timeoutMs : (last?.inheritedMs ?? 0);
    const calls = new Calls(at, 0, inheritedMs > 0);
    const series = { caller, calls, inheritedMs, timeoutMs: Infinity, judgedAt: at };
    this.#series.set(member, series);
    return series;
  }
}
