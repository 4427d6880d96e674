/** Caches what was parsed from one logging statement, whose lines differ only in digits. */
import { AlikeMessages } from "../first-match.ts";
import type { KeptFact, LineSigns, LogSystem, OwnedFact } from "../log-fact.ts";
import type { KnownFact } from "../records/kept-facts.ts";
import type { LineFacts } from "../systems/index.ts";

/** The cached results for one exact message, with the inputs from which they were computed. */
export class Repeat {
  product: string | undefined;

  systems: readonly LogSystem[] | undefined;
  found: LineFacts | undefined;

  facts: readonly OwnedFact[] | undefined;
  writer: LogSystem | undefined;
  told: LineSigns | undefined;
  kept: KeptFact[] = [];
}

/** The number of distinct messages cached per statement: enough for every pair of five members. */
const REPEATS_LIMIT = 25;

export class Statement extends AlikeMessages {
  /** The facts of this statement's previous line, in order. The next line probably has the same. */
  readonly lastFacts: KnownFact[] = [];
  /** This and the next two fields cache tests whose results don't depend on digits. */
  hasRaftWords: boolean | undefined;
  isTruncatedLine: boolean | undefined;
  isFatal: boolean | undefined;
  /**
   * The cached results by exact message. Dropped if most messages are new, as those with terms are.
   */
  #repeats: Map<string, Repeat> | undefined = new Map();
  #lines = 0;

  repeatOf(message: string): Repeat | undefined {
    const repeats = this.#repeats;
    if (repeats === undefined) return undefined;

    this.#lines += 1;
    let repeat = repeats.get(message);
    if (repeat === undefined) {
      repeat = new Repeat();
      repeats.set(message, repeat);
    }

    if (repeats.size > REPEATS_LIMIT) {
      this.#repeats = this.#lines > 3 * REPEATS_LIMIT ? new Map() : undefined;
      this.#lines = 0;
    }

    return repeat;
  }
}
