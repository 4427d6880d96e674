/**
 * Decides when a removed member is still drawn. One that never learns of its removal goes on
 * sending, and is drawn as a ghost (a node known only from events) for as long as it does. A reply
 * that was on its way brings nobody back.
 */
import type { Instant } from "../base/index.ts";
import {
  type EventMessage,
  type NodeChangeMessage,
  LATE_REPORT_MS,
  electionKindOf,
  parseNodeState,
  preVoteKindOf,
} from "../protocol/index.ts";
import { isMember } from "./cluster-node.ts";
import type { Cluster, RemovedMember } from "./cluster.ts";

type Membership = Pick<Cluster, "nodes" | "counts"> & {
  readonly removed?: Cluster["removed"] | undefined;
};

/** Longer than an election timeout, so that a removed candidate stays between its rounds. */
const SILENT_MS = 10_000;
const NOBODY: readonly RemovedMember[] = [];

/** The member with this uuid, if it was removed and has not joined again. */
export function removedMember(
  { removed, nodes }: Membership,
  uuid: string,
): RemovedMember | undefined {
  if (removed === undefined || nodes.get(uuid)?.isDescribed) return undefined;
  return removed.find((member) => member.uuid === uuid);
}

/** Whether to note a message in `sentAt`. Those within a second of the last count as one with it. */
export function isNewSignOfLife({ sentAt }: RemovedMember, at: Instant): boolean {
  return sentAt === undefined || at - sentAt >= LATE_REPORT_MS;
}

/** Whether this event of a removed member is more than a straggler. */
export function keepsSending(
  member: RemovedMember,
  { details }: EventMessage,
  at: Instant,
): boolean {
  // It may depose the leader with its first request, so a candidate is drawn at once.
  if ((electionKindOf(details) ?? preVoteKindOf(details)) === "request") return true;
  return isNewSignOfLife(member, at) && !isSilent(member, at);
}

/** The removed members that are drawn, but have stopped sending. */
export function fallenSilent(
  { removed, nodes, counts }: Membership,
  at: Instant,
): readonly RemovedMember[] {
  if (removed === undefined || counts.ghosts === 0) return NOBODY;
  return removed.filter((member) => {
    const node = nodes.get(member.uuid);
    return node !== undefined && !isMember(node) && isSilent(member, at);
  });
}

function isSilent({ sentAt }: RemovedMember, at: Instant): boolean {
  return sentAt === undefined || at - sentAt >= SILENT_MS;
}

/** Whether the message only says that a deleted member has stopped, which makes it no member again. */
export function isDeletedMemberDown(
  cluster: Membership,
  { action, node }: NodeChangeMessage,
): boolean {
  if (action !== "update" || !removedMember(cluster, node.uuid)?.isDeleted) return false;
  return parseNodeState(node.state ?? "").isInactive;
}
