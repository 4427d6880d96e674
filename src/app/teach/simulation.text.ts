/** Texts of a simulation's panel and menu: actions, logs, explanations, messages and runs. */
import type { Instant } from "../../core/base/index.ts";
import type { ExplainedKind, PaceName } from "../../core/teach/simulation/index.ts";
import { formatBytes, formatCount, formatInstant, formatNumber } from "../parts/format.text.ts";

export const simulationText = {
  label: "Simulation",
  sections: { act: "Act", logs: "Logs", why: "Why", rules: "Break a rule", run: "Run" },
  starting: "The simulation is starting…",
  past: (at: Instant) =>
    `You see the cluster as it was at ${formatInstant(at)}. An action here starts a new run from ` +
    "this moment; the old run is kept.",
  violation: (sentence: string) => `First to fall: ${sentence}`,
};

/** The label and the hint of each action on a node. */
export const nodeActionText = {
  stop: { label: "Stop", hint: "The process ends at once; what is not on its disk is lost" },
  restart: { label: "Restart", hint: "The process starts and knows what is on its disk" },
  resume: { label: "Resume", hint: "The process goes on, with all that has come in meanwhile" },
  pause: { label: "Pause", hint: "The process stands still and keeps its memory" },
  "time-out": {
    label: "Time out now",
    hint: "Its election timeout runs out: it starts an election",
  },
  transfer: { label: "Make leader", hint: "The leader gives the leadership to it" },
  compact: {
    label: "Compact log",
    hint: "It makes a snapshot of all that it has applied and drops the log up to there",
  },
  reconnect: { label: "Reconnect", hint: "Messages reach it again" },
  isolate: { label: "Isolate", hint: "Nothing reaches it or leaves it" },
  wipe: {
    label: "Wipe disk",
    hint: "It ends, and its disk is empty when it starts again: Raft promises nothing then",
  },
  remove: { label: "Remove", hint: "The leader is asked to take it out of the cluster" },
  read: { label: "Read x here", hint: "A client reads at this node" },
};

export const actionsText = {
  node: "Node",
  noNode: "none selected",
  /** Keys are between backticks. */
  selectNode:
    "Select a node here, in the graph or in the table. A right click, a long press or " +
    "`Shift` `F10` opens the same as a menu.",
  nodeActions: (name: string) => `Actions for ${name}`,
  /** “leader, term 3”, “follower, term 2, learner”. */
  nodeState: (node: { role: string; term: number; isLearner: boolean; wiped: boolean }) =>
    `${node.role}, term ${node.term}${node.isLearner ? ", learner" : ""}${
      node.wiped ? ", lost its disk" : ""
    }`,
  write: (value: string) => ({
    label: `Write x = ${value} here`,
    hint: "A client writes at this node",
  }),
  clock: "Its clock",
  clockHint: "Its clock, by which its timers run",
  trueClock: "Clock at true speed",
  fastClock: "Clock twice as fast",
  clockSpeeds: {
    100: "10 times slower",
    500: "half as fast",
    1_000: "true speed",
    2_000: "twice as fast",
    10_000: "10 times faster",
  },

  key: "Key",
  value: "Value",
  writeHere: "Write here",
  readHere: "Read here",

  partition: "Cut the network",
  partitionHint: "These on one side, the others on the other. Another cut makes three groups.",
  cut: "Cut",
  drawLine: "Draw a line",
  heal: "Heal",
  healHint: "No partition, no isolation and no slow path is left",
  partitioned: (groups: readonly string[]) => `Cut: ${groups.join(" | ")}. `,
  isolated: (nodes: string) => `Isolated: ${nodes}.`,
  drawLineHint:
    "Draw a line through the picture: the nodes on its two sides no longer hear each other.",
  cancel: "Cancel",

  cluster: "Cluster",
  spreadTimers: {
    label: "Randomise timers",
    hint: "The election timers run out one after the other",
  },
  alignTimers: {
    label: "Synchronise timers",
    hint: "All election timers run out at the same moment",
  },
  bigOutage: { label: "Big outage", hint: "A power failure: every process ends" },
  resumeAll: { label: "Resume all", hint: "Everything that is stopped or paused runs again" },
  addVoter: {
    label: "Add voter",
    hint: "A new node starts, and the leader is asked to take it in",
  },
  addLearner: { label: "Add learner", hint: "A new node that gets the log and has no vote" },
  autopilot: { label: "Autopilot", hint: "Makes trouble by itself, and a client writes" },
  preVote: { label: "PreVote", hint: "A node asks whether it could win before it raises its term" },
  checkQuorum: { label: "CheckQuorum", hint: "A leader that hears no majority steps down" },

  network: "Network",
  loss: "Loss",
  lossValue: (permille: number) => `${permille / 10} %`,
  latency: "Latency",
  latencyValue: (least: number, most: number) => `${least} to ${most} ms`,
};

export const messageText = {
  inFlight: (count: number) => `${formatCount(count, "message")} in flight`,
  firstOnly: (count: number) => `The ${count} that arrive first. Pause to read in peace.`,
  label: "Chosen message",
  title: (id: number) => `Message ${id}`,
  close: "Close the message",
  gone: "It is no longer in flight: it has arrived, or was lost.",
  kind: "Kind",
  from: "From",
  to: "To",
  term: "Term",
  sent: "Sent",
  arrives: "Arrives",
  arrival: (at: Instant, left: number) =>
    `${formatInstant(at)}, in ${left < 10 ? left.toFixed(1) : Math.round(left)} ms`,
  drop: "Drop it",
  delay: "Delay it by",
  delayLabel: "Delay",
  milliseconds: (value: number) => `${value} ms`,
};

