/**
 * Decides which of an exporter's own texts are one message, so that calls can be paired with their
 * replies. The text alone can't say: `msg-3` and `msg-8` are two messages, of which only one may
 * get replies, but `op-3` and `op-8` may be one, with a counter. The stream shows it in time.
 *
 * **A word is part of a name if it keeps coming back, in turn with a few others.** Any other word is
 * a value: a counter never comes back, and a member's name never changes for that member. So are
 * words that all get the same reply. Until a word has shown what it is, it counts as the first word
 * that stood in its place.
 *
 * **A reply is named after the call with which its text begins.** So `probe-reply from beta`
 * answers `probe to beta`, and `phase-2-reply` answers `phase-2` but not `phase-3`.
 */
import { copyString, isObject } from "#viewer/core/base/index.ts";
import { JUDGED_NODES_LIMIT } from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  KNOWN_KINDS,
  familyOf,
  isReply,
  usualKindOf,
  requestKindOf,
  splitReply,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";

/** If more words than this take turns in one place, they are values. */
const FEW_WORDS = 5;
/** Only so many words of a text are read, within its first `LENGTH` characters. */
const PLACES = 6;
const LENGTH = 128;
/** So many families and names are told apart by their words. */
const NAMES_LIMIT = 64;
/** Stands in the places after a text's last word. */
const END = "";
/** Matches a path, or the number in `index=8` or `#8`, which are values however often they come. */
const EVIDENT_VALUE = /(?<!\S)\/\S*|[=#:] ?\d+/g;
const PROTOCOL_NAMES: ReadonlySet<string> = new Set(
  KNOWN_KINDS.flatMap((kind) => [kind, `${kind}-reply`]),
);
/** Marks the name of a call that may be its family's usual call in other words. */
const MAYBE = " or ";

/** One place in the texts of a family. The places form a tree, which forks where names differ. */
class Place {
  /** The name of the texts that have come this way. */
  readonly name: string;
  /** The first word that stood here. */
  first: string | undefined;
  /** The next place after each word that makes a name of its own, and after any other word. */
  readonly forks = new Map<string, Place>();
  /** The words of the calls that got a reply whose name ends before this place. */
  readonly answered = new Set<string>();
  #next: Place | undefined;
  /** Each member's words, in the order of their first coming. */
  readonly #wordsOf = new Map<string, string[]>();
  #holdsValues = false;

  constructor(name: string) {
    this.name = name;
  }

  get isFirstAnswered(): boolean {
    return this.first !== undefined && this.answered.has(this.first);
  }

  after(word: string): Place {
    this.#next ??= new Place(this.name);
    return this.forks.get(word) ?? this.#next;
  }

  /** Notes a word, and returns whether it has just proved to be part of a name. */
  note(word: string, member: string): boolean {
    this.first ??= word;
    if (this.#holdsValues || this.forks.has(word)) return false;

    const words = this.#wordsOf.get(member) ?? [];
    const index = words.indexOf(word);
    const getsSameReply = this.isFirstAnswered && this.answered.has(word);
    if (index >= 0) return index > 0 && word !== this.first && !getsSameReply;

    if (this.#wordsOf.size > JUDGED_NODES_LIMIT) this.#wordsOf.clear();
    this.#wordsOf.set(member, [...words, word]);
    this.#holdsValues = words.length >= FEW_WORDS;
    if (this.#holdsValues) this.forks.clear();

    return false;
  }
}

interface Family {
  root: Place;
  /** Some reply is named after its call, as `log append-reply` is. */
  hasNamedReplies: boolean;
  /** If a reply is named without a number, as `sync-reply` is, the 40 in `sync 40` is a value. */
  hasNumberlessReplies: boolean;
  /** Before that was known, a call had a number or fields, which are now read in another way. */
  mayBeMisread: boolean;
  /** Each member's one call since its last reply; undefined if there were several. */
  readonly waiting: Map<string, EventMessage | undefined>;
}

export class OwnNames {
  readonly #families = new Map<string, Family>();
  #names = 0;

  /** Returns the name of a message to or from `member`, and learns from its words. */
  learn(event: EventMessage, member: string): string {
    const known = knownNameOf(event);
    if (known !== undefined) return known;

    const family = this.#families.get(familyOf(event.details)) ?? this.#addFamily(event.details);
    if (family === undefined) return familyOf(event.details);

    const text = textOf(event, family);
    if (family.waiting.size > JUDGED_NODES_LIMIT) family.waiting.clear();
    family.waiting.set(member, family.waiting.has(member) ? undefined : event);
    family.mayBeMisread ||=
      !family.hasNumberlessReplies && (/\d/.test(text) || isObject(event.sentDetails));
    let place = family.root;
    for (const word of padded(wordsIn(text, family))) {
      if (place.note(word, member) && this.#names < NAMES_LIMIT) {
        this.#names += 1;
        // Only a joined number, as in `phase-3`, and a word that replies repeat are surely names.
        const isName = /^\d/.test(word) ? text.includes(`-${word}`) : family.hasNamedReplies;
        const mayBeValue = place.isFirstAnswered || !isName;
        const name = `${place.name}${mayBeValue ? MAYBE : " "}#${this.#names}`;
        place.forks.set(word, new Place(name));
      }
      place = place.after(word);
    }

    return place.name;
  }

  /** Returns the name that a message would have among these. */
  of(event: EventMessage): string {
    const family = this.#families.get(familyOf(event.details));
    if (family === undefined) return knownNameOf(event) ?? familyOf(event.details);
    return placeAfter(family.root, wordsOf(event, family)).name;
  }

  /** If a message is named as a reply, returns the name of its call among these, with `-reply`. */
  ofReply(event: EventMessage): string | undefined {
    if (!isReply(event.details)) return undefined;
    if (PROTOCOL_NAMES.has(event.details)) return event.details;

    const family = this.#families.get(familyOf(requestKindOf(event.details)));
    if (family === undefined) return event.details;

    family.hasNamedReplies = true;
    const text = textOf(event, family);
    const stem = splitReply(text)?.call ?? text;
    family.hasNumberlessReplies ||= !/\d/.test(stem);

    if (family.hasNumberlessReplies && family.mayBeMisread) {
      family.root = new Place(family.root.name);
      family.mayBeMisread = false;
    }

    const words = wordsIn(stem, family);
    const start = placeAfter(family.root, words);
    const call = family.waiting.get(event.source);
    family.waiting.delete(event.source);

    if (call !== undefined) {
      noteAnswer(start, wordsOf(call, family).slice(words.length), event.source);
    }

    // A reply that may answer several calls names none, and is then guessed.
    return `${answeredNameFrom(start, PLACES - words.length) ?? "?"}-reply`;
  }

  #addFamily(kind: string): Family | undefined {
    if (this.#names >= NAMES_LIMIT) return undefined;
    this.#names += 1;
    const root = new Place(copyString(familyOf(kind)));

    const family: Family = {
      root,
      hasNamedReplies: false,
      hasNumberlessReplies: false,
      mayBeMisread: false,
      waiting: new Map(),
    };

    this.#families.set(root.name, family);
    return family;
  }
}

/**
 * Whether a call may be `usual` in other words. After `sync data` got its `sync-reply`, `sync idle`
 * expects none, but `sync retry` does, and nothing tells these two apart. Likewise, `ping 41` after
 * `ping 40` may be another message, or the same one with the next index.
 */
export function mayBeRewording(call: string, usual: string): boolean {
  return call.startsWith(usual.split(MAYBE)[0] + MAYBE);
}

/** The protocol's names mean the same whatever follows them. */
function knownNameOf({ details }: EventMessage): string | undefined {
  return PROTOCOL_NAMES.has(details) ? details : usualKindOf(withoutUnread(details));
}

/**
 * An object is read as its kind. Its fields look like values, so their texts follow only where the
 * replies are named, and a change of them can become a doubt.
 */
function textOf({ details, sentDetails = details }: EventMessage, family: Family): string {
  const fields =
    isObject(sentDetails) && family.hasNumberlessReplies ? Object.values(sentDetails) : [];
  const texts = fields.filter((field) => typeof field === "string").slice(0, PLACES);
  const text = typeof sentDetails === "string" ? sentDetails : [details, ...texts].join(" ");
  return copyString(text.slice(0, LENGTH));
}

function wordsIn(whole: string, { hasNumberlessReplies }: Family): readonly string[] {
  const text = whole.replace(EVIDENT_VALUE, " ");
  const words = text.match(/[\p{L}\d]+/gu)?.slice(0, PLACES) ?? [];
  // A number that is a value still takes a place, so that later words stay in theirs.
  return hasNumberlessReplies ? words.map((word) => word.replaceAll(/\d+/g, "0")) : words;
}

function wordsOf(event: EventMessage, family: Family): readonly string[] {
  return padded(wordsIn(textOf(event, family), family));
}

function padded(words: readonly string[]): readonly string[] {
  return Array.from({ length: PLACES }, (_, index) => words[index] ?? END);
}

function placeAfter(start: Place, words: readonly string[]): Place {
  return words.reduce((place, word) => place.after(word), start);
}

/** Notes that a call was answered, which has these words after those that its reply repeats. */
function noteAnswer(start: Place, words: readonly string[], member: string): void {
  let place = start;
  for (const word of words) {
    // The family's tree may have been begun anew since the call.
    place.note(word, member);
    if (place.answered.size <= FEW_WORDS) place.answered.add(word);
    place = place.after(word);
  }
}

/** The name of the call that a reply answers, whose own name ends at this place. */
function answeredNameFrom(start: Place, placesLeft: number): string | undefined {
  const isWholeCall = start.first === END || (start.forks.has(END) && !start.isFirstAnswered);
  if (isWholeCall) return start.after(END).name;
  let place = start;
  for (let count = 0; count < placesLeft; count += 1) {
    if (place.forks.size > 0 && !place.isFirstAnswered) return undefined;
    place = place.after(END);
  }
  return start.name;
}
