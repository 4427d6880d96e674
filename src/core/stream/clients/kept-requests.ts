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
    .filter(({ request }) => worthOf(request) > 0)
    .toSorted((a, b) => worthOf(a.request) - worthOf(b.request));
  const kept = new Set([...older, ...all.slice(-NEWEST)].slice(-REQUESTS_LIMIT));
  return all.filter((each) => kept.has(each));
}

/**
 * Open requests matter most, and the user's more than a script's. A settled retry stays while there
 * is room, because the marks on its entry come from it.
 */
function worthOf(request: ClientRequest): number {
  if (request.answer === undefined || canRetry(request)) return request.background ? 2 : 3;
  return request.serial !== undefined && request.answer === "ok" ? 1 : 0;
}
