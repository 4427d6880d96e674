/** The filters of the events panel. */
import { compareNames } from "../../../core/base/index.ts";
import { useMemo } from "react";
import { nameOf } from "../../../core/stream/cluster/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { eventsText } from "./events.text.ts";
import { useView } from "../../parts/page/index.ts";
import { kindLabel } from "../../parts/kinds/KindName.tsx";
import { Select, nodeLabel } from "../../parts/controls/index.ts";
import {
  type FeedChoice,
  SELECTED_NODE,
  nodeFromOption,
  nodeToOption,
  showFromOption,
  showToOption,
} from "./feed-choice.ts";

const { filters } = eventsText;
/** Nobody finds anything in a longer select; one can select the node in the picture. */
const OPTIONS_LIMIT = 200;

type Option = readonly [value: string, text: string];

export function FeedFilters(props: {
  timeline: Timeline;
  choice: FeedChoice;
  onChoice: (choice: FeedChoice) => void;
}) {
  const { timeline, choice, onChoice } = props;
  const nodes = useNodeOptions(choice.node);
  return (
    <div className="feed-filters">
      <Select
        aria-label={filters.kind}
        value={showToOption(choice.show)}
        onChoice={(value) => onChoice({ ...choice, show: showFromOption(value) })}
        options={[["a", filters.allKinds], ["n", filters.changesOnly], ...kindOptions(timeline)]}
      />
      <Select
        aria-label={filters.node}
        value={nodeToOption(choice.node)}
        onChoice={(value) => onChoice({ ...choice, node: nodeFromOption(value) })}
        options={[
          ["a", filters.allNodes],
          [nodeToOption(SELECTED_NODE), filters.selectedNode],
          ...nodes,
        ]}
      />
    </div>
  );
}

function kindOptions({ kinds }: Timeline): readonly Option[] {
  return Array.from({ length: Math.min(kinds.size, OPTIONS_LIMIT) }, (_, number) => {
    const kind = kinds.textOf(number);
    return [showToOption({ kind }), kindLabel(kind)];
  });
}

function useNodeOptions(chosen: FeedChoice["node"]): readonly Option[] {
  const cluster = useView((view) => view.cluster);
  const options = useMemo(
    () =>
      [...cluster.nodes.values()]
        .slice(0, OPTIONS_LIMIT)
        .map((node): Option => [nodeToOption(node.uuid), nameOf(node)])
        .toSorted(([, a], [, b]) => compareNames(a, b)),
    [cluster],
  );
  // A node that left the cluster stays chosen: its messages are still listed.
  const isGone =
    typeof chosen === "string" && !options.some(([value]) => value === nodeToOption(chosen));
  return isGone ? [[nodeToOption(chosen), nodeLabel(cluster, chosen)], ...options] : options;
}
