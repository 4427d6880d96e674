/** Collects the kinds and remarks that have lost a word in sharing, in order to tell the sender. */
import { copyString, displayText, listOf, maskSecrets } from "#viewer/core/base/index.ts";

/** So many names are counted. An exporter's own come early and often, so later ones hold values. */
const NAMES_LIMIT = 1_000;
const NAMES_TOLD = 5;
const TOLD_LENGTH = 48;

export class CutNames {
  readonly #counts = new Map<string, number>();

  add(name: string): void {
    const count = this.#counts.get(name);
    if (count !== undefined) {
      this.#counts.set(name, count + 1);
    } else if (this.#counts.size < NAMES_LIMIT) {
      this.#counts.set(copyString(name), 1);
    }
  }

  /** Quotes the commonest names. It is for the sender's eyes only, and undefined if none was cut. */
  describe(): string | undefined {
    if (this.#counts.size === 0) return undefined;

    const commonest = [...this.#counts].toSorted(([, a], [, b]) => b - a).slice(0, NAMES_TOLD);
    const told = commonest.map(([name]) => `"${displayText(maskSecrets(name), TOLD_LENGTH)}"`);
    const more = this.#counts.size > NAMES_TOLD ? ["others"] : [];
    return (
      `Unknown words were replaced with placeholders in ${listOf([...told.toSorted(), ...more])}. ` +
      "A kind's first word stays, so a hyphenated name stays whole."
    );
  }
}
