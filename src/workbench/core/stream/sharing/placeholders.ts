/**
 * Gives each word that is left out a placeholder, such as `α`. Equal words get equal ones, so a
 * reader can still tell an exporter's own messages apart, and pair its calls with their replies.
 */
import { copyString } from "#viewer/core/base/index.ts";

/** Marks the place of something that was left out. */
export const DROPPED = "…";

const LETTERS = "αβγδεζηθικλμνξπρστυφχψω";
/** So many words are remembered. Names come early and often, so later words are values. */
const WORDS_LIMIT = 100_000;

/** Numbers texts in the order of their first coming. */
class Numbering {
  readonly #numbers = new Map<string, number>();
  #count = 0;

  numberOf(text: string): number {
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;

    this.#count += 1;
    if (this.#count <= WORDS_LIMIT) this.#numbers.set(copyString(text), this.#count);
    return this.#count;
  }
}

export class Placeholders {
  readonly #forms = new Numbering();
  readonly #numbered = new Numbering();

  /**
   * A word with a digit keeps one, because readers take such words for values: `file7` and `file8`
   * become `α01` and `α02`, and `4711` becomes `03`.
   */
  of(word: string): string {
    const form = word.replaceAll(/\d+/g, "0");
    const letters = form === "0" ? "" : lettersOf(this.#forms.numberOf(form));
    if (!form.includes("0")) return letters;

    const number = `0${this.#numbered.numberOf(word)}`;
    return form.startsWith("0") ? number + letters : letters + number;
  }
}

/** Writes a number from 1 as a spreadsheet names its columns: α to ω, then αα. */
function lettersOf(number: number): string {
  const before = Math.floor((number - 1) / LETTERS.length);
  return (before > 0 ? lettersOf(before) : "") + LETTERS.charAt((number - 1) % LETTERS.length);
}
