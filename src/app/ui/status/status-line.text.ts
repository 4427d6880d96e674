/** Texts of the status line: the health of the cluster, and the state of the connection. */
export const statusLineText = {
  health: {
    name: "Cluster health",
    now: "Now: ",
    replaying: (time: string) => `Replay at ${time}`,
    since: (time: string) => `since ${time}`,
    /** The headline for a state that no message confirms any more. */
    lastKnown: (state: string) => `Last known: ${state}`,
    asOf: (age: string) => `as of ${age} ago`,
    lastKnownAgo: (age: string, state: string) => `Last known${age && `, ${age} ago`}: ${state}`,
    onlyCommitter: (leader: string) => `only ${leader} can commit`,
    asSeenBy: (node: string) => `as ${node} sees it`,
    quiet: "Longer than usual. An election may be under way.",
    /** Replaces `quiet` when too few messages have come to know the usual pause. */
    quietSince: "Nothing since. An election may be under way.",
    mayElect: "An election may be under way.",
    notConnected: "Not connected",
    restoring: "Restoring the past",
    notConnectedThen: "There was no connection at this moment.",
    observed: "Inferred by Raftglass from what the exporter reports.",
  },
  pill: {
    live: "Live",
    connecting: "Connecting",
    restoring: "Restoring",
    waiting: "Waiting",
    behind: "Behind",
    noData: "No data",
    quiet: (age: string) => `Quiet ${age}`,
    notConnected: "Offline",
    blocked: "Blocked",
    ended: "Ended",
    ago: (age: string) => (age === "" ? "Paused" : `${age} ago`),
    recording: "Recording",
    simulation: "Simulation",
  },
};
