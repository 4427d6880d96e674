/** The SVG layer of the ring: wires, network cuts and the shapes of the servers. */
import { type ReactNode, useContext } from "react";
import { networkCut } from "#viewer/core/picture/scene/index.ts";
import { type SimulationState, reaches } from "../simulation-view.ts";
import { ServerShape } from "#workbench/app/ui/log-grid/index.ts";
import { RestingLinks, arrowBetween, pathOf } from "./Lines.tsx";
import { RingedServer } from "./RingedServer.tsx";
import { pictureText } from "./picture.text.ts";
import { type Segment, type RingLayout, clearOfTopLabel, em } from "./ring-layout.ts";
import {
  type DrawnCluster,
  type DrawnServer,
  groupsOf,
  serverSummary,
  statusOfServer,
} from "./server-status.ts";
import { ShownVotes } from "./use-ring-votes.ts";

/**
 * The largest cluster in which all pairs of servers get a wire. Beyond it, only leaders have wires.
 */
export const MOST_WIRED = 7;

export interface RingProps<State = SimulationState> {
  readonly state: State;
  readonly layout: RingLayout;
}

export interface RingDrawingProps<Server = DrawnServer> extends RingProps<DrawnCluster<Server>> {
  /** While there are leaders, draws only their wires. */
  readonly isPlain?: boolean;
  /** Draws each wire of a leader as an arrow, so that a heartbeat needs no arrow of its own. */
  readonly hasHeartbeats?: boolean;
  /** Only a winner's ring has the notch at the majority. */
  readonly hidesMajority?: boolean | undefined;
  /** SVG elements to draw over the wires and servers, such as the arrows of messages. */
  readonly arrows: ReactNode;
}

export function RingDrawing(props: RingDrawingProps) {
  const { state, layout, isPlain = false } = props;
  const hasAll = state.nodes.length <= MOST_WIRED && !(isPlain && state.nodes.some(leads));
  const cut = cutOf(state, layout).map((line) => clearOfTopLabel(line, layout));
  const shownVotes = useContext(ShownVotes);
  const votesOf = (node: DrawnServer) => shownVotes.find(({ id }) => id === node.id);

  const summaryOf = (node: DrawnServer): string => {
    const votes = votesOf(node);
    const summary = serverSummary(node, ":");
    return votes === undefined || votes.hasWon
      ? summary
      : `${summary}, ${pictureText.votes(votes)}`;
  };

  return (
    <svg
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      // Sized in em. At 100%, the drawing would follow a resize one frame before the labels and
      // timers.
      style={{ position: "absolute", width: em(layout.width), height: em(layout.height) }}
      role="img"
      aria-label={state.nodes.map(summaryOf).join(". ")}
    >
      <RestingLinks lines={wiresOf(props, hasAll)} />
      {props.hasHeartbeats === true && <path fill="var(--heartbeat)" d={heartbeatArrows(props)} />}
      <path className="network-cut" d={pathOf(cut)} />
      {state.nodes.map((node, index) => {
        const { x, y } = layout.servers[index] ?? layout.center;
        const shape = { x, y, status: statusOfServer(node), radius: layout.radius };
        const votes = votesOf(node);
        const hidesMajority = props.hidesMajority === true && votes?.hasWon !== true;

        return (
          <g key={node.id}>
            <circle cx={x} cy={y} r={layout.timerRadius + 5} fill="var(--background)" />
            {votes ? (
              <RingedServer {...shape} votes={{ ...votes, hidesMajority }} />
            ) : (
              <ServerShape {...shape} />
            )}
          </g>
        );
      })}
      {props.arrows}
    </svg>
  );
}

const leads = (node: DrawnServer): boolean => statusOfServer(node) === "leader";

function heartbeatArrows(props: RingProps<DrawnCluster>): string {
  return wiresOf(props, false)
    .map((wire) => arrowBetween(wire, props.layout))
    .join("");
}

/**
 * The wires between running servers that reach each other. Unless `hasAll` is set, only leaders get
 * wires. A leader's wire starts at the leader.
 */
function wiresOf({ state, layout }: RingProps<DrawnCluster>, hasAll: boolean): readonly Segment[] {
  const { nodes } = state;
  return nodes.flatMap((node, from) =>
    nodes.flatMap((other, to): Segment[] => {
      const start = layout.servers[from];
      const end = layout.servers[to];
      if (to <= from || !start || !end || !(hasAll || leads(node) || leads(other))) return [];
      const isUp = node.status === "running" && other.status === "running";
      if (!isUp || !reaches(state, node, other) || !reaches(state, other, node)) return [];
      return [leads(other) ? [end, start] : [start, end]];
    }),
  );
}

export function cutOf(state: DrawnCluster, layout: RingLayout): readonly Segment[] {
  const linesOf = (groups: readonly number[]): readonly Segment[] | undefined => {
    const servers = layout.servers.map((at, index) => ({ ...at, group: groups[index] ?? 0 }));
    return networkCut(servers, layout.timerRadius * 1.5)?.lines;
  };

  const groups = groupsOf(state);
  // If the groups can't all be separated at once, draw a line for each group that can be separated
  // from the rest.
  return (
    linesOf(groups) ??
    [...new Set(groups)].flatMap((one) => linesOf(groups.map((g) => Number(g === one))) ?? [])
  );
}
