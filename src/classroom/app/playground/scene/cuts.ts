/** The geometry of cuts in the ring: what a drawn line separates, and where messages are lost. */
import { type Point, distance } from "#viewer/core/base/index.ts";
import {
  type RingLayout,
  type Segment,
  cutOf,
  firstCrossing,
  pointBetween,
  sideOf,
  wayToCrashed,
} from "../../picture/index.ts";
import { type SimulatedNode, type SimulationState, reaches } from "../../simulation-view.ts";
import { splitGroups } from "../split-groups.ts";
import { isRunningLeader } from "../targets.ts";
import { areApart } from "./links.ts";

/**
 * The groups after adding a cut along `line`, extended both ways. Undefined if all servers are on
 * one side of it.
 */
export function groupsAfter(
  state: SimulationState,
  { servers, center }: RingLayout,
  line: Segment,
) {
  const left = state.nodes.filter((_, index) => sideOf(line, servers[index] ?? center) < 0);
  if (left.length === 0 || left.length === state.nodes.length) return undefined;
  return splitGroups(
    state,
    left.map(({ id }) => id),
  );
}

/** A leader sends to its followers, and a candidate to its voters. */
function sendsTo(node: SimulatedNode, other: SimulatedNode): boolean {
  if (isRunningLeader(node)) return node.followers.some(({ uuid }) => uuid === other.uuid);
  const { voters = [], outgoing = [] } = node.members ?? {};
  return node.status === "running" && [...voters, ...outgoing].includes(other.id);
}

/**
 * The lines for messages from leaders and candidates that can't arrive. Each line ends at a cut, or
 * in front of a crashed server.
 */
export function lostMessages(
  state: SimulationState,
  layout: RingLayout,
): readonly { readonly key: string; readonly line: Segment }[] {
  const cut = cutOf(state, layout);
  const wayToCut = ([start, end]: Segment): Segment => {
    const length = distance(start, end);
    // If the route crosses none of the drawn cuts, end it a little past its middle.
    const share = firstCrossing([start, end], cut) ?? 0.6;
    const edge = layout.timerRadius + 6;
    const at = (far: number): Point => pointBetween(start, end, far / length);
    return [at(edge), at(Math.max(edge + 6, share * length - 14))];
  };

  return state.nodes.flatMap((node, from) => {
    if (!isRunningLeader(node) && node.ballot === undefined) return [];
    return state.nodes.flatMap((other, to) => {
      const start = layout.servers[from];
      const end = layout.servers[to];
      if (from === to || !start || !end) return [];
      const key = `${node.id} ${other.id}`;
      if (areApart(state, node, other)) return [{ key, line: wayToCut([start, end]) }];
      // Skip links that are cut, because `CutLink` already draws a cross on them.
      const isInVain =
        other.status === "stopped" && sendsTo(node, other) && reaches(state, node, other);
      return isInVain ? [{ key, line: wayToCrashed([start, end], layout) }] : [];
    });
  });
}
