/**
 * Collects the writes that a session has lost. Rebuilding the logs costs much in a busy cluster, so
 * they are looked at only where a member's last entry has changed its term, as an overwritten one does.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { LogTape } from "../../../stream/journal/index.ts";
import type { SettledWrites } from "../../../stream/replicated-log/index.ts";
import { POLL_DELAY_MS } from "./rebuild-logs.ts";

/** The most series that are kept; the oldest is dropped first. */
const KEPT_LIMIT = 200;

export class LostWrites {
  readonly #tape: LogTape;
  readonly #lostAt: (at: Instant) => SettledWrites | undefined;
  readonly #lastTerms = new Map<string, number>();
  #all: readonly SettledWrites[] = [];
  /** The changes whose effects may still be reported. */
  #changes: Instant[] = [];
  #next = 0;
  #cuts = 0;

  constructor(tape: LogTape, lostAt: (at: Instant) => SettledWrites | undefined) {
    this.#tape = tape;
    this.#lostAt = lostAt;
  }

  upTo(now: Instant): readonly SettledWrites[] {
    if (this.#cuts !== this.#tape.cuts) this.#startOver();
    this.#findChanges();

    for (const at of this.#changes) {
      const lost = this.#lostAt(instant(Math.min(now, at + POLL_DELAY_MS)));
      if (lost !== undefined) this.#keep(lost);
    }

    this.#changes = this.#changes.filter((at) => at + POLL_DELAY_MS > now);
    return this.#all;
  }

  #startOver(): void {
    const tapedSince = this.#tape.chunks[0]?.at ?? Infinity;
    this.#all = this.#all.filter(({ at }) => at < tapedSince);
    this.#lastTerms.clear();
    this.#changes = [];
    this.#next = 0;
    this.#cuts = this.#tape.cuts;
  }

  #findChanges(): void {
    for (const { first, facts } of this.#tape.chunks) {
      for (const fact of facts.slice(Math.max(0, this.#next - first))) {
        const term = fact.type === "report" ? fact.raft.lastLogTerm : undefined;
        if (fact.type !== "report" || term === undefined) continue;
        if (term !== (this.#lastTerms.get(fact.member) ?? term)) this.#changes.push(fact.at);
        this.#lastTerms.set(fact.member, term);
      }
    }

    this.#next = this.#tape.next;
  }

  /** A term loses one series at most, but its copies may be of different lengths. */
  #keep(lost: SettledWrites): void {
    const known = this.#all.find(({ term }) => term === lost.term);
    if (known === undefined) {
      this.#all = [...this.#all, lost].slice(-KEPT_LIMIT);
    } else if (lost.index < known.index || lost.last > known.last) {
      const index = Math.min(lost.index, known.index);
      const last = Math.max(lost.last, known.last);
      this.#all = this.#all.map((each) => (each === known ? { ...known, index, last } : each));
    }
  }
}
