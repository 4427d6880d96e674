/** Starts a node: for the first time, or again from its disk after a crash. */
import { applyCommitted } from "./apply.ts";
import { closeNodeDraft, openNodeDraft } from "./draft.ts";
import type { StepOutput } from "./inputs.ts";
import type { Disk } from "./log/disk.ts";
import { type Log, lastIndex } from "./log/log.ts";
import { NOBODY } from "./log/types.ts";
import { adoptLatestMembership } from "./membership-in-log.ts";
import type { RaftNode } from "./node.ts";
import type { RaftOptions } from "./options.ts";
import { restartElectionTimer } from "./roles.ts";

/**
 * Starts a node from its disk. The state machine must be restored from the snapshot; committed
 * entries after it are applied again.
 */
export function restartNode(options: RaftOptions, disk: Disk): StepOutput {
  const { snapshot, term, vote, commitIndex } = disk;
  const isForgetful = options.broken.includes("forgets-tail");
  const entries = isForgetful ? disk.entries.slice(0, -1) : disk.entries;
  const log: Log = { snapshot, entries };
  const last = lastIndex(log);

  const before: RaftNode = {
    id: options.id,
    options,
    role: "follower",
    term,
    vote,
    leader: NOBODY,
    log,
    // Only etcd stores the commit index. Cap it, since a switched-off rule may have lost entries.
    commitIndex: Math.max(snapshot.index, Math.min(commitIndex, last)),
    applied: snapshot.index,
    membership: snapshot.membership,
    appliedMembership: snapshot.membership,
    progress: [],
    votes: [],
    transferee: NOBODY,
    pendingChangeIndex: 0,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    electionTimeout: options.electionTicks,
    random: options.seed,
    earlyReads: [],
    pendingReads: [],
    writtenTo: last,
  };

  const draft = openNodeDraft(before);
  restartElectionTimer(draft);
  adoptLatestMembership(draft);
  if (snapshot.index > 0) draft.restore = snapshot;
  applyCommitted(draft);

  return closeNodeDraft(draft, before);
}
