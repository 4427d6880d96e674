/** The actions for one node, for its buttons and its menu. */
import { actionsText, nodeActionText } from "../../simulation.text.ts";
import type { Action } from "../../../../core/teach/simulation/index.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";

export interface NodeActionItem {
  readonly id: string;
  readonly label: string;
  readonly hint: string;
  readonly action: Action;
}

const TRUE_SPEED = 1_000;

const item = (id: keyof typeof nodeActionText, action: Action): NodeActionItem => ({
  id,
  ...nodeActionText[id],
  action,
});

/** The actions that make sense in the node's state. */
export function nodeActions(
  node: SimulatedNode,
  state: SimulationState,
): readonly NodeActionItem[] {
  if (node.status === "removed") return [];
  return [...processActions(node), ...raftActions(node), ...networkActions(node, state)];
}

function processActions({ id: node, status }: SimulatedNode): readonly NodeActionItem[] {
  const stop = item("stop", { type: "crash", node });
  if (status === "stopped") return [item("restart", { type: "restart", node })];
  if (status === "paused") return [item("resume", { type: "resume", node }), stop];
  return [stop, item("pause", { type: "pause", node })];
}

function raftActions({ id: node }: SimulatedNode): readonly NodeActionItem[] {
  return [
    item("time-out", { type: "time-out-now", node }),
    item("transfer", { type: "transfer-leadership", node }),
    item("compact", { type: "compact", node }),
  ];
}

function networkActions(
  { id: node }: SimulatedNode,
  { isolated }: SimulationState,
): readonly NodeActionItem[] {
  return [
    isolated.includes(node)
      ? item("reconnect", { type: "reconnect", node })
      : item("isolate", { type: "isolate", node }),
    item("wipe", { type: "wipe-disk", node }),
    item("remove", { type: "remove-node", node }),
  ];
}

/** For the menu, which has no form: a write, a read, another clock speed. */
export function quickActions(node: SimulatedNode): readonly NodeActionItem[] {
  if (node.status === "removed") return [];
  const { id, clockSpeed } = node;
  const value = String(nextValue(node));
  const speed = clockSpeed === TRUE_SPEED ? 2_000 : TRUE_SPEED;
  return [
    {
      id: "write",
      ...actionsText.write(value),
      action: { type: "write", node: id, key: "x", value },
    },
    item("read", { type: "read", node: id, key: "x" }),
    {
      id: "clock",
      label: speed === TRUE_SPEED ? actionsText.trueClock : actionsText.fastClock,
      hint: actionsText.clockHint,
      action: { type: "clock-speed", node: id, speed },
    },
  ];
}

/** A value that this node's log does not have yet. */
export function nextValue({ snapshotIndex, log }: SimulatedNode): number {
  return (log.at(-1)?.index ?? snapshotIndex) + 1;
}
