/** Texts of the start page and of the dialog that changes the source. */
const themes = { system: "as the system", light: "light", dark: "dark" };

export const startText = {
  changeTheme: (theme: keyof typeof themes, next: keyof typeof themes) =>
    `Theme: ${themes[theme]}. Change to ${themes[next]}`,
  headline: "See your Raft cluster at work",
  introduction: "Who leads, what the nodes tell each other, and why the leader changed.",
  /** Texts of the example cluster that is drawn on the start page. */
  example: {
    description: "Example: node-4 leads, node-5 is down",
    node: (number: number) => `node-${number}`,
    roles: { leader: "leader", follower: "follower", down: "inactive" },
  },
  connect: {
    label: "Connect to a running cluster",
    example: "host:10100, another-host",
    submit: "Connect",
    recent: "Recent",
    forget: (url: string) => `Forget ${url}`,
  },
  recording: {
    title: "Open log files or a recording",
    text: "Logs of pfsd, etcd, Consul, Nomad, Vault, NATS or RabbitMQ, of one member or all.",
    drop: "Drop files, a folder or an archive",
    paste: "or paste text anywhere on this page",
    choose: "Choose files…",
    input: "Recording",
    stays: "Files stay on this computer. Nothing is uploaded.",
    /** Code is between backticks. */
    terminal: "In a terminal: `raftglass *.log`",
  },
  closedFiles: {
    title: (count: number) => `The reload closed ${count === 1 ? "this file" : "these files"}`,
    more: (count: number) => `and ${count} more`,
    beside: (name: string) =>
      `${name} was the second recording. Open it again with “Compare with another recording…”.`,
    why: "The page keeps no copy of your files. Choose, drop or paste them again to go on.",
  },
  simulation: {
    title: "Playground",
    text: "Five simulated servers to crash, cut off and write to.",
    start: "Open the playground",
  },
  lesson: {
    title: "Learn Raft",
    text: "Eleven short lessons, each on a cluster at work. Nothing to install.",
    start: "Start lesson 1",
  },
  lessons: "Contents",
  /** Texts of the question that is asked before a link opens something from another server. */
  link: {
    dialog: "Another source",
    question: "A link wants to",
    exporter: {
      action: "connect to",
      warning: "Connecting can take the stream away from another viewer.",
      accept: "Connect",
    },
    recording: {
      action: "open the recording at",
      warning: "That server will learn that somebody at your address opens it.",
      accept: "Open",
    },
    decline: "Not now",
  },
  exporter: {
    question: "How do I start an exporter?",
    /** Code is between backticks. */
    steps: [
      "Copy Raftglass’s `dist/exporter/pfsd` into pfsd’s source and build it. Start each daemon " +
        "with `-enable-export`: it listens on port 10100. Then connect to any of their hosts.",
      "Name several hosts, separated by commas, and the page goes on when one of them fails. " +
        "Without a cluster, `raftglass play FILE` is an exporter that plays a recording.",
    ],
  },
  change: {
    title: "Change source",
    compare: {
      title: "Compare with another recording…",
      text: "Side by side with the one that is shown, on one clock",
    },
    playground: "Copy to the playground",
    playgroundHint: "A simulation with these names and this leader; the logs begin empty",
    leave: "Disconnect",
  },
};
