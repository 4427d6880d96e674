/** Reads what `rabbitmq-queues quorum_status` prints as JSON. */

/** What each member says of its Raft state when it is asked at its own node. */
export interface QueueMemberStatus extends Readonly<
  Record<"term" | "lastLogIndex" | "commitIndex", number>
> {
  readonly node: string;
  readonly role: string;
}

export function readQueueStatus(json: string): readonly QueueMemberStatus[] {
  const rows = JSON.parse(json) as readonly Readonly<Record<string, unknown>>[];
  return rows.map((row) => ({
    node: String(row["Node Name"]),
    role: String(row["Raft State"]),
    term: Number(row["Term"]),
    // Its name from 4.0 on, and the one before.
    lastLogIndex: Number(row["Last Log Index"] ?? row["Log Index"]),
    commitIndex: Number(row["Commit Index"]),
  }));
}
