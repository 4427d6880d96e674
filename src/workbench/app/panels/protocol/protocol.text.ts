/** Texts of the protocol panel. */
import { formatCount, formatNumber } from "../../store/format.text.ts";

export const protocolText = {
  received: "Received",
  copy: "Copy as JSON",
  messageRate: "messages/s",
  frames: "frames",
  bytes: "received",
  connections: "Connections",
  contradictions: "Nodes claiming two roles",
  eventLog: {
    title: "Timeline",
    meter: "Stored messages",
    stored: (count: number, capacity: number) =>
      `${formatNumber(count)} of ${formatNumber(capacity)} messages stored`,
    dropped: (count: number) => `; the ${formatNumber(count)} oldest are gone`,
  },
  refused: {
    title: "Invalid messages",
    none: "None so far.",
    all: (count: number) => `${formatCount(count, "invalid message")}, newest first`,
    newest: (listed: number, all: number) =>
      `The last ${formatNumber(listed)} of ${formatNumber(all)}`,
    empty: "(empty)",
  },
};
