/** Texts of alarms, and of a broken connection. */
export const alarmsText = {
  /** Put before an alarm's title while no messages arrive to confirm it. */
  lastKnown: "Last known: ",
  announcement: (text: string) => `Alarm. ${text}`,
  healthy: "No problems.",
  handsOver: (from: string, to: string) => `${from} is handing the lead to ${to}.`,
  now: {
    chip: (trouble: string) => `Now: ${trouble}`,
    states: { split: "two leaders", "no-writes": "writes fail" },
    hint: "Shows what happens now",
  },
  connection: {
    name: "Connection",
    isRetrying: "Trying again…",
    countdown: (seconds: number) => `Next try in ${seconds} s`,
  },
  notification: (title: string) => `Raftglass: ${title}`,
};

/** Texts about the cluster's other exporters, shown when the watched one is gone. */
export const otherExportersText = {
  offer: (host: string, member?: string) => `Try ${member ? `${member} at ` : ""}${host}`,
  add: (host: string) => `Also watch ${host}`,
  connecting: (host: string) => `Waiting for ${host}.`,
  unreachable: (host: string) => `${host} doesn’t answer either.`,
  "other-cluster": (host: string) => `${host} lists no member of this cluster.`,
};
