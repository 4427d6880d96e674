/** A leader's view of one member's log, and how it replicates to it (paper, section 5.3). */

import { firstIndexWhere } from "#viewer/core/base/index.ts";
import { type NodeDraft, hasEtcdRpcs } from "./draft.ts";
import type { MemberProgress } from "./node.ts";
import type { LogIndex, NodeId } from "./log/types.ts";

/** The initial state, in which only the next index is known. */
export function newProgress(
  node: NodeId,
  nextIndex: LogIndex,
  recentActive: boolean,
): MemberProgress {
  return {
    node,
    matchIndex: 0,
    nextIndex,
    state: "probe",
    pendingSnapshot: 0,
    recentActive,
    probeSent: false,
    inflight: [],
  };
}

export function isPaused(progress: MemberProgress, maxInflight: number): boolean {
  if (progress.state === "probe") return progress.probeSent;
  return progress.state === "snapshot" || progress.inflight.length >= maxInflight;
}

/** Switches to probing; after a snapshot, from the snapshot's end on. */
export function becomeProbe(progress: MemberProgress): MemberProgress {
  const nextIndex =
    progress.state === "snapshot"
      ? Math.max(progress.matchIndex, progress.pendingSnapshot) + 1
      : progress.matchIndex + 1;
  return { ...reset(progress), state: "probe", nextIndex };
}

export function becomeReplicate(progress: MemberProgress): MemberProgress {
  return { ...reset(progress), state: "replicate", nextIndex: progress.matchIndex + 1 };
}

export function becomeSnapshot(progress: MemberProgress, index: LogIndex): MemberProgress {
  return { ...reset(progress), state: "snapshot", pendingSnapshot: index };
}

/** The member's progress after it has acknowledged everything up to `index`. */
export function acknowledged(progress: MemberProgress, index: LogIndex): MemberProgress {
  const isNew = progress.matchIndex < index;
  const isBehind = progress.nextIndex <= index;
  if (!isNew && !isBehind) return progress;
  return {
    ...progress,
    matchIndex: isNew ? index : progress.matchIndex,
    nextIndex: isBehind ? index + 1 : progress.nextIndex,
    probeSent: isNew ? false : progress.probeSent,
  };
}

/**
 * The member rejected entries after `refused`, and its log ends at `lastLogIndex`. Returns
 * undefined for an outdated reply.
 */
export function refused(
  draft: NodeDraft,
  progress: MemberProgress,
  refused: LogIndex,
  lastLogIndex: LogIndex,
): MemberProgress | undefined {
  const isStreaming = progress.state === "replicate";
  if (isStreaming && hasEtcdRpcs(draft)) {
    if (refused <= progress.matchIndex) return undefined;
    return becomeProbe(progress);
  }
  if (progress.nextIndex - 1 !== refused) return undefined;
  const nextIndex = Math.max(1, Math.min(refused, lastLogIndex + 1));
  return { ...(isStreaming ? becomeProbe(progress) : progress), nextIndex, probeSent: false };
}

/** Messages up to `index` have arrived, so they are no longer in flight. */
export function arrived(progress: MemberProgress, index: LogIndex): MemberProgress {
  const inflight = progress.inflight.filter((last) => last > index);
  return inflight.length === progress.inflight.length ? progress : { ...progress, inflight };
}

/** The progress of a node, from a list that is sorted by node. */
export function progressOf(
  list: readonly MemberProgress[],
  node: NodeId,
): MemberProgress | undefined {
  return list[placeOf(list, node)];
}

/** Stores the new progress of a member. */
export function setProgress({ node }: NodeDraft, progress: MemberProgress): void {
  const list = node.progress;
  const place = placeOf(list, progress.node);
  if (place >= 0 && list[place] !== progress) node.progress = list.with(place, progress);
}

/** The node's index in the list, or -1. This runs for every reply, so it uses a binary search. */
function placeOf(list: readonly MemberProgress[], node: NodeId): number {
  const place = firstIndexWhere(0, list.length, (index) => (list[index]?.node ?? node) >= node);
  return list[place]?.node === node ? place : -1;
}

function reset(progress: MemberProgress): MemberProgress {
  return { ...progress, probeSent: false, pendingSnapshot: 0, inflight: [] };
}
