/** Opens the inspector of the selected node below the table, and goes back to the table. */
import { nameOf } from "../../../core/stream/cluster/index.ts";
import { inspectorText } from "./inspector.text.ts";
import { useActions, useView } from "../../parts/page/index.ts";
import { Button, Icon } from "../../parts/controls/index.ts";

export function InspectorSwitch({ isOpen }: { isOpen: boolean }) {
  const actions = useActions();
  const name = useView(({ selected, cluster }) => {
    const node = selected === undefined ? undefined : cluster.nodes.get(selected);
    return node && nameOf(node);
  });
  if (!isOpen && name === undefined) return null;
  return (
    // One button for both ways: so it keeps the focus.
    <Button
      className={`inspector-switch line${isOpen ? " back" : ""}`}
      onClick={() => actions.setTab(isOpen ? "nodes" : "inspector")}
    >
      <Icon name="down" />
      <span className="ellipsis">
        {isOpen ? inspectorText.allNodes : inspectorText.open} <bdi>{isOpen ? "" : name}</bdi>
      </span>
    </Button>
  );
}
