/** Chooses which of a member's requests the simulator and the etcd demo go on reporting. */
import { type ClientRequest, REQUESTS_LIMIT } from "../protocol/index.ts";
import { canRetry } from "./requests.ts";

/** How many of the newest requests are always kept. */
const NEWEST = 4;

/** `all` and the result are oldest first. */
export function keptRequests<Item extends { readonly request: ClientRequest }>(
  all: readonly Item[],
): readonly Item[] {
  const older = all
    .slice(0, -NEWEST)
    .filter(({ request }) => priorityOf(request) > 0)
    .toSorted((a, b) => priorityOf(a.request) - priorityOf(b.request));
  const kept = new Set([...older, ...all.slice(-NEWEST)].slice(-REQUESTS_LIMIT));
  return all.filter((each) => kept.has(each));
}

/**
 * An older request's priority; 0 drops it. Unfinished requests matter most, and the user's more
 * than a script's. A successful write with a serial number stays while there is room, because the
 * log shows that number on its entry.
 */
function priorityOf(request: ClientRequest): number {
  if (request.answer === undefined || canRetry(request)) return request.background ? 2 : 3;
  return request.serial !== undefined && request.answer === "ok" ? 1 : 0;
}
