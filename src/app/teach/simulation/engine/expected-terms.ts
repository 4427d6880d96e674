/** Which term an entry should have: that of the committed entry, or else of the leader's. */
import { type Log, termAt } from "../../../../core/teach/raft/index.ts";
import type { Host } from "../../../../core/teach/simulation/index.ts";

/** The expected term at an index; undefined when nothing is decided. */
export type ExpectedTerm = (index: number) => number | undefined;

export function expectedTerms(hosts: readonly Host[]): ExpectedTerm {
  const running = hosts.filter(({ status }) => status === "running");
  let committed: Host | undefined;
  let leader: Host | undefined;
  for (const host of running) {
    const { raft } = host;
    if (raft.commitIndex > (committed?.raft.commitIndex ?? 0)) committed = host;
    if (raft.role === "leader" && raft.term > (leader?.raft.term ?? 0)) leader = host;
  }
  const termIn = (log: Log | undefined, index: number): number | undefined =>
    log === undefined || index < log.snapshot.index ? undefined : termAt(log, index);
  return (index) =>
    committed !== undefined && index <= committed.raft.commitIndex
      ? termIn(committed.raft.log, index)
      : termIn(leader?.raft.log, index);
}
