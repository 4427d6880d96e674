/** The times in which nothing was heard on time, and which changes came too late to be dated. */
import {
  type Duration,
  type Instant,
  firstIndexWhere,
  instant,
  since,
} from "#viewer/core/base/index.ts";
import { type StreamFinding, changeBy } from "../../../problems/index.ts";
import { CATCH_UP_MS } from "../../../stream/stream-state/index.ts";
import type { Incident } from "../incidents/index.ts";
import type { BusyTimes } from "./busy-times.ts";
import type { Gap } from "./gaps.ts";

interface Silence {
  readonly begin: Instant;
  end: Instant;
  /** Messages came, but the reader was behind. */
  readonly isLag?: true;
  /** When the last change came that may have happened in the silence. */
  caughtUpAt?: Instant;
}

/** The most silences in memory; the oldest is dropped first. */
const SILENCES_LIMIT = 10_000;

export class Silences {
  /** The last silence is a lag that goes on, so the present is dated late too. */
  isBehind = false;
  busyTimes: BusyTimes | undefined;
  readonly #list: Silence[] = [];

  /** The silences as gaps, each until its last late change. They get no cards. */
  get gaps(): readonly Gap[] {
    return this.#list.map(({ begin, end, isLag, caughtUpAt = end }) => ({
      type: "gap",
      begin,
      end: instant(Math.max(end, caughtUpAt)),
      wasConnected: true,
      ...(isLag && { wasBehind: true }),
    }));
  }

  add(begin: Instant, end: Instant): void {
    this.#push({ begin, end });
  }

  /** Adds a time in which the reader was behind, or prolongs the last one. */
  addLag(begin: Instant, end: Instant): void {
    const last = this.#list.at(-1);
    if (last?.isLag === true && begin <= last.end) {
      last.end = end;
    } else {
      this.#push({ begin: instant(Math.max(begin, last?.end ?? begin)), end, isLag: true });
    }
  }

  noteLateChange(at: Instant): void {
    const last = this.#list.at(-1);
    if (last !== undefined) last.caughtUpAt = at;
  }

  includes(at: Instant): boolean {
    return (this.#list[this.#countEndedBy(at)]?.begin ?? Infinity) < at;
  }

  /** If what came at this instant may have happened in a silence, returns that silence's length. */
  before(at: number): Duration | undefined {
    const silence = this.#findCause(at);
    return silence && since(silence.begin, silence.end);
  }

  /** Whether what was read at this instant may have waited for the reader. */
  readonly wasReadLate = (at: Instant): boolean =>
    (this.#stallBefore(at) ?? this.#findCause(at))?.isLag === true;

  /** If what was read at this instant may have waited in a stall, returns that time. */
  #stallBefore(at: Instant): Silence | undefined {
    const begin = this.busyTimes?.earliest(at) ?? at;
    return begin < at ? { begin, end: at, isLag: true } : undefined;
  }

  /** Turns the times of an incident into bounds, if they are only when we heard of it. */
  withBounds<Own extends Incident>(incident: Own): Own {
    const { type, begin, end, cutOff } = incident;
    if (type === "gap") return incident;
    const cause = this.#findCause(begin) ?? this.#stallBefore(begin);
    const stall = end === undefined || cutOff ? undefined : this.#stallBefore(end);
    const isEndLate =
      end === undefined ? this.isBehind : cutOff !== true && this.before(end) !== undefined;
    const bounded =
      isEndLate || stall
        ? { ...incident, endedUnseen: true, ...(stall && { earliestEnd: stall.begin }) }
        : incident;
    if (cause === undefined) return bounded;

    const heardAfter = since(cause.begin, cause.end);
    return { ...bounded, heardAfter, ...(cause.isLag && { wasBehind: true }) };
  }

  /** The same for a finding, which may last through a silence. */
  findingWithBounds(finding: StreamFinding): StreamFinding {
    const { from, until, ended } = finding;
    const isEndLate = until !== undefined && !ended && this.before(until) !== undefined;
    const bounded = isEndLate ? { ...finding, ended: changeBy(until) } : finding;
    return this.before(from) === undefined ? bounded : { ...bounded, began: changeBy(from) };
  }

  /** Finds the silence in which what came at this instant may have happened. */
  #findCause(at: number): Silence | undefined {
    const ended = this.#countEndedBy(at);
    const lasting = this.#list[ended];
    if (lasting?.isLag === true && lasting.begin < at) return lasting;
    if (lasting === undefined && this.isBehind) return this.#list.findLast(({ isLag }) => isLag);

    const silence = this.#list[ended - 1];
    if (silence === undefined) return undefined;
    const { end, isLag, caughtUpAt = -Infinity } = silence;
    // What merely goes on after a silence begins anew at its very end, and is no news.
    const isNews = at > end || isLag === true;
    return at <= caughtUpAt || (isNews && at - end < CATCH_UP_MS) ? silence : undefined;
  }

  #push(silence: Silence): void {
    this.#list.push(silence);
    if (this.#list.length > SILENCES_LIMIT) this.#list.shift();
  }

  #countEndedBy(at: number): number {
    return firstIndexWhere(0, this.#list.length, (index) => (this.#list[index]?.end ?? 0) > at);
  }
}
