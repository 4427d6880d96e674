/** The times in which nothing was heard, and which changes came too late to be dated. */
import { type Duration, type Instant, firstIndexWhere, since } from "../../../base/index.ts";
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
  before(at: Instant): Duration | undefined {
    const silence = this.#list[this.#countEndedBy(at) - 1];
    if (silence?.caughtUpAt === undefined || at > silence.caughtUpAt) return undefined;
    return since(silence.begin, silence.end);
  }

  /** Turns the times of an incident into bounds, if they are only when we heard of it. */
  withBounds<Own extends Incident>(incident: Own): Own {
    const { type, begin, end, cutOff } = incident;
    const heardAfter = this.before(begin);
    if (heardAfter === undefined || type === "gap") return incident;
    const isEndLate = end !== undefined && cutOff !== true && this.before(end) !== undefined;
    return { ...incident, heardAfter, ...(isEndLate && { endedUnseen: true }) };
  }

  #countEndedBy(at: Instant): number {
    return firstIndexWhere(0, this.#list.length, (index) => (this.#list[index]?.end ?? 0) > at);
  }
}
