/**
 * Gives up on a text whose JSON is badly damaged. Each cut can part a secret from its name, or swap
 * what is inside and outside of quotes, so a search may miss the secrets that follow.
 */
import { MASK, mayHoldSecret, parseJson } from "../base/index.ts";
import { nextJsonStart } from "./json-spans.ts";

/** Each broken value may cost a pass over the whole text, so this also bounds the time. */
const BROKEN_VALUES = 16;

/** Masks all that follows so many broken values, unless it can hold no secret. */
export function maskUnreadableRest(text: string): string {
  let from = 0;
  for (let broken = 0; broken < BROKEN_VALUES;) {
    const start = nextJsonStart(text, from);
    if (start === undefined) return text;

    const end = endOfValue(text, start);
    if (end > start && isIntact(text.slice(start, end))) {
      from = end;
    } else {
      broken += 1;
      from = start + 1;
    }
  }

  return mayHoldSecret(text.slice(from)) ? text.slice(0, from) + MASK : text;
}

/** A plain line that closes its brackets needn't be JSON: Go prints a list as `["SET" "a"]`. */
function isIntact(source: string): boolean {
  return !/[\\\n]/.test(source) || parseJson(source) !== undefined;
}

/** Returns the position after the bracket or quote that closes the one at `start`, or `start`. */
function endOfValue(text: string, start: number): number {
  let depth = 0;
  let isInString = false;
  for (let at = start; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === '"') {
      isInString = !isInString;
    } else if (isInString) {
      if (character === "\\") at += 1;
    } else if (character === "{" || character === "[") {
      depth += 1;
    } else if (character === "}" || character === "]") {
      depth -= 1;
    }

    if (depth === 0 && !isInString) return at + 1;
  }

  return start;
}
