/** Collects what a source says about elections and members. Of each id the newest counts. */
import type { Instant, JsonObject } from "../../base/index.ts";
import { type Explanation, type Message, readExplanation } from "../protocol/index.ts";

/** The most explanations and letters in memory; the oldest are dropped first. */
export const EXPLANATIONS_LIMIT = 100_000;
const LETTERS_LIMIT = 25_000_000;

export class Explanations {
  readonly #byId = new Map<
    string,
    { readonly explanation: Explanation; readonly letters: number }
  >();
  #letters = 0;
  #list: readonly Explanation[] | undefined;

  /** In the order of time; their times are instants. The same list until one changes. */
  get list(): readonly Explanation[] {
    const all = (): Explanation[] => [...this.#byId.values()].map((each) => each.explanation);
    return (this.#list ??= all().toSorted((a, b) => a.at - b.at));
  }

  get size(): number {
    return this.#byId.size;
  }

  /** `at`: the instant of the message's `ts`. */
  add(message: Message, at: Instant): void {
    if (message.type === "event" || message.ts === undefined) return;
    const clockStart = message.ts - at;
    for (const json of message.explanations ?? []) {
      if (typeof json.id === "string") this.#drop(json.id);
      const read = readExplanation(json as JsonObject);
      if (read === undefined) continue;
      const until = read.until !== undefined && { until: read.until - clockStart };
      const letters = JSON.stringify(read).length;
      this.#byId.set(read.id, {
        explanation: { ...read, at: read.at - clockStart, ...until },
        letters,
      });
      this.#letters += letters;
      while (this.#byId.size > EXPLANATIONS_LIMIT || this.#letters > LETTERS_LIMIT)
        this.#drop(this.#byId.keys().next().value ?? "");
    }
  }

  #drop(id: string): void {
    this.#letters -= this.#byId.get(id)?.letters ?? 0;
    this.#byId.delete(id);
    this.#list = undefined;
  }
}
