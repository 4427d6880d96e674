/** The data that survives a crash, and how writes change it. */

import {
  type LogEntry,
  type LogIndex,
  type Membership,
  NOBODY,
  type NodeId,
  type Snapshot,
  type Term,
} from "./types.ts";

/** The persistent state of the paper's Figure 2. The entries follow the snapshot without a gap. */
export interface Disk {
  readonly term: Term;
  readonly vote: NodeId;
  /** Always 0 by the paper's rules; etcd stores it. */
  readonly commitIndex: LogIndex;
  /** The newest snapshot. At index 0 it holds an empty state machine and the first membership. */
  readonly snapshot: Snapshot;
  readonly entries: readonly LogEntry[];
}

/** A change of the disk, to be completed before the messages of the same step are sent. */
export interface DiskWrite extends Omit<Disk, "snapshot"> {
  /** Replaces the old snapshot and all entries up to its index. */
  readonly snapshot?: Snapshot;
  /** The stored entries after this index are deleted. */
  readonly keepTo: LogIndex;
  /** Appended after the entries that remain. */
  readonly entries: readonly LogEntry[];
}

/** The disk of a new node in a cluster with this membership. */
export function emptyDisk(membership: Membership): Disk {
  return {
    term: 0,
    vote: NOBODY,
    commitIndex: 0,
    snapshot: { index: 0, term: 0, membership, data: "" },
    entries: [],
  };
}

/** The disk after the write; the same disk when there is nothing to write. */
export function applyWrite(disk: Disk, write: DiskWrite | undefined): Disk {
  if (write === undefined) return disk;
  const { term, vote, commitIndex, keepTo } = write;
  const snapshot = write.snapshot ?? disk.snapshot;
  const last = disk.snapshot.index + disk.entries.length;
  const untouched = write.snapshot === undefined && keepTo >= last && write.entries.length === 0;

  const entries = untouched
    ? disk.entries
    : [
        ...disk.entries.filter(({ index }) => index > snapshot.index && index <= keepTo),
        ...write.entries,
      ];

  return { term, vote, commitIndex, snapshot, entries };
}
