/** Shortens a request's key and values, so that a row of the table has room for both. */
import { displayText } from "../../../core/base/index.ts";
import type { ClientRequest } from "../../../core/stream/protocol/index.ts";

const MOST_LETTERS = 10;

export function shortened(request: ClientRequest): ClientRequest {
  const { key, value, latest } = request;
  return {
    ...request,
    key: endOf(key),
    ...(value !== undefined && { value: displayText(value, MOST_LETTERS) }),
    ...(latest !== undefined && { latest: displayText(latest, MOST_LETTERS) }),
  };
}

/** Keys are often paths, which differ at their ends. */
function endOf(key: string): string {
  const letters = Array.from(displayText(key, key.length));
  return letters.length > MOST_LETTERS ? `…${letters.slice(1 - MOST_LETTERS).join("")}` : key;
}