export const logsText = {
  title: "Logs",
  earlier: "Earlier",
  newest: "Newest",
  caption: (first: number, isEmpty: boolean) =>
    `Each node’s log from index ${first} on. ${isEmpty ? "All logs are empty." : ""}`,
  index: "Index",
  snapshot: (last: number) => `snapshot to ${last}`,
  snapshotHint: (last: number) => `Entries 1 to ${last} are in the snapshot`,
  entry: (index: number, text: string) => `Entry ${index}: ${text}`,
  entryText: (term: number, text: string, isCommitted: boolean, isConflicting: boolean) =>
    `term ${term}, ${text}, ${isCommitted ? "committed" : "not committed"}${
      isConflicting ? ", conflicts with another node’s entry" : ""
    }`,
  match: "match",
  matchHint: "matchIndex: known to agree with the leader",
  next: "next",
  nextHint: "nextIndex: what the leader sends next",
  committed: "committed",
  notCommitted: "not yet",
  conflicting: "conflicts",
  commitIndex: "commit index",
  figureIsTerm: "The figure is the term.",

  votes: "Terms and votes",
  voteColumns: {
    node: "Node",
    state: "State",
    term: "Term",
    votedFor: "Voted for",
    commit: "Commit",
    applied: "Applied",
  },
  learner: (role: string) => `${role}, learner`,
  nobody: "nobody",
  voteCount: (granted: number, needed: number, refused: number) =>
    `has ${granted} of the ${needed} votes that it needs${
      refused > 0 ? `; ${refused} refused` : ""
    }.`,

  stored: "Stored",
  storedAt: "at",
  selectForStored: "Select a node to see its keys and values.",
  nothingStored: "Nothing has been written yet.",
  storedCaption: (node: string) => `Keys and values at ${node}`,
};

export const explanationsText = {
  title: "Why did this happen?",
  kinds: {
    "election-started": "Elections started",
    "election-won": "Elections won",
    "election-lost": "Elections lost",
    "stepped-down": "Step-downs",
    "vote-refused": "Votes refused",
    committed: "Commits",
    "append-refused": "Appends refused",
    "snapshot-sent": "Snapshots sent",
    "snapshot-installed": "Snapshots installed",
    "membership-changed": "Members changed",
  } satisfies Readonly<Record<ExplainedKind, string>>,
  none: "Nothing to explain yet. Elections, votes and commits are explained here.",
  list: "Explanations, newest first",
  selectHint: "Select the node and go to that instant",
  showOlder: "Show older",
  dropped: (kept: number, until: Instant) =>
    `Keeps the last ${formatNumber(kept)} explanations; older ones, up to ` +
    `${formatInstant(until)}, are gone. Go back in time and play to see them again.`,
  incomplete: (from: Instant) =>
    `The run was opened further on: not all before ${formatInstant(from)} is explained.`,
  kind: "Kind",
  allKinds: "All kinds",
  node: "Node",
  allNodes: "All nodes",
};

export const runText = {
  title: "This run",
  tooLong:
    "This run is too long for a link: more was done in it than an address holds. Save it as a " +
    "recording instead, which shows all that happened until now.",
  rules: {
    paper:
      "It follows the Raft paper. In etcd a refused vote restarts the election timer, the commit " +
      "index survives a restart, and new members count only once the change is committed.",
    etcd:
      "It follows etcd 3.4. Unlike in the Raft paper, a refused vote restarts the election " +
      "timer, the commit index survives a restart, and new members count only once the change " +
      "is committed.",
  },
  linkHint:
    "The link holds the seed, the setup and every action: it replays the same run up to this " +
    "moment, anywhere.",
  copyLink: "Copy link",
  playAgain: "Replay from the beginning",

  hashHint:
    "All that has happened, as one number: the same run has the same one in every browser and on " +
    "the command line.",
  computeHash: "Compute the SHA-256",
  stopHash: "Stop computing",
  copyHash: "Copy the SHA-256",
  hashed: (events: number, until: Instant) =>
    `${formatCount(events, "event")}, until ${formatInstant(until)}.`,

  savedRuns: "Earlier runs",
  savedRunsHint:
    "A run opens where you left it, and the one that is open now is kept here. The last ten are " +
    "kept while the page is open.",
  savedRunsList: "Earlier runs, newest first",
  savedRun: (until: Instant, forkedAt: Instant | undefined, actions: number) =>
    `Until ${formatInstant(until)}${
      forkedAt === undefined ? "" : `, forked at ${formatInstant(forkedAt)}`
    }${actions > 0 ? `, ${formatCount(actions, "action")}` : ""}`,
  open: "Open",

  recording: "Recording",
  recordingHint: "A recording holds every message, and plays without simulating Raft again.",
  save: "Save as a recording",
  stopSaving: "Stop saving",
  saving: "Saving the recording… You can go on meanwhile.",
  savingProgress: "Written of the recording",
  saved: (messages: number, bytes: number) =>
    `Saved: ${formatCount(messages, "message")}, ${formatBytes(bytes)}.`,
  savedOpen: ["Change source", "opens the file again, and so does", "raftglass play"],
  savedFrom: (from: Instant, messages: number, bytes: number) =>
    `The file begins at ${formatInstant(from)}: a recording holds up to ` +
    `${formatCount(messages, "message")} or ${formatBytes(bytes)}, and the end of the run is ` +
    "what it keeps.",

  newCluster: "New cluster",
  voters: "Voters",
  learners: "Learners",
  seed: "Seed",
  pace: "Election timeout",
  paces: {
    paper: "the paper’s (150 to 300 ms)",
    pfsd: "pfsd’s (3 to 6 s)",
    classroom: "classroom (6 to 12 s)",
  } satisfies Readonly<Record<PaceName, string>>,
  start: "Start this cluster",

  projector: "In a lecture hall",
  largeType: "Large type",
};
