/** The servers of a lesson in a ring, with their messages, clients, and cuts in the network. */
import { type RefObject, useLayoutEffect, useRef, useState } from "react";
import type { Instant, Size } from "../../../../core/base/index.ts";
import { networkCut } from "../../../../core/picture/scene/index.ts";
import type { ClientRequest } from "../../../../core/teach/lessons/index.ts";
import { lessonText } from "../../lessons.text.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { ClientBox } from "./Clients.tsx";
import { ElectionTimers, Messages } from "./MovingParts.tsx";
import { ServerLabel } from "./ServerLabel.tsx";
import { ServerShape } from "./ServerShape.tsx";
import { type RingLayout, ringLayout } from "./ring-layout.ts";
import { groupsOf, roleText, statusOfServer, withNewLearners } from "./server-status.ts";

/** How far a cut reaches out of the ring. */
const BEYOND_RING = 16;
/** Compact servers have their name below them: cuts pass between that and the next server. */
const BELOW_COMPACT = 12;

export function RingPicture(props: {
  state: SimulationState;
  requests: readonly ClientRequest[];
  hasTimers: boolean;
  /** On paper: the instant of the picture. */
  at?: Instant;
}) {
  const host = useRef<HTMLDivElement>(null);
  const size = useSize(host);
  const state = withoutRemoved(withNewLearners(props.state));
  const { hasTimers } = props;
  const layout = ringLayout(state.nodes.length, size?.width ?? 0, size?.height ?? 0);
  const hasTopClient = props.requests.some(({ node }) => node === state.nodes[0]?.id);
  return (
    <div ref={host} className="ring-picture">
      {size !== undefined && size.width > 0 && (
        <svg
          viewBox={`0 0 ${size.width} ${size.height}`}
          role="img"
          aria-label={state.nodes
            .map((node) => `${node.name}: ${roleText(node)}, ${lessonText.term(node.term)}`)
            .join(". ")}
        >
          <Wires state={state} layout={layout} />
          <Messages state={state} layout={layout} fixedAt={props.at} />
          <Cuts state={state} layout={layout} />
          {state.nodes.map((node, index) => {
            const at = layout.servers[index];
            return (
              at !== undefined && (
                <g key={node.id}>
                  <g transform={`translate(${at.x} ${at.y})`}>
                    <circle r={layout.radius * (hasTimers ? 1.6 : 1.3)} fill="var(--background)" />
                    <ServerShape status={statusOfServer(node)} radius={layout.radius} />
                  </g>
                  <ServerLabel
                    node={node}
                    at={at}
                    layout={layout}

                    hasTopClient={hasTopClient}
                  />
                  <ClientBox
                    request={props.requests.findLast((request) => request.node === node.id)}
                    at={at}
                    layout={layout}
                  />
                </g>
              )
            );
          })}
          {hasTimers && <ElectionTimers state={state} layout={layout} />}
        </svg>
      )}
    </div>
  );
}

function withoutRemoved(state: SimulationState): SimulationState {
  return { ...state, nodes: state.nodes.filter(({ status }) => status !== "removed") };
}

/**
 * Thin lines between running servers that can reach each other; in a small picture only those of
 * leaders, if there are any.
 */
function Wires({ state, layout }: { state: SimulationState; layout: RingLayout }) {
  const groups = groupsOf(state);
  const hasLeader = state.nodes.some((node) => statusOfServer(node) === "leader");
  const isDrawn = (...ends: readonly SimulatedNode[]): boolean =>
    !layout.isCompact || !hasLeader || ends.some((node) => statusOfServer(node) === "leader");
  const lines = state.nodes.flatMap((node, from) =>
    state.nodes.slice(from + 1).flatMap((other, offset) => {
      const to = from + 1 + offset;
      const [start, end] = [layout.servers[from], layout.servers[to]];
      const isUp = node.status === "running" && other.status === "running";
      if (!isUp || !isDrawn(node, other) || groups[from] !== groups[to] || !start || !end)
        return [];
      return [`M${start.x} ${start.y}L${end.x} ${end.y}`];
    }),
  );
  return <path className="wires" d={lines.join("")} />;
}

function Cuts({ state, layout }: { state: SimulationState; layout: RingLayout }) {
  const groups = groupsOf(state);
  const below = layout.isCompact ? BELOW_COMPACT : 0;
  const servers = layout.servers.map(({ x, y }, index) => {
    return { x, y: y + below, group: groups[index] ?? 0 };
  });
  const cut = networkCut(servers, BEYOND_RING);
  if (cut === undefined) return null;
  return (
    <g className="network-cut">
      {cut.lines.map(([start, end]) => (
        <path key={`${end.x} ${end.y}`} d={`M${start.x} ${start.y}L${end.x} ${end.y}`} />
      ))}
      <text x={cut.text.x} y={cut.text.y + 5} fontSize={layout.textSize} textAnchor="middle">
        {lessonText.networkCut}
      </text>
    </g>
  );
}

/** The size of an element, in sixteenths of its font size. */
function useSize(element: RefObject<Element | null>): Size | undefined {
  const [size, setSize] = useState<Size | undefined>(undefined);
  useLayoutEffect(() => {
    const host = element.current;
    if (host === null) return undefined;
    const measure = (): void => {
      const unit = Number.parseFloat(getComputedStyle(host).fontSize) / 16;
      const { width, height } = host.getBoundingClientRect();
      setSize({ width: width / unit, height: height / unit });
    };
    const observer = new ResizeObserver(measure);
    observer.observe(host);
    measure();
    return () => observer.disconnect();
  }, [element]);
  return size;
}
