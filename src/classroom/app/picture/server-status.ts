/** A server's status in the pictures of a lesson. */
import type { NodeStatus } from "../../../core/stream/cluster/index.ts";
import type { NetworkState, SimulatedNode, SimulationState } from "../simulation-view.ts";
import { pictureText } from "./picture.text.ts";

/** What ring and logs need of a server, simulated or recorded. */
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
}

export function statusOfServer({ status, role }: DrawnServer): NodeStatus {
  return status === "running" ? role : "inactive";
}

export function serverRoleText(node: DrawnServer): string {
  if (node.status === "paused") return pictureText.frozen;
  const role = node.status === "running" && node.isLearner ? "learner" : statusOfServer(node);
  return pictureText.roles[role] ?? role;
}

/** "S1: leader, term 2". */
export function serverSummary(node: DrawnServer, separator: string): string {
  const term = node.term === undefined ? "" : `, ${pictureText.term(node.term)}`;
  return `${node.name}${separator} ${serverRoleText(node)}${term}`;
}

/** A new server's log is still empty, so the leader's configuration says that it is a learner. */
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

/** The voters that this server knows. Undefined in a joint change: each list has its own count. */
export function voterCount({ members }: DrawnServer): number | undefined {
  return members?.outgoing.length === 0 ? members.voters.length : undefined;
}

/** Servers with the same number can reach each other. */
export function groupsOf({ nodes, groups, isolated }: DrawnCluster): readonly number[] {
  return nodes.map(({ id }) => {
    if (isolated.includes(id)) return -id;
    const group = groups.findIndex((members) => members.includes(id));
    return group === -1 ? groups.length : group;
  });
}

/** Without the servers that were removed. */
export function shownState(state: SimulationState): SimulationState {
  const { nodes } = withNewLearners(state);
  return { ...state, nodes: nodes.filter(({ status }) => status !== "removed") };
}
