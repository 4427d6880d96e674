/**
 * Keeps secrets out of a line's facts and signs. They are parsed from the unmasked text and masked
 * afterwards, because a harmless word may look like the name of a secret. That way masking can hide
 * a quoted word, but never loses a fact.
 */
import {
  MASK,
  maskSecrets,
  memoizeWeak,
  rewriteJson,
  type JsonObject,
} from "#viewer/core/base/index.ts";

interface LineContent {
  /** The message alone, without time, level and module. */
  readonly message: string;
  /** The structured fields beside the message. */
  readonly fields: JsonObject;
}

export interface MaskedContent extends LineContent {
  /**
   * Present if anything was masked. In this version, values that were masked only because of their
   * names are still visible. Parse it, but never quote it, and pass the result through
   * `maskParsed`.
   */
  readonly unmasked?: LineContent | undefined;
}

/** Fields that need no masking, because their values are our own constants. */
const CONSTANT_FIELD = /^(?:type|role|trouble|loss|kind|basis|fault)$/;
const NAME_FIELD =
  /^(?:member|writer|group|leader|lost|other|peer|to|names?|also|learners|labels|address)$/;
/** Names that are safe to show: an Erlang node, an address or an etcd member id. */
const MEMBER_NAME = /^(?:[\w.-]+@[\w.-]+|[\w.-]+:\d{1,5}|\d+(?:\.\d+){3}|[\da-f]{12,16})$/;
const WORD = /[\p{L}\p{N}]+/gu;
/** The maximum length of an excerpt to mask. It is limited because each word costs a search. */
const QUOTE_LETTERS = 8_000;

/** Masks the secrets in facts or signs that were parsed from the unmasked text of `line`. */
export function maskParsed<Parsed>(parsed: Parsed, line: MaskedContent): Parsed {
  if (line.unmasked === undefined) return parsed;
  return rewriteJson(parsed, {
    text: (key, text) =>
      CONSTANT_FIELD.test(key) || (NAME_FIELD.test(key) && MEMBER_NAME.test(text))
        ? text
        : maskExcerpt(text, line),
  });
}

/**
 * Masks an excerpt of a line's unmasked text. The excerpt may hold part of a secret, or a secret
 * without its name, so it is compared with the words that were masked in the whole line.
 */
export function maskExcerpt(excerpt: string, line: MaskedContent): string {
  const shows = (text: unknown): boolean => typeof text === "string" && text.includes(excerpt);
  if (shows(line.message) || Object.values(line.fields).flat().some(shows)) return excerpt;
  const isHidden = hiddenWordsOf(line);
  return maskSecrets(excerpt.slice(0, QUOTE_LETTERS)).replaceAll(/\S+/g, (part) =>
    wordsIn(part).some(isHidden) ? MASK : part,
  );
}

const hiddenWordsOf = memoizeWeak((line: MaskedContent) => {
  const shown = new Set(wordsOf(line));
  const hidden = wordsOf(line.unmasked ?? line)
    .filter((word) => !shown.has(word))
    .join(" ");
  return (word: string): boolean => !shown.has(word) && hidden.includes(word);
});

function wordsOf({ message, fields }: LineContent): readonly string[] {
  return wordsIn(`${message} ${JSON.stringify(fields)}`);
}

function wordsIn(text: string): readonly string[] {
  return text.toLowerCase().match(WORD) ?? [];
}
