/** The lease that lets a leader answer reads without asking a quorum (dissertation, 6.4.1). */
import { type NodeDraft, isBroken } from "./draft.ts";
import type { HeartbeatReply } from "./messages.ts";
import { progressOf } from "./progress.ts";
import { isQuorum } from "./quorum.ts";

/** Records the sending time of the heartbeat that a member has just answered. */
export function extendLease({ node }: NodeDraft, { from, sentAt }: HeartbeatReply): void {
  const { lease } = node;
  if (lease === undefined || sentAt === undefined) return;
  const latest = Math.max(sentAt, lease.answered[from] ?? 0);
  node.lease = { ...lease, answered: { ...lease.answered, [from]: latest } };
}

export function holdsLease(draft: NodeDraft): boolean {
  const { id, lease, options, progress } = draft.node;
  // etcd doesn't time its lease, which lasts until CheckQuorum deposes the leader.
  if (lease === undefined) return options.readOnly === "lease";
  if (isBroken(draft, "lease-never-ends")) return true;

  return isQuorum(draft, (voter) => {
    // A voter that has acknowledged entries has heard from this leader at time 0 or later.
    const hasEntries = (progressOf(progress, voter)?.matchIndex ?? 0) > 0;
    const sentAt = lease.answered[voter] ?? (hasEntries ? 0 : -Infinity);
    // Subtract a tick, because the voter's clock may have ticked right after the heartbeat came.
    return voter === id || lease.now < sentAt + options.electionTicks - 1;
  });
}
