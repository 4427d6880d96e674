/**
 * Finds the headers of a forwarded mail that we can't read, because they are in another language,
 * in bold or in HTML. It goes by their shape alone, which can't tell for sure who the sender is.
 */
import type { Address } from "postal-mime";
import type { LinkedLine } from "./links-in-text.ts";
import { NAME, isSamePerson, peopleIn } from "./people.ts";

/** The mail in which such a block may stand. */
export interface Envelope {
  readonly sender: Address;
  readonly recipients: readonly Address[];
  readonly subject: string;
}

/** As in "Von: Ann", "> *From:* Ann" or "De : Ann". */
const HEADER_LIKE = /^[>\s*_]*\p{L}[\p{L}\p{M} .-]{0,24}[*_\s]*[:：](?!\/\/)[*_\s]*(.*)$/u;
/** A field of a form or a signature, as in "Student ID: 42". No language names a header so. */
const FIELD =
  /^[^:：]*(?:name|\bnom|mail|phone|\btel|student|matri[ck]|\bid\b|course|kurs|gro?up|partner|exercise)/i;
/** A subject such as "WG: exercise". Each language has its own prefix, but a reply's is often "Re". */
const PREFIXED = /^(?:\s*\[[^\]]*\])*\s*(?!re:)\p{L}{1,6} ?[:：]\s*(.*)/iu;
const TIME_OF_DAY = /\b\d{1,2}:\d\d\b/;
/** No block of headers is longer. */
const MOST_LINES = 12;

/**
 * If a block of header-like lines begins at this line, returns the stranger whom it names first. A
 * signature or a form has such lines too, so the block must also show signs of a forward.
 */
export function findStranger(
  lines: readonly LinkedLine[],
  at: number,
  envelope: Envelope,
): Address | undefined {
  const values = valuesOfBlock(lines, at);
  const people = values.map((value, line) => personIn(value, line === 0));
  const place = people.findIndex((person) => person !== undefined);
  const person = people[place];
  if (values.length < 2 || person === undefined) return undefined;

  const { sender, recipients, subject } = envelope;
  const isKnown = (known: Address): boolean =>
    isSamePerson(person, known) || (person.name !== "" && person.name === known.name);
  if ([sender, ...recipients].some(isKnown)) return undefined;

  const ownSubject = PREFIXED.exec(subject)?.[1];
  const signs = [
    place === 0 && person.name !== "" && Boolean(person.address),
    ownSubject !== undefined,
    values.some((value) => value === ownSubject),
    values.some((value) => TIME_OF_DAY.test(value)),
    values.slice(place + 1).some((value) => isAddressedTo(value, sender)),
  ];

  // Words in capitals needn't be a person.
  return signs.filter(Boolean).length >= (person.address ? 1 : 2) ? person : undefined;
}

/** What follows the colon in each line of the block. Empty if no block begins here. */
function valuesOfBlock(lines: readonly LinkedLine[], first: number): readonly string[] {
  if (valueIn(lines[first]) === undefined || valueIn(lines[first - 1]) !== undefined) return [];

  const values: string[] = [];
  for (const line of lines.slice(first, first + MOST_LINES)) {
    const value = valueIn(line);
    const isFolded = /^[>\s]*<?\S+@\S+$/.test(line.text);
    if (value !== undefined) {
      values.push(value);
    } else if (isFolded) {
      values.push(`${values.pop()} ${line.text.replace(/^[>\s]*/, "")}`);
    } else {
      break;
    }
  }

  return values;
}

function valueIn(line: LinkedLine | undefined): string | undefined {
  if (line === undefined || line.links.length > 0 || FIELD.test(line.text)) return undefined;
  // A line that ends with its colon introduces something.
  return HEADER_LIKE.exec(line.text)?.[1]?.trim() || undefined;
}

/** A name without an address counts only in the first line, where Outlook writes the sender. */
function personIn(value: string, isFirst: boolean): Address | undefined {
  if (value.includes("@")) return peopleIn(value).find(({ address }) => address);
  return isFirst && NAME.test(value) ? { name: value, address: "" } : undefined;
}

function isAddressedTo(value: string, { name, address }: Address): boolean {
  const hasAddress = Boolean(address) && value.toLowerCase().includes(`${address}`.toLowerCase());
  return hasAddress || (name !== "" && (value.includes(name) || value === name.split(" ")[0]));
}
