/** Computes the rows of the node table: each node's name, status and message counts. */
import { type Instant, compareNames, instant } from "#viewer/core/base/index.ts";
import { fullName, shortNamesOf } from "#viewer/core/picture/scene/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type NodeStatus,
  type Obstacle,
  nameOf,
  obstacleOf,
  statusOf,
} from "#viewer/core/cluster/index.ts";
import { RECORD, type EventLog } from "#viewer/core/event-log/index.ts";

export interface NodeRow {
  readonly node: ClusterNode;
  /** The name without the part that all names share. It is safe to display. */
  readonly name: string;
  readonly fullName: string;
  readonly status: NodeStatus;
  readonly obstacle: Obstacle | undefined;
  /** The node's messages: the totals, and then the rates per second. */
  readonly received: number;
  readonly sent: number;
  readonly receivedRate: number;
  readonly sentRate: number;
  readonly changedAt: Instant | undefined;
}

/**
 * Sorts the nodes by name, with node-2 before node-10. It is separate from `nodeRows` so that the
 * nodes aren't sorted again whenever a count changes.
 */
export function nodesByName(cluster: Cluster): readonly ClusterNode[] {
  return [...cluster.nodes.values()]
    .map((node) => ({ node, name: nameOf(node) }))
    .toSorted((a, b) => compareNames(a.name, b.name) || a.node.order - b.node.order)
    .map(({ node }) => node);
}

export function nodeRows(
  cluster: Cluster,
  nodes: readonly ClusterNode[],
  eventLog: EventLog | undefined,
  rates?: NodeRates,
): readonly NodeRow[] {
  const { names } = shortNamesOf(cluster);
  const figureOf = (figures: ArrayLike<number> | undefined, number: number | undefined): number =>
    (number === undefined ? 0 : figures?.[number]) ?? 0;

  return nodes.map((node) => {
    const number = eventLog?.uuids.find(node.uuid);
    return {
      node,
      name: names.get(node.uuid) ?? nameOf(node),
      fullName: fullName(node),
      status: statusOf(node),
      obstacle: obstacleOf(node, cluster),
      received: figureOf(eventLog?.traffic.received, number),
      sent: figureOf(eventLog?.traffic.sent, number),
      receivedRate: Math.round(figureOf(rates?.received, number)),
      sentRate: Math.round(figureOf(rates?.sent, number)),
      changedAt: node.changedAt,
    };
  });
}

/** The rows whose name, address or uuid contains the text. */
export function rowsMatching(rows: readonly NodeRow[], text: string): readonly NodeRow[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === "") return rows;
  return rows.filter(({ node, fullName: name }) =>
    [name, node.addr.slice(0, 200), node.uuid].some((value) =>
      value.toLowerCase().includes(wanted),
    ),
  );
}

interface NodeRates {
  /** Messages per second, indexed by the number that the event log gives each node. */
  readonly received: Float64Array;
  readonly sent: Float64Array;
}

const SPAN_MS = 5_000;
/** The most records read for the rates. A flood of messages is thus measured over less time. */
const RECORDS_READ = 50_000;
const SHORTEST_MS = 1_000;

/** How many messages each node received and sent per second, over the last seconds. */
export function nodeRates(eventLog: EventLog, now: Instant): NodeRates {
  const { columns, uuids } = eventLog;
  const received = new Float64Array(uuids.size);
  const sent = new Float64Array(uuids.size);
  const end = eventLog.seqAt(instant(now + 0.001));
  const since = eventLog.seqAt(instant(now - SPAN_MS));
  const begin = Math.max(since, end - RECORDS_READ, eventLog.first);
  const first = begin === since ? now - SPAN_MS : (columns.at[eventLog.indexOf(begin)] ?? 0);
  const perSecond = 1_000 / Math.max(SHORTEST_MS, now - Math.max(0, first));
  for (let seq = begin; seq < end; seq++) {
    const index = eventLog.indexOf(seq);
    if (columns.record[index] !== RECORD.event) continue;
    const source = columns.source[index] ?? 0;
    const target = columns.target[index] ?? 0;
    if (source < sent.length) sent[source] = (sent[source] ?? 0) + perSecond;
    if (target < received.length) received[target] = (received[target] ?? 0) + perSecond;
  }

  return { received, sent };
}
