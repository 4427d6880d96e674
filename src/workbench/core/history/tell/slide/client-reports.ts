/** A member's value and its clients' requests, as far as the drawn logs bear them out. */
import type { ClusterNode, SeenRequest } from "#viewer/core/cluster/index.ts";
import type { ClientRequest, RaftFacts } from "#viewer/core/protocol/index.ts";
import { type ReplicatedLogs, termInRuns } from "../../../stream/replicated-log/index.ts";
import type { DrawnMember } from "./drawn-member.ts";
import type { SlideSource } from "./slide-source.ts";

export function withClientReports(
  member: DrawnMember,
  logs: ReplicatedLogs,
  source: SlideSource,
): ClusterNode {
  const { node, log, soon } = member;
  if (!(node.raft?.stored ?? node.requests ?? soon?.raft?.stored ?? soon?.requests)) return node;

  const { stored: _stored, lastApplied: _lastApplied, ...raft } = node.raft ?? {};
  const { stored, lastApplied } = findApplied(member, source) ?? {};
  const applied = { ...(stored && { stored }), ...(lastApplied !== undefined && { lastApplied }) };

  // A member that has restarted has forgotten commits of which it once told its clients.
  const mark = log?.commitIndex ?? Infinity;
  const told = (node.raft?.lastApplied ?? 0) > mark ? mark : Infinity;
  const requests = findRequests(member, logs).map((seen) => ({
    ...seen,
    request: asDrawn(seen.request, logs, told, node.raft?.term),
  }));

  return { ...node, raft: { ...raft, ...applied }, requests };
}

/**
 * The member's newest report that has applied nothing beyond its drawn commit index. What it had
 * applied before a restart may be gone.
 */
function findApplied(
  { node: { uuid, isInactive }, log, soon, position }: DrawnMember,
  { clusters }: SlideSource,
): RaftFacts | undefined {
  const fits = (node: ClusterNode | undefined): boolean =>
    node?.isInactive === true || (node?.raft?.lastApplied ?? 0) <= (log?.commitIndex ?? Infinity);
  const found = clusters
    .findLast(position.at, ({ nodes }) => fits(nodes.get(uuid)))
    ?.nodes.get(uuid);
  const raft = found?.isInactive === isInactive ? found.raft : undefined;

  // A source may have to ask for the value, which then follows its index by a moment.
  const applied = raft?.lastApplied;
  return applied !== undefined && soon?.raft?.lastApplied === applied ? soon.raft : raft;
}

/** A request may be reported a moment after its entry. */
function findRequests({ node, soon }: DrawnMember, logs: ReplicatedLogs): readonly SeenRequest[] {
  const reported = node.requests ?? [];
  const late = soon?.requests?.filter(
    ({ request }) =>
      isHeld(request, logs) && !reported.some((each) => each.request.id === request.id),
  );
  return [...reported, ...(late ?? [])];
}

function isHeld({ index = 0, term = 0 }: ClientRequest, { members }: ReplicatedLogs): boolean {
  return [...members.values()].some(({ runs }) => termInRuns(runs, index) === term);
}

/**
 * The request with the fate that these logs show. No client is told "saved" beyond `mark`. The member
 * that was asked is drawn in `ownTerm`.
 */
function asDrawn(
  request: ClientRequest,
  logs: ReplicatedLogs,
  mark: number,
  ownTerm = Infinity,
): ClientRequest {
  const { answer, outcome, ...asked } = request;
  const { kind, index, term } = asked;
  if (kind !== "write" || index === undefined || term === undefined || logs.members.size === 0) {
    return request;
  }

  const winner = termInRuns(logs.committed, index);
  const isEarly = answer === "ok" && (winner !== term || mark < index);
  const told = answer === undefined || isEarly ? {} : { answer };
  const isOpen = outcome === undefined || outcome === "uncommitted";

  if (winner === term) return { ...asked, ...told, outcome: isOpen ? "committed" : outcome };
  const end = logs.committed.at(-1);
  const isUndecided = end !== undefined && end.last < index && end.term <= term;
  // Only a later term can take an entry away. Until then, one that no log has is yet to be drawn.
  if (ownTerm <= term || isHeld(request, logs) || (isUndecided && outcome === "lost")) {
    return { ...asked, ...told, outcome: "uncommitted" };
  }
  return winner !== undefined && isOpen ? { ...request, outcome: "lost" } : request;
}
