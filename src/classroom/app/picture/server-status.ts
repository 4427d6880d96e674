/** A server's role and status, as the ring and the logs show them. */
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import type { NetworkState, SimulatedNode, SimulationState } from "../simulation-view.ts";
import { pictureText } from "./picture.text.ts";

/** The fields of a simulated or recorded server that the ring and the logs need. */
export interface DrawnServer extends Pick<
  SimulatedNode,
  "id" | "name" | "status" | "isLearner" | "members"
> {
  readonly role: NodeStatus;
  readonly term: number | undefined;
  readonly ballot?: SimulatedNode["ballot"];
}

export interface DrawnCluster<Server = DrawnServer> extends NetworkState {
  readonly nodes: readonly Server[];
  readonly brokenRules?: SimulationState["brokenRules"];
}

export function statusOfServer({ status, role }: DrawnServer): NodeStatus {
  return status === "running" ? role : "inactive";
}

export function serverRoleText(node: DrawnServer): string {
  if (node.status === "paused") return pictureText.frozen;
  const role = node.status === "running" && node.isLearner ? "learner" : statusOfServer(node);
  return pictureText.roles[role] ?? role;
}

/** Describes a server for screen readers, such as "S1: leader, term 2". */
export function serverSummary(node: DrawnServer, separator: string): string {
  const term = node.term === undefined ? "" : `, ${pictureText.term(node.term)}`;
  return `${node.name}${separator} ${serverRoleText(node)}${term}`;
}

/**
 * Marks servers that have just joined as learners. Their own logs are still empty, so only the
 * leader's configuration says what they are.
 */
export function withNewLearners(state: SimulationState): SimulationState {
  const isNewLearner = ({ id, uuid, log }: SimulatedNode): boolean =>
    log.length === 0 &&
    state.nodes.some(
      ({ followers, members }) =>
        followers.some((follower) => follower.uuid === uuid) &&
        members?.voters.includes(id) === false,
    );

  const nodes = state.nodes.map((node) =>
    isNewLearner(node) ? { ...node, isLearner: true } : node,
  );
  return { ...state, nodes };
}

/**
 * How many voters this server knows of. Undefined in a joint change, which has two sets of voters.
 */
export function voterCount({ members }: DrawnServer): number | undefined {
  return members?.outgoing.length === 0 ? members.voters.length : undefined;
}

/** A group number for each server. Servers on the same side of a partition get the same number. */
export function groupsOf({ nodes, groups, isolated }: DrawnCluster): readonly number[] {
  return nodes.map(({ id }) => {
    if (isolated.includes(id)) return -id;
    const group = groups.findIndex((members) => members.includes(id));
    return group === -1 ? groups.length : group;
  });
}

/** The state to draw: removed servers are left out, and new learners are marked. */
export function shownState(state: SimulationState): SimulationState {
  const { nodes } = withNewLearners(state);
  return { ...state, nodes: nodes.filter(({ status }) => status !== "removed") };
}

/** Whether the running servers are in different terms. Only then do terms get their full colour. */
export function termsDiffer({ nodes }: DrawnCluster): boolean {
  const running = nodes.filter(({ status }) => status === "running");
  return new Set(running.flatMap(({ term }) => term ?? [])).size > 1;
}
