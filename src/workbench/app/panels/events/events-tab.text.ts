/** Texts of the panel of messages: its state and its filters. */
import { formatCount, formatNumber } from "../../store/format.text.ts";

export const eventsTabText = {
  pause: "Pause the list",
  resume: "Resume",
  paused: (newMessages: number) => `Paused · ${formatCount(newMessages, "new message")}`,
  listed: (listed: number, stored: number) =>
    listed === stored
      ? formatCount(listed, "row")
      : `${formatNumber(listed)} of ${formatCount(stored, "row")}`,
  showAll: "Show all",
  timeRange: (from: string, to: string) => `Messages from ${from} to ${to}`,
  noSelection: "No node is selected: messages of all nodes are listed.",
  historyLimit: (capacity: number) =>
    `Only the last ${formatNumber(capacity)} messages are stored.`,
  skipped: (before: string) =>
    `Not all messages before ${before} are listed, because the run was opened later. ` +
    "To see them, drag the time back to 0 and play.",
  filters: {
    kind: "Kind",
    allKinds: "All kinds",
    changesOnly: "Changes only",
    node: "Node",
    allNodes: "All nodes",
    selectedNode: "Selected node only",
  },
};
