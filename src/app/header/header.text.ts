/** Texts of the page's header. */
const themes = { system: "as the system", light: "light", dark: "dark" };

export const headerText = {
  learn: "Learn Raft",
  share: "Share…",
  showPanels: "Show panels",
  changeTheme: (theme: keyof typeof themes, next: keyof typeof themes) =>
    `Theme: ${themes[theme]}. Change to ${themes[next]}`,
  health: {
    name: "Cluster health",
    now: "Now: ",
    at: (time: string) => `At ${time}: `,
    since: (time: string) => `since ${time}`,
    /** For a state that no message confirms any more. */
    lastKnown: (state: string) => `Last known: ${state}`,
    asOf: (age: string) => `as of ${age} ago`,
    lastKnownAgo: (age: string, state: string) => `Last known, ${age} ago: ${state}`,
    asSeenBy: (node: string) => `as ${node} sees it`,
    quiet: "Longer than usual. An election may be under way.",
    /** Too little has come to know what is usual. */
    quietSince: "Nothing since. An election may be under way.",
    mayElect: "An election may be under way.",
    notConnected: "Not connected",
    notConnectedThen: "There was no connection at this moment.",
    observed: "Inferred by Raftglass from what the exporter reports.",
  },
  pill: {
    live: "Live",
    connecting: "Connecting",
    waiting: "Waiting",
    noData: "No data",
    quiet: (age: string) => `Quiet ${age}`,
    notConnected: "Offline",
    blocked: "Blocked",
    ended: "Ended",
    ago: (age: string) => (age === "" ? "Paused" : `${age} ago`),
    recording: "Recording",
    simulation: "Simulation",
  },
  /** The cluster's other exporters, when the watched one is gone. */
  exporters: {
    offer: (host: string, member?: string) => `Try ${member ? `${member} at ` : ""}${host}`,
    connecting: (host: string) => `Waiting for ${host}.`,
    unreachable: (host: string) => `${host} doesn’t answer either.`,
    "other-cluster": (host: string) => `${host} lists no member of this cluster.`,
  },
  source: {
    name: "Source",
    menu: (title: string) => `Source: ${title}`,
    hosts: "Hosts",
    example: "host:port, host:port",
    hint: "Enter connects. Separate several hosts with commas.",
    recent: "Recent",
    change: "Change source…",
    disconnect: "Disconnect",
    recording: "recording",
    /** Below the address of a server. */
    replayed: "plays a recording",
    recordingState: (state: string) => `recording ${state}`,
  },
  more: {
    name: "More",
    theme: "Theme",
    themes: { system: "As the system", light: "Light", dark: "Dark" },
    stageOnly: "Hide everything else",
    panel: "Side panel",
    alarms: "Alarm settings…",
    help: "Help",
  },
};
