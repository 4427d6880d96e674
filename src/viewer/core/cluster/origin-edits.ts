/**
 * Updates a draft's `origin`: the extension of `state` in which a source says what system it
 * reports, and perhaps which links are cut.
 */
import type { Instant } from "../base/index.ts";
import {
  type NodeChangeMessage,
  type Origin,
  type StateMessage,
  carriedOverOrigin,
} from "../protocol/index.ts";
import { awaitsDate, datedCuts } from "./known-cuts.ts";
import type { ClusterDraft } from "./draft.ts";

/** Takes the origin from a `state`. If that has none, the persistent fields of the last one stay. */
export function replaceOrigin(draft: ClusterDraft, message: StateMessage, at: Instant): void {
  if (draft.origin?.abridged) draft.abridgedUntil = at;
  const hadReach = draft.origin?.reach !== undefined;
  draft.origin = message.origin
    ? persistentPartOf(message.origin)
    : carriedOverOrigin(draft.origin);
  if (hadReach && draft.origin?.reach === undefined) draft.reachEndedAt = at;
  draft.cuts = draft.origin?.cuts && datedCuts(draft.origin.cuts, draft.cuts, at, message.ts);
}

/** Updates the origin for a `nodechange`, which has none of its own. */
export function updateOrigin(draft: ClusterDraft, message: NodeChangeMessage, at: Instant): void {
  // The source's verdict on the cluster's health was about the state before this change.
  if (draft.origin?.status !== undefined) {
    const { status: _, ...origin } = draft.origin;
    draft.origin = origin;
  }
  // A snapshot has no `ts`, so its cuts are dated by the next message that has one.
  if (message.ts !== undefined && draft.cuts?.some(awaitsDate)) {
    draft.cuts = datedCuts(draft.cuts, draft.cuts, at, message.ts);
  }
}

/**
 * Returns the origin without `afterGap`. The stored origin is sent again in snapshots of the
 * cluster, which must not report the gap a second time.
 */
function persistentPartOf(origin: Origin): Origin | undefined {
  const { afterGap, ...persistent } = origin;
  if (!afterGap) return origin;
  return Object.keys(persistent).length > 0 ? persistent : undefined;
}
