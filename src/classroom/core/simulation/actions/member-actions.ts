/** Actions that change the cluster's members. */
import type { MembershipChange, NodeChange } from "../../raft/index.ts";
import { MAX_NODES, type ActionRefusal } from "../inputs/action.ts";
import { deliverInput } from "../process/process.ts";
import { newHost } from "../world/create.ts";
import { type WorldDraft, emitFact, editableHost } from "../world/draft.ts";
import { hostOf, leaderOf, nameOfHost } from "../world/world.ts";

export function addNode(draft: WorldDraft, { type }: Pick<NodeChange, "type">): ActionRefusal {
  return changeSimply(draft, { type, node: Math.max(...draft.hosts.map(({ id }) => id)) + 1 });
}

export function changeSimply(draft: WorldDraft, change: NodeChange): ActionRefusal {
  return changeMembers(draft, { transition: "auto", changes: [change] });
}

/** Proposes the change to the leader. Hosts of new members are started first. */
export function changeMembers(draft: WorldDraft, change: MembershipChange): ActionRefusal {
  const leader = leaderOf(draft);
  if (leader === undefined) return "There is no leader to ask for it.";

  const nodes = change.changes.filter(({ type }) => type !== "remove").map(({ node }) => node);
  const gone = nodes.find((node) => hostOf(draft, node)?.status === "removed");
  if (gone !== undefined) return `${nameOfHost(draft, gone)} was removed for good; add a new node.`;

  const unknown = [...new Set(nodes)].filter((node) => hostOf(draft, node) === undefined);
  if (draft.hosts.length + unknown.length > MAX_NODES) {
    return `A world has at most ${MAX_NODES} nodes.`;
  }

  for (const node of unknown) {
    draft.hosts.push(newHost(draft.setup, node, draft.now));
    draft.hosts.sort((a, b) => a.id - b.id);
    emitFact(draft, { type: "status", host: node, status: "running", cause: "join" });
  }

  deliverInput(draft, editableHost(draft, leader.id), { type: "change-members", change });
  return undefined;
}
