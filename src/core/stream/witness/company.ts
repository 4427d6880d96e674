/**
 * Notices that a member no longer sends beside the one that it always sent with. This is for streams
 * in which members answer in shifts, so that none of them is in most rounds.
 */
import { EVIDENCE_MS } from "./rhythm.ts";

/** The members that have sent in one round, each with the number of rounds that it had joined. */
export interface Round {
  readonly at: number;
  readonly senders: Map<Company, number>;
}

const KEPT_ROUNDS = 16;

/** One member's last rounds. */
export class Company {
  readonly #rounds: Round[] = [];
  #joined = 0;

  join(round: Round): void {
    if (round.senders.has(this)) return;
    this.#joined += 1;
    round.senders.set(this, this.#joined);
    this.#rounds.push(round);
    if (this.#rounds.length > KEPT_ROUNDS) this.#rounds.shift();
  }

  /**
   * Since when a companion has gone on alone, for at least `missed` rounds. A companion has been in
   * all of this member's last rounds, at least `shared` of them, and in no other between them.
   */
  leftSince(shared: number, missed: number): number | undefined {
    const rounds = this.#rounds;
    const last = rounds.at(-1);
    if (last === undefined || rounds.length < shared) return undefined;
    const pause = (last.at - (rounds[0]?.at ?? 0)) / (rounds.length - 1);
    const since = Math.round(last.at + pause);
    for (const [other, joined] of last.senders) {
      const aloneMs = (other.#rounds.at(-1)?.at ?? 0) - since;
      if (other.#joined - joined < missed || aloneMs < EVIDENCE_MS) continue;
      const first = joined - rounds.length + 1;
      if (rounds.every(({ senders }, index) => senders.get(other) === first + index)) return since;
    }
    return undefined;
  }

  /** Lets go of the rounds, which would keep a chain of former members alive. */
  clear(): void {
    this.#rounds.length = 0;
  }
}
