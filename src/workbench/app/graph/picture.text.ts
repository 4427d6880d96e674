/** Texts of the graph, its legend and its notes. */
import { formatNumber } from "../store/format.text.ts";

const nodesAppear = "Nodes appear here when the exporter reports them.";

export const pictureText = {
  name: "Cluster graph",
  /** The hint about keys. What stands between backticks is shown as a key. */
  keys: "`arrows` select a node `P` pins `+` `−` zoom `0` shows all",
  selection: "Selection",
  selected: (node: string, status: string) => `${node} selected, ${status}`,
  noNodes: { title: "The cluster has no nodes", text: nodesAppear },
  notDescribed: { title: "No node has been reported yet", text: nodesAppear },
  resetLayout: "Reset layout",
  zoom: {
    in: "Zoom in",
    out: "Zoom out",
    all: "Fit",
    allHint: "Show the whole cluster",
  },
  packetsPerSymbol: (count: number) => `1 of ${count} messages shown`,
  packetsHint: "Too many messages to follow. The width of a line shows how many there are.",
  legend: {
    name: "Legend",
    open: "Full legend",
    close: "Close the legend",
    reply: "reply",
    link: "same cluster",
    traffic: "more traffic",
    unused: "no longer used",
    lost: "lost",
    votes: "votes; notch: majority",
    liveVotes: "votes",
    copies: "have the entry; notch: majority",
    timer: "election timer",
    timerRange: "election timer: it runs out at random where it is dashed",
    empty: "empty: no entry applied yet",
    failing: "connection fails",
    hindered: "cut off, or no majority",
    innerRing: "inner ring: voters",
    outerRing: "outer ring: learners",
    /**
     * Says which prefix and suffix were cut from all names in the graph; undefined if nothing was.
     */
    names(prefix: string, suffix: string): string | undefined {
      if (prefix === "" && suffix === "") return undefined;
      if (suffix === "") return `All names begin with ${prefix}`;
      if (prefix === "") return `All names end with ${suffix}`;
      return `All names: ${prefix}…${suffix}`;
    },
    noMessage: "No message seen yet",
    kinds: "Kinds of message",
    moreKinds: (count: number) => `and ${formatNumber(count)} more`,
    show: (kind: string) => `Show ${kind}`,
    hide: (kind: string) => `Hide ${kind}`,
    only: "only",
    onlyThis: (kind: string) => `Only ${kind}`,
    onlyHint: (kind: string) => `Only ${kind}; again for all`,
    statuses: "Roles of nodes",
    exporter: "current: reports what you see",
  },
};
