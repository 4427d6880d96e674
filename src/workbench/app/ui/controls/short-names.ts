/** Short names of nodes, without the part that all names share. The table has the full ones. */
import { shortNamesOf } from "#viewer/core/picture/scene/index.ts";
import {
  type Cluster,
  type ClusterNode,
  nameOf,
  shortNodeNames,
} from "#viewer/core/cluster/index.ts";
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { nodeLabel } from "./NodeName.tsx";

export function shortLabel(cluster: Cluster, uuid: string): string {
  return shortNamesOf(cluster).names.get(uuid) ?? nodeLabel(cluster, uuid);
}

/** The longest name in the header, in characters. Two such names fit even on a phone. */
const LONGEST_IN_HEADER = 12;

const shortenNames = memoizeWeak((nodes: Cluster["nodes"]): Cluster["nodes"] => {
  const { names } = shortNodeNames(nodes.values(), LONGEST_IN_HEADER);
  const rename = (node: ClusterNode): ClusterNode => ({
    ...node,
    commonName: names.get(node.uuid) ?? node.commonName,
    distinctName: undefined,
  });
  return new Map([...nodes].map(([uuid, node]) => [uuid, rename(node)]));
});

/** Returns a copy of the cluster whose nodes have names short enough for the header. */
export function withShortNames(cluster: Cluster): Cluster {
  return { ...cluster, nodes: shortenNames(cluster.nodes) };
}

let lastNames: ReadonlySet<string> = new Set();

const collectNames = memoizeWeak((nodes: Cluster["nodes"], cluster: Cluster) => {
  const all = [...nodes.values(), ...shortenNames(nodes).values()].map(nameOf);
  const names = new Set([...all, ...shortNamesOf(cluster).names.values()]);
  // Keep the previous set if the names are the same. Nodes change far more often than their names,
  // and a new set would make React render every sentence again.
  if (names.size !== lastNames.size || [...names].some((name) => !lastNames.has(name))) {
    lastNames = names;
  }
  return lastNames;
});

/** Returns all forms of the nodes' names that a sentence may contain: full and shortened. */
export function writtenNames(cluster: Cluster): ReadonlySet<string> {
  return collectNames(cluster.nodes, cluster);
}
