/** One member at its position: what it had reported by then, and what its messages prove. */
import { instant } from "#viewer/core/base/index.ts";
import { type ClusterNode, isUnreachable, withInferred } from "#viewer/core/cluster/index.ts";
import { type ExporterHabits, LATE_REPORT_MS, habitsOf } from "#viewer/core/protocol/index.ts";
import type { Evidence, MemberLog, Standing } from "../../../stream/replicated-log/index.ts";
import { type Position, justBefore } from "./consistent-cut.ts";
import type { SlideSource } from "./slide-source.ts";

export interface DrawnMember {
  readonly position: Position;
  readonly node: ClusterNode;
  readonly log: MemberLog | undefined;
  /** The member as it is reported a moment later. */
  readonly soon: ClusterNode | undefined;
}

/** `listed` stands in for a member that was not known yet at its position. */
export function drawMember(
  listed: ClusterNode,
  position: Position,
  evidence: readonly Evidence[],
  source: SlideSource,
): DrawnMember {
  const { uuid } = listed;
  const { nodes, origin } = source.clusters.at(position.at);
  const reported = asReportedBy(position, nodes.get(uuid) ?? listed, evidence, source);
  const soon = source.clusters.at(instant(position.at + LATE_REPORT_MS)).nodes.get(uuid);
  const log = withinBounds(source.logsAt(position).members.get(uuid), position);

  const message = evidence.findLast(
    ({ member, order, role }) => member === uuid && order <= position.order && role !== undefined,
  );
  const standing =
    position.standing ??
    provedBy(message, reported, habitsOf(origin)) ??
    provedByLog(log, reported);
  const node = standing ? withStanding(reported, standing, soon) : reported;

  return { position, node, log, soon };
}

/**
 * Messages may share an instant, and the member's first report in it may come after its position.
 * Its clients' requests stay, since the drawn logs decide what is shown of them.
 */
function asReportedBy(
  position: Position,
  node: ClusterNode,
  evidence: readonly Evidence[],
  { clusters }: SlideSource,
): ClusterNode {
  const report = evidence.find(
    ({ member, at, role }) => member === node.uuid && at === position.at && role === undefined,
  );
  if (report === undefined || report.order <= position.order) return node;

  const before = clusters.at(justBefore(position).at).nodes.get(node.uuid) ?? node;
  return { ...before, requests: node.requests };
}

export function isAway(node: ClusterNode): boolean {
  return node.isInactive || isUnreachable(node);
}

function withinBounds(
  log: MemberLog | undefined,
  { leastCommitted, mostCommitted = Infinity }: Position,
): MemberLog | undefined {
  const known = log?.commitIndex ?? leastCommitted;
  if (log === undefined || known === undefined) return log;
  return { ...log, commitIndex: Math.min(Math.max(known, leastCommitted ?? 0), mostCommitted) };
}

/** What a call or an accepted call says of its member, if the member's report lags behind it. */
function provedBy(
  message: Evidence | undefined,
  node: ClusterNode,
  habits: ExporterHabits,
): Standing | undefined {
  const reportedTerm = node.raft?.term;
  if (message?.role === undefined || reportedTerm === undefined) return undefined;
  const { role, term, at } = message;
  if (role === "leader" && node.role === "leader" && habits.sendsInSuccessorsTerm) return undefined;
  if (term !== reportedTerm) return term > reportedTerm ? { role, term } : undefined;

  // What was sent just before a crash may be reported after it.
  if (isAway(node)) {
    return at > (node.changedAt ?? at) + LATE_REPORT_MS ? { role, term } : undefined;
  }
  const hasLost = role === "follower" && !habits.staysCandidate;
  return node.role === "candidate" && (hasLost || role === "leader") ? { role, term } : undefined;
}

/** A member that has an entry of a later term has followed that term's leader. */
function provedByLog(log: MemberLog | undefined, { raft }: ClusterNode): Standing | undefined {
  const term = (log?.labels ?? log?.runs)?.at(-1)?.term ?? 0;
  return term > (raft?.term ?? Infinity) ? { role: "follower", term } : undefined;
}

/** A member that is away comes back early only if its report follows soon. */
function withStanding(
  node: ClusterNode,
  { role, term }: Standing,
  soon: ClusterNode | undefined,
): ClusterNode {
  const shown = isAway(node) && soon && !isAway(soon) ? { ...soon, requests: node.requests } : node;
  const { votedFor, ...raft } = node.raft ?? {};
  const vote = raft.term === term && votedFor !== undefined && { votedFor };
  const moved = { ...shown, role, raft: { ...raft, ...vote, term } };
  return withInferred(moved, { deposedBy: undefined });
}
