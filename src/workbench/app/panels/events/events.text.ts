/** Texts of the panel of messages: filters and list. */
import { formatCount, formatNumber } from "../../store/format.text.ts";

export const eventsText = {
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
  latest: {
    name: "Latest messages and changes",
    unfold: "Latest",
    fold: "Fold the latest messages",
    events: "Latest message of each kind",
    noEvents: "No messages between nodes yet.",
    changes: "Latest changes",
    count: (count: number) => `×${formatNumber(count)}`,
  },
  json: {
    title: "Message",
    show: "Show JSON",
    copy: "Copy",
    notKept:
      "This message’s JSON is no longer kept. The page keeps only the newest of each kind, " +
      "and no very large ones.",
    inferred:
      "The source did not report this change. Raftglass inferred it when this message arrived.",
    verbatim: "As it arrived from the exporter or relay.",
    from: {
      live:
        "Raftglass may have written or changed this message: it comes from merging several " +
        "exporters, or from an exporter’s past.",
      recording: "As it was recorded.",
      simulation: "Written by the simulation.",
      lines: "Raftglass made this message from a program’s output.",
    },
    inBatch: (count: number) => `It came in a batch of ${formatNumber(count)}.`,
    masked: "Secrets are masked.",
    shortened: "Only its beginning is shown; copy it to read the rest.",
  },
  list: {
    region: "Messages, newest first",
    name: "Messages",
    none: "No messages yet.",
    newest: "Newest",
    to: " to ",
    latency: (ms: number) => `${ms.toFixed(0)} ms`,
  },
};
