/** The rows of the node table, by name. */
import { type Instant, compareNames } from "../../../core/base/index.ts";
import { fullName, shortNamesOf } from "../../../core/picture/scene/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type NodeStatus,
  type Obstacle,
  nameOf,
  obstacleOf,
  statusOf,
} from "../../../core/stream/cluster/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import type { NodeRates } from "./node-rates.ts";

export interface NodeRow {
  readonly node: ClusterNode;
  /** Without the part that all names share. Safe to display. */
  readonly name: string;
  readonly fullName: string;
  readonly status: NodeStatus;
  readonly obstacle: Obstacle | undefined;
  /** Messages in all, and per second. */
  readonly received: number;
  readonly sent: number;
  readonly receivedRate: number;
  readonly sentRate: number;
  readonly changedAt: Instant | undefined;
}

/** With node-2 before node-10. Apart from the figures, which change far more often. */
export function nodesByName(cluster: Cluster): readonly ClusterNode[] {
  return [...cluster.nodes.values()]
    .map((node) => ({ node, name: nameOf(node) }))
    .toSorted((a, b) => compareNames(a.name, b.name) || a.node.order - b.node.order)
    .map(({ node }) => node);
}

export function nodeRows(
  cluster: Cluster,
  nodes: readonly ClusterNode[],
  timeline: Timeline | undefined,
  rates?: NodeRates,
): readonly NodeRow[] {
  const { names } = shortNamesOf(cluster);
  const figureOf = (figures: ArrayLike<number> | undefined, number: number | undefined): number =>
    (number === undefined ? 0 : figures?.[number]) ?? 0;
  return nodes.map((node) => {
    const number = timeline?.uuids.find(node.uuid);
    return {
      node,
      name: names.get(node.uuid) ?? nameOf(node),
      fullName: fullName(node),
      status: statusOf(node),
      obstacle: obstacleOf(node, cluster),
      received: figureOf(timeline?.traffic.received, number),
      sent: figureOf(timeline?.traffic.sent, number),
      receivedRate: Math.round(figureOf(rates?.received, number)),
      sentRate: Math.round(figureOf(rates?.sent, number)),
      changedAt: node.changedAt,
    };
  });
}

/** The rows whose name, address or uuid contains the text. */
export function foundRows(rows: readonly NodeRow[], text: string): readonly NodeRow[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === "") return rows;
  return rows.filter(({ node, fullName: name }) =>
    [name, node.addr.slice(0, 200), node.uuid].some((value) =>
      value.toLowerCase().includes(wanted),
    ),
  );
}
