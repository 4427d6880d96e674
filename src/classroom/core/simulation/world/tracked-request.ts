/** The record of the user's requests. It is only for display: no host reads it. */
import { keptRequests } from "#viewer/core/clients/index.ts";
import { type WorldDraft, emitFact } from "./draft.ts";
import type { World, HostRequest, TrackedRequest } from "./world.ts";

const NONE: readonly TrackedRequest[] = [];

export function trackedIn(world: World): readonly TrackedRequest[] {
  return world.requests ?? NONE;
}

/**
 * The newest requests made of each host, oldest first.
 * @alias
 */
export const clientRequestsOf: (world: World) => readonly HostRequest[] = trackedIn;

export function nextRequestId(world: World): number {
  return (trackedIn(world).at(-1)?.request.id ?? 0) + 1;
}

export function firstAttemptOf({ request }: HostRequest): number {
  return request.retryOf ?? request.id;
}

export function addRequest(draft: WorldDraft, added: TrackedRequest): void {
  const all = [...trackedIn(draft), added];
  const kept = keptRequests(all.filter(({ node }) => node === added.node));
  draft.requests = all.filter((each) => each.node !== added.node || kept.includes(each));
  emitFact(draft, { type: "request", node: added.node, request: added.request });
}

/** Replaces the request with the same id, and emits a fact if its `request` field has changed. */
export function updateRequest(draft: WorldDraft, after: TrackedRequest): void {
  const all = trackedIn(draft);
  const place = all.findIndex(({ request }) => request.id === after.request.id);
  const before = all[place]?.request;
  if (before === undefined) return;
  draft.requests = all.with(place, after);
  if (before === after.request) return;
  emitFact(draft, { type: "request", node: after.node, request: after.request, before });
}
