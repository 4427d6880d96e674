/** Short names of nodes, without the part that all names share. The table has the full ones. */
import { shortNamesOf } from "../../../core/picture/scene/index.ts";
import {
  type Cluster,
  type ClusterNode,
  nameOf,
  shortNodeNames,
} from "../../../core/stream/cluster/index.ts";
import { memoizeWeak } from "../../../core/base/index.ts";
import { nodeLabel } from "./NodeName.tsx";

export function shortLabel(cluster: Cluster, uuid: string): string {
  return shortNamesOf(cluster).names.get(uuid) ?? nodeLabel(cluster, uuid);
}

/** The header has room for two of these, also on a phone. */
const LONGEST_IN_HEADER = 12;

const shortenNames = memoizeWeak((nodes: Cluster["nodes"]): Cluster["nodes"] => {
  const { names } = shortNodeNames(nodes.values(), LONGEST_IN_HEADER);
  const rename = (node: ClusterNode): ClusterNode => ({
    ...node,
    commonName: names.get(node.uuid) ?? node.commonName,
  });
  return new Map([...nodes].map(([uuid, node]) => [uuid, rename(node)]));
});

/** The same cluster, for the header's sentences about its nodes. */
export function withShortNames(cluster: Cluster): Cluster {
  return { ...cluster, nodes: shortenNames(cluster.nodes) };
}

let lastNames: ReadonlySet<string> = new Set();

const collectNames = memoizeWeak((nodes: Cluster["nodes"], cluster: Cluster) => {
  const all = [...nodes.values(), ...shortenNames(nodes).values()].map(nameOf);
  const names = new Set([...all, ...shortNamesOf(cluster).names.values()]);
  // Nodes change far more often than their names, and a new set would render every sentence again.
  if (names.size !== lastNames.size || [...names].some((name) => !lastNames.has(name)))
    lastNames = names;
  return lastNames;
});

/** Every way in which a sentence may write a node's name. */
export function writtenNames(cluster: Cluster): ReadonlySet<string> {
  return collectNames(cluster.nodes, cluster);
}
