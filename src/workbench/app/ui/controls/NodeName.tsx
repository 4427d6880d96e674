/** Shows a node's sanitised name, or its shortened uuid if the node is not in the cluster. */
import { displayText } from "#viewer/core/base/index.ts";
import { type Cluster, nameOf } from "#viewer/core/cluster/index.ts";
import { pageText } from "../page.text.ts";

const UUID_LENGTH = 8;

export function nodeLabel(cluster: Cluster, uuid: string): string {
  const node = cluster.nodes.get(uuid) ?? cluster.removed?.find((each) => each.uuid === uuid);
  if (node !== undefined) return nameOf(node);
  return uuid === "" ? pageText.noNode : displayText(uuid, UUID_LENGTH);
}

export function NodeName({ cluster, uuid }: { cluster: Cluster; uuid: string }) {
  return (
    <bdi translate="no" className="name">
      {nodeLabel(cluster, uuid)}
    </bdi>
  );
}
