/** Remembers what lines that differ only in digits have said, so that it is worked out once. */
import { AlikeMessages } from "../first-match.ts";
import type { KeptFact, LineSigns, LogSystem, OwnedFact } from "../log-fact.ts";
import type { KnownFact } from "../records/kept-facts.ts";
import type { LineFacts } from "../systems/index.ts";

/** What one message has given, each with what it depends on. */
export class Repeat {
  product: string | undefined;

  systems: readonly LogSystem[] | undefined;
  found: LineFacts | undefined;

  facts: readonly OwnedFact[] | undefined;
  writer: LogSystem | undefined;
  told: LineSigns | undefined;
  kept: KeptFact[] = [];
}

/** Enough for a message about each of two members of five. */
const REPEATS_LIMIT = 25;

export class Statement extends AlikeMessages {
  /** By their places in the last line. */
  readonly lastFacts: KnownFact[] = [];
  /** These don't depend on digits. */
  hasRaftWords: boolean | undefined;
  isTruncatedLine: boolean | undefined;
  isFatal: boolean | undefined;
  /** Absent once it is clear that most messages are new, as those with a term are. */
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
