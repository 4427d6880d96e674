/** The times in which nothing was heard, and which changes came too late to be dated. */
import { type Duration, type Instant, firstIndexWhere, since } from "../../../base/index.ts";
import { type StreamFinding, changeBy } from "../../../problems/index.ts";
import { CATCH_UP_MS } from "../../../stream/observer/index.ts";
import type { Incident } from "../incidents/index.ts";

interface Silence {
  readonly begin: Instant;
  readonly end: Instant;
  /** When the last change came that may have happened in the silence. */
  caughtUpAt?: Instant;
}

/** The most silences in memory; the oldest is dropped first. */
const SILENCES_LIMIT = 10_000;

export class Silences {
  readonly #list: Silence[] = [];

  /** The silences as gaps, for the band. They get no cards, and count in no figure. */
  get gaps(): readonly Incident[] {
    return this.#list.map(({ begin, end }) => ({ type: "gap", begin, end, wasConnected: true }));
  }

  add(begin: Instant, end: Instant): void {
    this.#list.push({ begin, end });
    if (this.#list.length > SILENCES_LIMIT) this.#list.shift();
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
    const silence = this.#list[this.#countEndedBy(at) - 1];
    if (silence === undefined) return undefined;
    const { begin, end, caughtUpAt = -Infinity } = silence;
    // What merely goes on after a silence begins anew at its very end, and is no news.
    const isLate = at <= caughtUpAt || (at > end && at - end < CATCH_UP_MS);
    return isLate ? since(begin, end) : undefined;
  }

  /** Turns the times of an incident into bounds, if they are only when we heard of it. */
  withBounds<Own extends Incident>(incident: Own): Own {
    const { type, begin, end, cutOff } = incident;
    if (type === "gap") return incident;
    const heardAfter = this.before(begin);
    const isEndLate = end !== undefined && cutOff !== true && this.before(end) !== undefined;
    const bounded = isEndLate ? { ...incident, endedUnseen: true } : incident;
    return heardAfter === undefined ? bounded : { ...bounded, heardAfter };
  }

  /** The same for a finding, which may last through a silence. */
  findingWithBounds(finding: StreamFinding): StreamFinding {
    const { from, until, ended } = finding;
    const isEndLate = until !== undefined && !ended && this.before(until) !== undefined;
    const bounded = isEndLate ? { ...finding, ended: changeBy(until) } : finding;
    return this.before(from) === undefined ? bounded : { ...bounded, began: changeBy(from) };
  }

  #countEndedBy(at: number): number {
    return firstIndexWhere(0, this.#list.length, (index) => (this.#list[index]?.end ?? 0) > at);
  }
}
