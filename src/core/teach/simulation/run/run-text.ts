/**
 * Encodes a run as short text for the page's address, and decodes it. JSON characters that are not
 * allowed in an address are swapped with characters that are, and the rest is percent-encoded.
 */

import { type Result, fail } from "../../../base/index.ts";
import { readRun, writeRun } from "./compact-run.ts";
import type { Run } from "./run.ts";

/** Longer text is rejected without reading it. Browsers accept addresses of this length. */
export const RUN_TEXT_LIMIT = 65_536;

/** A run is a list, whose end becomes `*`. The page's links have a letter in its place. */
const LIST_END = /e$/;

const JSON_SIGNS = `"{}[]`;
const SAFE_SIGNS = "'()!*";

export function encodeRun(run: Run): string {
  const swapped = swap(JSON.stringify(writeRun(run)));
  return swapped.replace(/[^\w\-.~!*'(),:]/gu, (sign) => encodeURIComponent(sign));
}

/** Returns the run, or a sentence about what is wrong. The text can come from anybody. */
export function decodeRun(text: string): Result<Run, string> {
  if (text.length > RUN_TEXT_LIMIT) {
    return fail(`A run has at most ${RUN_TEXT_LIMIT} characters, but this has ${text.length}.`);
  }
  let json: unknown;
  try {
    json = JSON.parse(swap(decodeURIComponent(text.replace(LIST_END, "*"))));
  } catch {
    return fail("This is not the text of a run: it is damaged, or was cut off.");
  }
  return readRun(json);
}

/** Swaps each character of JSON_SIGNS with the one at the same position in SAFE_SIGNS. */
function swap(text: string): string {
  return text.replace(/["{}[\]'()!*]/g, (sign) => {
    const place = JSON_SIGNS.indexOf(sign);
    return place === -1 ? JSON_SIGNS.charAt(SAFE_SIGNS.indexOf(sign)) : SAFE_SIGNS.charAt(place);
  });
}
