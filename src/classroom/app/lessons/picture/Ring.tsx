/** What stands still in a ring: wires, cuts, and the servers with their labels. */
import { type ReactNode, type RefObject, useLayoutEffect, useState } from "react";
import type { Size } from "../../../../core/base/index.ts";
import { networkCut } from "../../../../core/picture/scene/index.ts";
import { lessonText } from "../lessons.text.ts";
import { type SimulationState, reaches } from "../../simulation-view.ts";
import { ServerShape } from "../../../../app/ui/log-grid/index.ts";
import { termClass } from "../../../../app/ui/term-class.ts";
import { RestingLinks, arrowBetween, pathOf } from "./Lines.tsx";
import { StoredValue } from "./StoredValue.tsx";
import { type CutLine, type RingLayout, clearOfTopLabel, em } from "./ring-layout.ts";
import {
  type DrawnCluster,
  type DrawnServer,
  groupsOf,
  serverRoleText,
  serverSummary,
  statusOfServer,
  voterCount,
} from "./server-status.ts";

/** With more servers, only those that lead have wires. */
export const MOST_WIRED = 7;

export interface RingProps<State = SimulationState> {
  readonly state: State;
  readonly layout: RingLayout;
}

/**
 * `isPlain`: only the wires of leaders, if there are any. `hasHeartbeats`: those are arrows that
 * stand still, so that a heartbeat needs no arrow of its own.
 */
export function RingDrawing(
  props: RingProps<DrawnCluster> & {
    isPlain?: boolean;
    hasHeartbeats?: boolean;
    children: ReactNode;
  },
) {
  const { state, layout, isPlain = false } = props;
  const hasAll = state.nodes.length <= MOST_WIRED && !(isPlain && state.nodes.some(leads));
  const cut = cutOf(state, layout).map((line) => clearOfTopLabel(line, layout));
  return (
    <svg
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      // Not 100%: after a resize it would scale one frame before its labels and timers move.
      style={{ position: "absolute", width: em(layout.width), height: em(layout.height) }}
      role="img"
      aria-label={state.nodes.map((node) => serverSummary(node, ":")).join(". ")}
    >
      <RestingLinks lines={wiresOf(props, hasAll)} />
      {props.hasHeartbeats === true && <path fill="var(--heartbeat)" d={heartbeatArrows(props)} />}
      <path className="network-cut" d={pathOf(cut)} />
      {state.nodes.map((node, index) => {
        const { x, y } = layout.servers[index] ?? layout.center;
        return (
          <g key={node.id}>
            <circle cx={x} cy={y} r={layout.timerRadius + 5} fill="var(--background)" />
            <ServerShape x={x} y={y} status={statusOfServer(node)} radius={layout.radius} />
          </g>
        );
      })}
      {props.children}
    </svg>
  );
}

/** The value or the votes on a server's shape, and its name, role and term beside it. */
export function ServerLabel(props: {
  layout: RingLayout;
  node: DrawnServer;
  index: number;
  className?: string;
  value?: string | undefined;
  /** Lies on the shape. */
  cover?: ReactNode;
  /** Follows the role. */
  note?: ReactNode;
  children?: ReactNode;
}) {
  const { node, index, value, className = "" } = props;
  const { center, radius, timerRadius, servers, sides } = props.layout;
  const { x, y } = servers[index] ?? center;
  const angle = `${Math.atan2(y - center.y, x - center.x)}rad`;
  const left = em(x - timerRadius);
  const top = em(y - timerRadius);
  const style = { left, top, width: em(2 * timerRadius), "--angle": angle };
  const votes = node.ballot?.granted.length;
  return (
    <div className={`ring-server ${sides[index] ?? ""} ${className}`} style={style}>
      {props.cover}
      {votes !== undefined && (
        <b className="votes">{lessonText.votesShort(votes, voterCount(node))}</b>
      )}
      {votes === undefined && value !== undefined && (
        <StoredValue value={value} radius={radius} isLeader={leads(node)} />
      )}
      <div className="ring-label">
        {props.children}
        <bdi translate="no" className="server-name">
          {node.name}
        </bdi>
        <span className={`role role-${node.isLearner ? "learner" : statusOfServer(node)}`}>
          {serverRoleText(node)}
          {props.note}
        </span>
        {node.term !== undefined && (
          <span className={`term ${termClass(node.term)}`}>{lessonText.term(node.term)}</span>
        )}
      </div>
    </div>
  );
}

const leads = (node: DrawnServer): boolean => statusOfServer(node) === "leader";

function heartbeatArrows(props: RingProps<DrawnCluster>): string {
  return wiresOf(props, false)
    .map((wire) => arrowBetween(wire, props.layout))
    .join("");
}

/** Between running servers that reach each other: all, or those of leaders, which begin there. */
function wiresOf({ state, layout }: RingProps<DrawnCluster>, hasAll: boolean): readonly CutLine[] {
  const { nodes } = state;
  return nodes.flatMap((node, from) =>
    nodes.flatMap((other, to): CutLine[] => {
      const start = layout.servers[from];
      const end = layout.servers[to];
      if (to <= from || !start || !end || !(hasAll || leads(node) || leads(other))) return [];
      const isUp = node.status === "running" && other.status === "running";
      if (!isUp || !reaches(state, node, other) || !reaches(state, other, node)) return [];
      return [leads(other) ? [end, start] : [start, end]];
    }),
  );
}

export function cutOf(state: DrawnCluster, layout: RingLayout): readonly CutLine[] {
  const linesOf = (groups: readonly number[]): readonly CutLine[] | undefined => {
    const servers = layout.servers.map((at, index) => ({ ...at, group: groups[index] ?? 0 }));
    return networkCut(servers, layout.timerRadius * 1.5)?.lines;
  };
  const groups = groupsOf(state);
  // Where groups are interleaved, each one that sits together gets a line of its own.
  return (
    linesOf(groups) ??
    [...new Set(groups)].flatMap((one) => linesOf(groups.map((g) => Number(g === one))) ?? [])
  );
}

/** The size of an element, in sixteenths of its font size. */
export function useSize(element: RefObject<Element | null>): Size {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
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
