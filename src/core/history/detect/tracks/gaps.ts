/** The times without a connection. */
import type { Instant } from "../../../base/index.ts";
import type { Incident } from "../incidents/index.ts";

/** Incidents go on through a gap up to this long, if the cluster is the same on both sides. */
export const SHORT_GAP_MS = 10_000;
/** A connection that closes within this time, and without news, was only another failed attempt. */
const ATTEMPT_MS = 1_000;
/** The most gaps in memory; the oldest is dropped first. */
const GAPS_LIMIT = 10_000;

type Gap = Extract<Incident, { type: "gap" }>;

export class Gaps {
  readonly #ended: Gap[] = [];
  #open: Gap | undefined;
  #hasNews = false;
  /** The time since the stream has ended. It is a gap only if the stream goes on after all. */
  #afterEnd: Gap | undefined;

  get list(): readonly Gap[] {
    return this.#open === undefined ? this.#ended : [...this.#ended, this.#open];
  }

  /** Notes that the present connection has shown more than what was known before it. */
  noteNews(): void {
    this.#hasNews = true;
  }

  noteStreamEnd(seq: number, at: Instant): void {
    this.#afterEnd = { type: "gap", seq, begin: at };
  }

  /** Begins a gap, unless one goes on. A reload's becomes an ordinary one when connecting fails. */
  begin(seq: number, at: Instant, isReload: boolean): void {
    const connectedMs = at - (this.#ended.at(-1)?.end ?? -Infinity);
    const wasAttempt = !isReload && !this.#hasNews && connectedMs < ATTEMPT_MS;
    const earlier = this.#open ?? (wasAttempt ? this.#ended.pop() : undefined);
    this.#open = {
      type: "gap",
      seq: earlier?.seq ?? seq,
      begin: earlier?.begin ?? at,
      ...(isReload && { isReload }),
    };
  }

  end(at: Instant): void {
    const gap = this.#open ?? this.#afterEnd;
    this.#afterEnd = undefined;
    this.#open = undefined;
    // A gap of no length is none: an exporter's past has filled it.
    if (gap === undefined || at === gap.begin) return;
    this.#hasNews = false;
    this.#ended.push({ ...gap, end: at });
    if (this.#ended.length > GAPS_LIMIT) this.#ended.shift();
  }
}
