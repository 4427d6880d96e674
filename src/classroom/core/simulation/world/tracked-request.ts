/** The record of the user's requests. It is only for display: no host reads it. */
import { keptRequests } from "../../../../core/stream/clients/index.ts";
import type { ClientRequest } from "../../../../core/stream/protocol/index.ts";
import type { LogIndex, NodeId } from "../../raft/index.ts";
import type { Operation } from "./operation.ts";
import { type WorldDraft, emitFact } from "./draft.ts";
import type { SimulatedCommit, World } from "./world.ts";

/** A request with the host that was asked. */
export interface HostRequest {
  readonly node: NodeId;
  readonly request: ClientRequest;
}

export interface TrackedRequest extends HostRequest {
  /** The client's operation. Absent if the host was down, unless a retry has inherited one. */
  readonly operation?: Operation;
  /** A write's entries. There are several if the network duplicated it on its way to the leader. */
  readonly entries: readonly WriteEntry[];
  /** The host has passed the write on to its leader. */
  readonly isForwarded?: boolean;
  /** The clients of all attempts at this write, including attempts that are no longer listed. */
  readonly clients?: readonly number[];
  /** The entries by which any of those attempts took effect, in order. */
  readonly effects?: readonly (SimulatedCommit & { readonly client: number })[];
  /** For a read: the last applied index and the key's value at the time when the read began. */
  readonly due?: { readonly index: LogIndex; readonly value: string | undefined };
}

export interface WriteEntry extends SimulatedCommit {
  /**
   * What became of the entry. A `shared` entry belongs to another attempt with the same serial
   * number, and has confirmed this attempt too.
   */
  readonly fate: "uncommitted" | "committed" | "repeated" | "skipped" | "shared" | "lost";
}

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
