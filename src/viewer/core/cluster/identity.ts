/** Tells whether a stream is of the cluster that was watched before a gap. */
import type { Message, NodeReport } from "../protocol/index.ts";
import type { Cluster } from "./cluster.ts";

/**
 * It is the same cluster if it began at the same time, some member is still there, and the terms
 * have not begun anew. Undefined if this message can't tell.
 */
export function isSameCluster(before: Cluster, message: Message): boolean | undefined {
  if (before.nodes.size === 0) return true;
  if (message.type === "event") {
    // Uuids alone say little, so they count only for an exporter that never describes its members.
    if (before.counts.ghosts < before.nodes.size) return undefined;
    return before.nodes.has(message.source) || before.nodes.has(message.target);
  }

  if (message.type === "nodechange") {
    return message.action === "add" && isKnownMember(before, message.node) ? true : undefined;
  }

  const { nodes, origin, partial } = message;
  if (nodes.length === 0) return undefined;

  // A connection that described nobody has left no origin to compare with.
  if (before.isDescribed && before.origin?.startedAt !== origin?.startedAt) return false;
  const known = nodes.filter((node) => isKnownMember(before, node));
  if (known.length === 0) return partial === true ? undefined : false;

  return !haveTermsRestarted(before, known);
}

/** A member keeps its uuid, and its name or address. What either side leaves out is no difference. */
function isKnownMember({ nodes }: Cluster, report: NodeReport): boolean {
  const known = nodes.get(report.uuid);
  if (known === undefined) return false;
  const given = (["commonName", "addr"] as const).filter((key) => report[key] && known[key]);
  return given.length === 0 || given.some((key) => report[key] === known[key]);
}

/** One member's term says nothing of the others: it alone may have lost its disk. */
function haveTermsRestarted({ nodes }: Cluster, reports: readonly NodeReport[]): boolean {
  const rises = reports.flatMap(({ uuid, raft }) => {
    const earlier = nodes.get(uuid)?.raft?.term;
    return raft?.term === undefined || earlier === undefined ? [] : raft.term - earlier;
  });
  return rises.length >= Math.min(2, nodes.size) && rises.every((rise) => rise < 0);
}
