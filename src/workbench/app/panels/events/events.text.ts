/** Texts of the lists of messages, and of a message's dialog. */
import { formatNumber } from "../../store/format.text.ts";

export const eventsText = {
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
