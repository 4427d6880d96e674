/** Texts of the page's header. */
export const headerText = {
  learn: "Learn Raft",
  share: "Share…",
  liveLink: "Live link…",
  showPanels: "Show panels",
  source: {
    name: "Source",
    menu: (title: string) => `Source: ${title}`,
    hosts: "Hosts",
    example: "host:port, host:port",
    hint: "Enter connects. Separate several hosts with commas.",
    recent: "Recent",
    backToDemo: "Back to the demo",
    change: "Change source…",
    disconnect: "Disconnect",
    recording: "recording",
    /** Shown with the address of a server that replays a recording. */
    replayed: "plays a recording",
    recordingState: (state: string) => `recording ${state}`,
  },
  more: {
    name: "Page menu",
    theme: "Theme",
    themes: { system: "As the system", light: "Light", dark: "Dark" },
    projector: "Projector",
    stageOnly: "Hide everything else",
    panel: "Side panel",
    alarms: "Alarm settings…",
    help: "Help",
  },
};
