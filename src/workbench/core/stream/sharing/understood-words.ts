/**
 * Rewrites the words of one event's `details`, or of a remark. The first word of its name stays, and
 * so do known words, members' names and Raft's numbers:
 * `heartbeat term=3 cluster=prod` becomes `heartbeat term=3 α…=β…`.
 */
import { isObject } from "#viewer/core/base/index.ts";
import { knownKindOf } from "#viewer/core/protocol/index.ts";
import { isKnownWord } from "./known-words.ts";
import { CHUNK } from "./member-names.ts";
import { DROPPED, type Placeholders } from "./placeholders.ts";

/** Matches a kind that is a name, and not just the form of a text without one. */
const NAME = /^\/?\p{L}[\p{L}\p{M}\d_./ :-]*$/u;
/** No name, vote or reply is read from later characters. */
const TEXT_LENGTH = 256;
const WORD = /[\p{L}\p{M}\d]+/gu;
/** Matches the end of a word that Raft's numbers follow. */
const COUNTED = /(?:term|index|idx|entry|entries|commit|committed|prev|next|last|seq|round)$/i;
const RAFT_NUMBER = /^-?\d{1,16}(?:\/\d{1,16})?$/;
/** Matches a number that may be part of a name or count its messages, as in `phase-2`. */
const SMALL_NUMBER = /^\d{1,3}$/;
const ONLY_DROPPED = /…(?:[\s,;=:#|<>]*…)+/g;

export class UnderstoodWords {
  readonly #isMember: (text: string) => boolean;
  readonly #placeholders: Placeholders | undefined;
  readonly #nameChunks: readonly string[];
  readonly #nameWords: ReadonlySet<string>;

  /** Without `placeholders`, all that is left out becomes `…`, which has no meaning for a reader. */
  constructor(name: string, isMember: (text: string) => boolean, placeholders?: Placeholders) {
    this.#isMember = isMember;
    this.#placeholders = placeholders;
    this.#nameChunks = NAME.test(name) ? (name.match(CHUNK) ?? []) : [];

    // A later word may be a value, as in `auth swordfish`, unless the whole spells one of our kinds.
    const kept = knownKindOf(name) === undefined ? this.#nameChunks[0] : name;
    this.#nameWords = new Set(kept?.match(WORD));
  }

  /** Rewrites any JSON. A number stays if its field's name does. */
  ofValue(value: unknown, keepsNumber = false): unknown {
    if (typeof value === "string") return this.ofText(value, keepsNumber);
    if (typeof value === "number") return keepsNumber ? value : DROPPED;
    if (Array.isArray(value)) return value.map((item) => this.ofValue(item));
    if (!isObject(value)) return value;

    const fields = Object.entries(value).map(([key, field]) => {
      const name = this.ofText(key);
      const isCounted = COUNTED.test(key) || (typeof field === "number" && isKnownWord(key));
      return [name, this.ofValue(field, name === key && isCounted)] as const;
    });
    return Object.fromEntries(fields);
  }

  /** `isCounted` says that a number at the text's beginning is one of Raft's. */
  ofText(whole: string, isCounted = false): string {
    const text = whole.slice(0, TEXT_LENGTH);
    let followsCounted = isCounted;
    let mayHaveNumber = true;

    const rewritten = text.replace(CHUNK, (chunk: string, at: number) => {
      const isRaftNumber = followsCounted && RAFT_NUMBER.test(chunk);
      const isKept = isRaftNumber || this.#isUnderstood(chunk, mayHaveNumber && at > 0);
      followsCounted = isKept && COUNTED.test(chunk);
      mayHaveNumber &&= isKept && !/^\d/.test(chunk);
      return isKept ? chunk : this.#replace(chunk, /[=#:] ?$/.test(text.slice(0, at).slice(-2)));
    });

    return (text === whole ? rewritten : `${rewritten} ${DROPPED}`).replace(ONLY_DROPPED, DROPPED);
  }

  #isUnderstood(chunk: string, mayBeNumber: boolean): boolean {
    const request = chunk.replace(/-reply$/, "");
    if (this.#isMember(chunk) || this.#isMember(request) || chunk === this.#nameChunks[0]) {
      return true;
    }
    if (SMALL_NUMBER.test(request)) return mayBeNumber;

    const words = request.match(WORD);
    // A letter or a sign alone, such as `x` or `->`, says next to nothing.
    if (words === null || /^[a-z]$/i.test(request)) return request.length <= 2;
    if (request.startsWith("/")) return false;

    const last = words.length - 1;
    return words.every(
      (word, index) =>
        this.#nameWords.has(word) ||
        isKnownWord(word) ||
        (index === last && SMALL_NUMBER.test(word)),
    );
  }

  /** Replaces a chunk, but for a name at its beginning and `-reply` at its end. */
  #replace(chunk: string, followsField: boolean): string {
    const reply = chunk.endsWith("-reply") ? "-reply" : "";
    const words = chunk.slice(0, chunk.length - reply.length).match(WORD) ?? [];
    const placeholders = this.#placeholders;

    // Readers skip a path and a field's number, so these need no placeholders.
    const isSkipped = chunk.startsWith("/") || (followsField && /^\d+$/.test(chunk));
    const own = words.findIndex((word) => !this.#nameWords.has(word));
    const name = isSkipped ? [] : words.slice(0, own);
    if (isSkipped || placeholders === undefined) {
      return [name.join("-"), DROPPED].filter(Boolean).join(" ") + reply;
    }

    // A mark would end the name, so the later words of a name have none.
    const isOfName = this.#nameChunks.some((each) => each === chunk || each + reply === chunk);
    const rest = words.slice(name.length).map((word) => placeholders.of(word));
    return [...name, ...rest].join("-") + (isOfName ? "" : DROPPED) + reply;
  }
}
