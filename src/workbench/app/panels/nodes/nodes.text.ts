/** Texts of the node table. The titles of its columns are in `node-columns.tsx`. */
import { formatCount, formatNumber } from "../../store/format.text.ts";

export const nodesText = {
  none: "No node is known yet.",
  search: (count: number) => `Find one of ${formatNumber(count)} nodes`,
  notFound: "No node matches.",
  columns: "Columns",
  groups: {
    down: (count: number) => `Inactive (${count})`,
    cutOff: (count: number) => `Cut off (${count})`,
    voters: (count: number) => `Voters (${count})`,
    learners: (count: number) => `Learners (${count})`,
    undescribed: (count: number) => `Not described (${count})`,
  },
  receivedRate: "Messages received per second, as observed",
  sentRate: "Messages sent per second, as observed",
  received: "Messages received, as observed",
  sent: "Messages sent, as observed",
  changed: "How long ago the role changed or the node went down or up, as observed",
  caption: (described: number, others: number) =>
    formatCount(described, "node") +
    (others === 0 ? "" : `, and ${formatNumber(others)} not described`),
  sortBy: (column: string) => `Sort by ${column.toLowerCase()}`,
  isExporter: "current",
  noAddress: "none",
  noChange: "Not since Raftglass started watching",
  changedAt: (time: string) => `At ${time}, observed`,
};
