/** Notes when the requests of a member's clients were seen to begin, to be answered, and to change. */
import type { Instant } from "../base/index.ts";
import type { ClientRequest } from "../protocol/index.ts";

/** A time is absent if that happened before the stream began, or has not happened yet. */
export interface SeenRequest {
  readonly request: ClientRequest;
  readonly askedAt: Instant | undefined;
  readonly answeredAt: Instant | undefined;
  /** When its answer or its outcome last changed. */
  readonly changedAt: Instant | undefined;
}

/** Returns a member's requests after a report. `at` is undefined for its first report. */
export function requestsAfter(
  before: readonly SeenRequest[] | undefined,
  reported: readonly ClientRequest[],
  at: Instant | undefined,
): readonly SeenRequest[] | undefined {
  if (reported.length === 0) return undefined;
  const after = reported.map((request): SeenRequest => {
    const seen = before?.find((each) => each.request.id === request.id);
    const answeredAt = request.answer && at;
    if (seen === undefined) return { request, askedAt: at, answeredAt, changedAt: at };
    if (JSON.stringify(seen.request) === JSON.stringify(request)) return seen;

    if (seen.request.answer !== request.answer) {
      return { ...seen, request, answeredAt, changedAt: at };
    }

    // A source that has lost track of a write has no news of it.
    const isNews = request.outcome !== undefined && request.outcome !== seen.request.outcome;
    const changedAt = isNews ? at : seen.changedAt;
    return { ...seen, request, changedAt };
  });

  const isSame = after.length === before?.length && after.every((seen, i) => seen === before[i]);
  return isSame ? before : after;
}

/**
 * What stays true of a request once its member is removed, and reports no more: its answer, and an
 * outcome that is final. Nothing stays of a request that still waits.
 */
export function persistentPartOfRequest(seen: SeenRequest): readonly SeenRequest[] {
  const { outcome, ...request } = seen.request;
  if (request.answer === undefined) return [];
  return [outcome === "uncommitted" || outcome === "unlogged" ? { ...seen, request } : seen];
}
