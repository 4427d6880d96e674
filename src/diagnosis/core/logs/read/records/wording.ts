/**
 * Stores a sign's text compactly, as its differences from an earlier line: usually a few digits.
 */

/**
 * The text that similar signs share: a line, followed by its message unless the line contains it.
 */
interface Model {
  readonly letters: string;
  readonly textLength: number;
  readonly saidFrom: number;
  readonly saidLength: number;
}

export interface Wording {
  readonly model: Model;
  /** The differences from the model, as pairs of characters: an offset and its replacement. */
  readonly changes: string;
}

/** A line that differs from its model in more characters than this becomes a new model. */
const CHANGES_LIMIT = 32;

/**
 * Encodes a line, `text`, and its message, `said`. It reuses `model`, which comes from an earlier
 * line of the same kind, if the two are similar enough.
 */
export function wordingOf(text: string, said: string, model: Model | undefined): Wording {
  // The message is usually at the same offset as in the model, which saves a search.
  const isThere =
    model !== undefined && text.slice(model.saidFrom, model.saidFrom + said.length) === said;
  const inside = isThere ? model.saidFrom : text.lastIndexOf(said);
  const [letters, saidFrom] = inside < 0 ? [text + said, text.length] : [text, inside];

  const fits =
    model?.textLength === text.length &&
    model.saidFrom === saidFrom &&
    model.saidLength === said.length;

  const changes = fits ? changesTo(model.letters, letters) : undefined;
  if (fits && changes !== undefined) return { model, changes };

  const own = { letters, textLength: text.length, saidFrom, saidLength: said.length };
  return { model: own, changes: "" };
}

function changesTo(model: string, letters: string): string | undefined {
  const codes: number[] = [];
  for (let at = 0; at < letters.length; at += 1) {
    const code = letters.charCodeAt(at);
    if (code !== model.charCodeAt(at) && codes.push(at, code) > 2 * CHANGES_LIMIT) return undefined;
  }
  return String.fromCharCode(...codes);
}

/** Removes numbers and durations, so that messages that differ only in those compare as equal. */
export function withoutNumbers(said: string): string {
  return said.replaceAll(/\d+(?:\.\d+)?(?:[nµm]?s\b)?/g, "");
}

export function textOf(wording: Wording): string {
  return lettersOf(wording, 0, wording.model.textLength);
}

export function saidOf(wording: Wording): string {
  const { saidFrom, saidLength } = wording.model;
  return lettersOf(wording, saidFrom, saidFrom + saidLength);
}

function lettersOf({ model: { letters }, changes }: Wording, begin: number, end: number): string {
  let text = "";
  let from = begin;
  for (let index = 0; index < changes.length; index += 2) {
    const at = changes.charCodeAt(index);
    if (at < begin || at >= end) continue;
    text += letters.slice(from, at) + changes.charAt(index + 1);
    from = at + 1;
  }
  return text + letters.slice(from, end);
}
