/** Shortens a request's key and values, so that the table and the client's box have room for both. */
import { displayText } from "../../base/index.ts";
import type { ClientRequest } from "../protocol/index.ts";

export function shortRequest(request: ClientRequest, most: number): ClientRequest {
  const { key, value, latest } = request;
  return {
    ...request,
    key: endOf(key, most),
    ...(value !== undefined && { value: displayText(value, most) }),
    ...(latest !== undefined && { latest: displayText(latest, most) }),
  };
}

/** Keys are often paths, which differ at their ends. */
function endOf(key: string, most: number): string {
  const letters = Array.from(displayText(key, key.length));
  return letters.length > most ? `…${letters.slice(1 - most).join("")}` : key;
}
