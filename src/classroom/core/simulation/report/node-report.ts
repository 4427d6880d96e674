/** Describes a host in the way an exporter would. */
import {
  ENTRIES_LIMIT,
  type NodeReport,
  type RaftFacts,
  roleText,
} from "#viewer/core/protocol/index.ts";
import {
  type Membership,
  type NodeId,
  type RaftNode,
  isMember,
  isVoter,
  lastIndex,
  lastTerm,
  termAt,
} from "../../raft/index.ts";
import { inMilliseconds } from "../inputs/time.ts";
import { type Host, heldLog, isAlive } from "../world/host.ts";
import type { World } from "../world/world.ts";
import { isCutOff } from "./cut-off.ts";
import { nameOfEntry } from "./payload.ts";

/** The uuid and address of a host in the Export API. */
export type IdentifyHost = (host: Host) => { readonly uuid: string; readonly addr: string };

/** Addresses from the range reserved for documentation, RFC 5737. */
export const defaultIdentity: IdentifyHost = ({ id }) => ({
  uuid: `node-${id}`,
  addr: `192.0.2.${id}:9000`,
});

/**
 * The role and its flags. The exporting node is "current" while it runs.
 * When it is down the stream still continues, because the exporter is not part of the simulated
 * world.
 */
export function stateText(host: Host, world: World, isExporter: boolean): string {
  const { raft, status, id } = host;
  const current = isExporter && status === "running" ? ["current"] : [];
  const membership = newestMembership(world) ?? raft.membership;
  const vote = voteWords(membership, id);
  if (!isAlive(host)) return ["inactive", ...vote].join("|");

  return [
    ...current,
    roleText(raft.role),
    ...vote,
    ...(isCutOff(host, membership, world) ? ["isolated"] : []),
    ...(status === "paused" ? ["inactive", "paused"] : []),
  ].join("|");
}

/** A node without a vote is called a learner, also before it joins and after it was removed. */
function voteWords(membership: Membership, id: NodeId): readonly string[] {
  if (isVoter(membership, id)) return [];
  return isMember(membership, id) ? ["learner"] : ["learner", "no member"];
}

/**
 * The members according to the most up-to-date log among the hosts that are alive. A crashed host
 * counts if it has committed entries that this log lacks, since a crash undoes no change.
 */
function newestMembership({ hosts }: World): Membership | undefined {
  let newest: RaftNode | undefined;
  for (const { raft } of hosts.filter(isAlive)) {
    if (newest === undefined || compareLogs(raft, newest) > 0) newest = raft;
  }

  for (const { status, disk, raft } of hosts) {
    const index = Math.min(raft.commitIndex, lastIndex(disk));
    if (status !== "stopped" || newest === undefined || index <= newest.commitIndex) continue;
    if (termAt(newest.log, index) !== termAt(disk, index)) newest = raft;
  }

  return newest?.membership;
}

function compareLogs(one: RaftNode, other: RaftNode): number {
  return (
    lastTerm(one.log) - lastTerm(other.log) ||
    lastIndex(one.log) - lastIndex(other.log) ||
    one.applied - other.applied
  );
}

/**
 * Adds the end of the log to a report, for a viewer that missed the messages with those entries.
 */
export function withLog(node: NodeReport, host: Host, hasNames: boolean): NodeReport {
  const entries = heldLog(host).entries.slice(-ENTRIES_LIMIT);
  if (node.raft === undefined || entries.length === 0) return node;

  const logTerms = entries
    .flatMap(({ index, term }, n, all) => (term === all[n - 1]?.term ? [] : `${index}:${term}`))
    .join(" ");
  const raft = { ...node.raft, logTerms };
  if (!hasNames) return { ...node, raft };

  const lastEntries = entries.map(({ index, term, data }) => ({
    index,
    term,
    ...nameOfEntry(data),
  }));

  return { ...node, raft: { ...raft, lastEntries } };
}

/**
 * What a crashed host's disk holds, if its log ends otherwise than it did in memory. A viewer keeps
 * the last report of a crashed node, which this corrects.
 */
export function correctedFacts({ status, disk, raft }: Host): RaftFacts | undefined {
  const isSame = lastIndex(disk) === lastIndex(raft.log) && lastTerm(disk) === lastTerm(raft.log);
  if (status !== "stopped" || isSame) return undefined;
  return {
    term: disk.term,
    commitIndex: disk.commitIndex,
    lastLogIndex: lastIndex(disk),
    lastLogTerm: lastTerm(disk),
    ...(disk.snapshot.index > 0 && { snapshotIndex: disk.snapshot.index }),
  };
}

export function factsOf(
  { raft, tickLength }: Host,
  { hosts }: World,
  identify: IdentifyHost,
): RaftFacts {
  const voted = hosts.find(({ id }) => id === raft.vote);
  return {
    term: raft.term,
    commitIndex: raft.commitIndex,
    lastApplied: raft.applied,
    lastLogIndex: lastIndex(raft.log),
    lastLogTerm: lastTerm(raft.log),
    ...(raft.log.snapshot.index > 0 && { snapshotIndex: raft.log.snapshot.index }),
    electionTimeoutMs: inMilliseconds(raft.electionTimeout * tickLength),
    votedFor: voted === undefined ? "" : identify(voted).uuid,
  };
}
