/** Texts of the page's overall layout, and of components that all features share. */

const missingBecause = (cause: string): string =>
  `This part is missing: ${cause}. Reload the page.`;

export const pageText = {
  name: "Raftglass",
  replicatedLog: "Replicated log",
  log: "Log",
  skipToPicture: "Skip to the picture",
  dismiss: "Dismiss",
  more: "More",
  errorMessage: "What went wrong",
  close: "Close",
  help: "Help",
  announcements: "What happens in the cluster",
  missingBecause,
  otherCluster: "This is another cluster.",
  openEarlier: "Open earlier session",
  tookOver: (host: string) => `Don’t reload: open ${host}, which took over.`,
  failure: {
    title: "The page can't be shown",
    retry: "Try again",
    reload: "Reload the page",
    advice: "Trying again keeps what the page has seen so far. Reloading starts anew.",
  },
  partMissing: missingBecause("the page's server gives no answer"),
  panels: {
    name: "Panels",
    hide: "Fold the panel",
    /** Followed by the name of the selected node. */
    detailsOf: "Details of",
    allNodes: "All nodes",
    titles: {
      incidents: "Incidents",
      nodes: "Nodes",
      events: "Messages",
      protocol: "Protocol",
      logs: "Log lines",
    },
  },
  observed: "observed",
  observedHint: "Inferred by Raftglass from the messages it received",
  showLogLine: "Show the log line",
  copied: "Copied",
  copyRefused: "The browser refused to copy",
  /** Shown in place of a node's name if its uuid is empty. */
  noNode: "nobody",
  /** Shown in place of a message's kind if that is empty. */
  noKind: "no word",
};
