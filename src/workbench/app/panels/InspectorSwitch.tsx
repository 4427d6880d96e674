/** The button that switches between the node table and the inspector of the selected node. */
import type { ReactNode } from "react";
import { nameOf } from "#viewer/core/cluster/index.ts";
import { Button, Icon } from "../ui/controls/index.ts";
import { pageText } from "../ui/page.text.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import "./inspector-switch.css";

const text = pageText.panels;

export function InspectorSwitch({ isOpen }: { isOpen: boolean }): ReactNode {
  const actions = useActions();
  const name = useAppStore(({ selected, cluster }) => {
    const node = selected === undefined ? undefined : cluster.nodes.get(selected);
    return node && nameOf(node);
  });
  if (!isOpen && name === undefined) return null;

  return (
    // The same element switches both ways, so that it keeps the focus.
    <Button
      className={`inspector-switch line${isOpen ? " back" : ""}`}
      onClick={() => actions.setTab(isOpen ? "nodes" : "inspector")}
    >
      <Icon name="down" />
      <span className="ellipsis">
        {isOpen ? text.allNodes : text.detailsOf} <bdi>{isOpen ? "" : name}</bdi>
      </span>
    </Button>
  );
}
