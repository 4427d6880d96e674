/** Shortens a request's key and values, so that the table and the client's box have room for both. */
import { displayText } from "../base/index.ts";
import type { ClientRequest } from "../protocol/index.ts";

export function shortRequest(request: ClientRequest, maxLength: number): ClientRequest {
  const { key, value, latest } = request;
  return {
    ...request,
    key: endOf(key, maxLength),
    ...(value !== undefined && { value: displayText(value, maxLength) }),
    ...(latest !== undefined && { latest: displayText(latest, maxLength) }),
  };
}

/** Keys are often paths, which differ at their ends. */
function endOf(key: string, maxLength: number): string {
  const characters = Array.from(displayText(key, key.length));
  return characters.length > maxLength ? `…${characters.slice(1 - maxLength).join("")}` : key;
}
