/** How a leader handles writes (paper, 5.3) and membership changes (dissertation, chapter 4). */
import { type NodeDraft, isBroken, isEtcd } from "./draft.ts";
import { lastIndex } from "./log/log.ts";
import { changeMembers, isJoint } from "./membership.ts";
import { progressOf } from "./progress.ts";
import { appendOwn, broadcastAppend } from "./replication.ts";
import { type EntryData, type MembershipChange, NOBODY } from "./log/types.ts";

export function handleWrite(draft: NodeDraft, data: EntryData): void {
  const { node } = draft;
  if (isEtcd(draft) && progressOf(node.progress, node.id) === undefined) {
    draft.refusal = "The leader is not a member any more and takes no writes.";
    return;
  }

  if (node.transferee !== NOBODY) {
    draft.refusal = `The leadership is going to node ${node.transferee}; try again there.`;
    return;
  }

  if (data.type === "change-members") {
    writeChange(draft, data.change);
  } else {
    appendOwn(draft, data);
  }

  broadcastAppend(draft);
}

function writeChange(draft: NodeDraft, change: MembershipChange): void {
  const { node } = draft;
  draft.refusal = reasonToRefuse(draft, change);
  if (draft.refusal !== undefined) {
    // As in etcd, a rejected change leaves an entry without effect.
    appendOwn(draft, { type: "no-op" });
    return;
  }
  node.pendingChangeIndex = lastIndex(node.log) + 1;
  appendOwn(draft, { type: "change-members", change });
}

/** Why the change must be rejected; undefined when it is allowed and no other is pending. */
function reasonToRefuse(draft: NodeDraft, change: MembershipChange): string | undefined {
  const { pendingChangeIndex, applied, membership } = draft.node;
  if (pendingChangeIndex > applied && !isBroken(draft, "two-changes-at-once")) {
    return `A change may be pending until entry ${pendingChangeIndex} is applied.`;
  }

  const leaves = change.changes.length === 0;
  if (isJoint(membership) && !leaves) {
    return "The membership is joint: it must be left before the next change.";
  }

  const result = changeMembers(membership, change);
  return result.ok ? undefined : result.error;
}
