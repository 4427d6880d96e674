/** Tells the end of a link from the punctuation of the sentence that it was copied from. */
import { MASK, maskSecrets } from "./secrets.ts";

/** Browsers escape `>` in an address. */
const LAST_SIGN = /(?:[.,;:)\]}>]|%3E)$/i;
const OPENING_BRACKETS: Readonly<Record<string, string>> = { ")": "(", "]": "[", "}": "{" };
/** A sentence ends with no more signs than this. */
const MOST_SIGNS = 8;
const ABSOLUTE_HOST_NAME = /^\w+:\/\/[\w.-]*[a-z]\.$/i;
const GENERATED_TOKEN = /[\da-f]{32}$/i;

/**
 * Drops the full stops, commas and closing brackets after a link. What may be its own stays: a
 * bracket that it has opened, the dot of an absolute host name, and the end of a password.
 */
export function withoutPunctuation(link: string): string {
  let bare = link;
  for (let count = 0; count < MOST_SIGNS; count++) {
    const sign = LAST_SIGN.exec(bare)?.[0];
    if (sign === undefined || closesOwnBracket(bare, sign) || ABSOLUTE_HOST_NAME.test(bare)) break;
    bare = bare.slice(0, -sign.length);
  }

  return bare !== link && endsWithPassword(bare) ? link : bare;
}

/** An address as a user gave it. A bare host is no link, and may end with anything, as `fe80::` does. */
export function trimAddress(text: string): string {
  const address = text.trim();
  return /:\/\/|\?/.test(address) ? withoutPunctuation(address) : address;
}

function closesOwnBracket(link: string, sign: string): boolean {
  const opening = OPENING_BRACKETS[sign];
  // A run after `#` has brackets that needn't match, and nothing there ends with one.
  if (opening === undefined || link.includes("#")) return false;
  return link.split(opening).length >= link.split(sign).length;
}

function endsWithPassword(link: string): boolean {
  return !link.includes("#") && !GENERATED_TOKEN.test(link) && maskSecrets(link).endsWith(MASK);
}
