/** The nodes of a pane and their statuses as a list, for screen readers. */
import { compareNames } from "../../../core/base/index.ts";
import { useMemo } from "react";
import { useStore } from "zustand";
import { type Cluster, nameOf } from "../../../core/stream/cluster/index.ts";
import type { PaneApp, View } from "../../store/index.ts";
import { nodeStatusText } from "../../../core/picture/scene/index.ts";
import { sideBySideText } from "../side-by-side.text.ts";

/** As many nodes as are compared. */
const NODE_LIMIT = 200;

export function PaneNodes({ letter, pane: { view } }: { letter: "A" | "B"; pane: PaneApp }) {
  const cluster = useStore(view, (state) => state.cluster);
  const isLastKnown = useStore(view, (state) => state.isLastKnown);
  const uuid = useStore(view, ({ selected }) => selected);
  // Announced once for each selection: later changes are in the list.
  const selected = useMemo(() => selectionText(view.getState(), uuid), [view, uuid]);
  const nodes = useMemo(() => firstOf(cluster), [cluster]);
  const more = cluster.nodes.size - nodes.length;
  return (
    <div className="hidden">
      <ul aria-label={sideBySideText.nodes(letter)}>
        {nodes.map((node) => (
          <li key={node.uuid}>
            <bdi>{nameOf(node)}</bdi>, {nodeStatusText(node, cluster, isLastKnown)}
          </li>
        ))}
        {more > 0 && <li>{sideBySideText.moreNodes(more)}</li>}
      </ul>
      <p role="status">{selected !== "" && `${letter}: ${selected}`}</p>
    </div>
  );
}

function selectionText({ cluster, isLastKnown }: View, uuid: string | undefined): string {
  const node = uuid === undefined ? undefined : cluster.nodes.get(uuid);
  return node === undefined
    ? ""
    : sideBySideText.selectedNode(nameOf(node), nodeStatusText(node, cluster, isLastKnown));
}

/** The nodes that came first, sorted by name. */
function firstOf({ nodes }: Cluster) {
  return [...nodes.values()]
    .slice(0, NODE_LIMIT)
    .toSorted((a, b) => compareNames(nameOf(a), nameOf(b)) || a.order - b.order);
}
