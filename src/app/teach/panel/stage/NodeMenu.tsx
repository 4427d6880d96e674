/** A node's menu on the stage: what can be done to it. */
import { actionsText } from "../../simulation.text.ts";
import { useState } from "react";
import type { Point } from "../../../../core/base/index.ts";
import type { Action } from "../../../../core/teach/simulation/index.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { MenuList } from "../../../parts/menu/MenuList.tsx";
import { nodeActions, quickActions } from "../actions/node-actions.ts";

export function NodeMenu(props: {
  node: SimulatedNode;
  state: SimulationState;
  at: Point;
  onAction: (action: Action) => void;
  onClose: () => void;
}) {
  const { node, state, at, onAction, onClose } = props;
  // The items must not change under the pointer when the node's state does.
  const [actions] = useState(() => [...nodeActions(node, state), ...quickActions(node)]);
  const items = actions.map(({ action, ...item }) => ({
    ...item,
    onChoose: () => onAction(action),
  }));
  return (
    <MenuList
      name={actionsText.nodeActions(node.name)}
      groups={[{ title: node.name, items }]}
      at={at}
      onClose={onClose}
      returnFocus={() => document.getElementById("graph")?.focus()}
    />
  );
}
