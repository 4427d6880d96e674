/** Texts of the playground's More panel: server, cluster, network and run. */
import { selectionText } from "#workbench/app/ui/actions/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import type { PaceName } from "#classroom/core/simulation/index.ts";
import { formatCount, formatInstant } from "#workbench/app/store/format.text.ts";
import type {
  FollowerProgress,
  SimulatedEntry,
  SimulatedNode,
  VoteCount,
} from "./simulation-view.ts";

export const moreText = {
  label: "More",
  groups: { server: "Server", cluster: "Cluster", network: "Network", run: "This run" },
  /**
   * The summary of each closed group. A phrase with an action appears only if that action is
   * offered.
   */
  contents: {
    server: [
      ["Its state, freeze, read, write"],
      ["hand it the lead", "transfer-leadership"],
      ["compact its log", "compact"],
      ["its clock", "clock-speed"],
      ["remove it", "remove-node"],
    ],
    cluster: [
      ["All votes"],
      ["add a voter or learner", "add-voter"],
      ["crash or restart all, randomise or synchronise timers"],
      ["PreVote", "pre-vote"],
      ["CheckQuorum", "check-quorum"],
      ["autopilot", "autopilot"],
    ],
    network: [["Cuts, single links, messages in flight"], ["loss", "loss"], ["latency", "latency"]],
    run: [["Replay, earlier runs, SHA-256, operator’s view"]],
  } as const,
  outsideExercises: ", hold timers, timeout, break a rule, new cluster, given logs",
  violation: (sentence: string) => `First violation: ${sentence}`,
  back: "Playground",
  menu: (name: string) => `Actions for ${name}`,
  rest: "More…",
};

export const serverText = {
  state: { label: "Show its state", hint: "Its vote, commit index, stored values and log" },
  read: { label: "Read a key…", hint: "A client reads at this server" },
  write: { label: "Write a key…", hint: "A client writes at this server" },
  compact: { label: "Compact its log", hint: "A snapshot replaces the entries it has applied" },
  clock: { label: "Set its clock…", hint: "Its timers run by this clock" },
  remove: { label: "Remove it", hint: "The leader is asked to remove it from the cluster" },
  wipe: { label: "Wipe its disk", hint: "It crashes and loses its disk, which Raft can't survive" },
  key: "Key",
  value: "Value",
  send: { read: (name: string) => `Read at ${name}`, write: (name: string) => `Write at ${name}` },
  clockSpeed: "Its clock",
  clockSpeeds: {
    100: "10 times slower",
    500: "half as fast",
    1_000: "true speed",
    2_000: "twice as fast",
    10_000: "10 times faster",
  },
};

const HALTED = { stopped: "crashed", paused: "frozen", removed: "removed" };

export const stateText = {
  role: "Role",
  roleOf: ({ status, role, isLearner, wiped }: SimulatedNode) =>
    `${status === "running" ? role : HALTED[status]}${
      isLearner ? ", learner" : ""
    }${wiped ? ", lost its disk" : ""}`,
  term: "Term",
  votedFor: "Voted for",
  nobody: "nobody",
  votes: "Votes",
  voteCount: ({ granted, needed, refused }: VoteCount) =>
    `${granted.length} of ${needed} needed${refused[0] ? `, ${refused.length} refused` : ""}`,
  commitIndex: "Commit index",
  applied: "Last applied",
  snapshot: "Snapshot",
  upTo: (index: number) => `up to entry ${index}`,
  stored: "Stored values",
  nothing: "none",
  progress: (of: FollowerProgress) => `nextIndex ${of.nextIndex}, matchIndex ${of.matchIndex}`,
  showProgress: "Show matchIndex and nextIndex",
  progressMarks: "● matchIndex ▲ nextIndex",
  of: (leader: string) => ` of ${leader}`,
  log: "Log",
  entry: ({ index, term, text }: SimulatedEntry) => `${index}, term ${term}: ${text}`,
};

export const clusterText = {
  votes: { label: "Show all votes", hint: "Every server’s term, vote and commit index" },
  addVoter: { label: "Add voter", hint: "A new server starts, and the leader is asked to add it" },
  addLearner: { label: "Add learner", hint: "A new server that gets the log and has no vote" },
  crashAll: { label: "Crash all", hint: "A power failure: every server crashes" },
  restartAll: { label: "Restart all", hint: "Every crashed or frozen server runs again" },
  spreadTimers: { label: "Randomise timers", hint: "Election timers run out one after the other" },
  alignTimers: { label: "Synchronise timers", hint: "All election timers run out at once" },
  breakRule: { label: "Break a rule…", hint: "Switch off a rule of Raft, and see what goes wrong" },
  newCluster: { label: "New cluster…", hint: "Choose its size, seed and election timeout" },
  autopilot: { label: "Autopilot", hint: "Causes failures by itself, and a client writes" },
  preVote: { label: "PreVote", hint: "A server checks that it could win before raising its term" },
  checkQuorum: { label: "CheckQuorum", hint: "A leader that hears no majority steps down" },
};

type NamedWay = Readonly<Record<"from" | "to", { name: string }> & { both: boolean }>;

const linkOf = ({ from, to, both }: NamedWay): string =>
  both ? `link between ${from.name} and ${to.name}` : `link from ${from.name} to ${to.name}`;

export const networkText = {
  links: "Cut or mend a link of",
  way: ({ from, to, both }: NamedWay) => selectionText.link(from.name, to.name, !both),
  toggle: (way: NamedWay, isCut: boolean) => `${isCut ? "Mend" : "Cut"} the ${linkOf(way)}`,
  isCut: (way: NamedWay) => `The ${linkOf(way)} is cut.`,
  cut: "Cut these off",
  select: (way: NamedWay) => `Select the ${linkOf(way)}`,
  loss: "Loss",
  lossValue: (permille: number) => `${permille / 10} %`,
  latency: "Latency",
  latencyValue: (least: number, most: number) => `${least} to ${most} ms`,
};

export const messageText = {
  list: "Messages in flight",
  inFlight: (count: number, shown: number) =>
    `${formatCount(count, "message")} in flight${count > shown ? `; the next ${shown}:` : ""}`,
  label: "Chosen message",
  title: "Message",
  next: "Next",
  close: "Close the message",
  gone: "It is no longer in flight: it has arrived, or was dropped or lost.",
  dropped: "You dropped it: it will never arrive.",
  kind: "Kind",
  sent: "Sent",
  arrives: "Arrives",
  arrival: (at: Instant, left: number) =>
    `${formatInstant(at)}, in ${left < 10 ? left.toFixed(1) : Math.round(left)} ms`,
  drop: "Drop it",
  delay: "Delay it by",
  delayLabel: "Delay",
  milliseconds: (value: number) => `${value} ms`,
};

export const runText = {
  tooLong: "This run is too long for a link. “Share…” saves it as a recording.",
  rules: {
    paper:
      "It follows the Raft paper. In etcd a refused vote restarts the election timer, the commit " +
      "index survives a restart, and new members count only once the change is committed.",
    hybrid:
      "It keeps the rules of the older link that it came from. Unlike in the Raft paper, " +
      "requests of an old term are ignored, and heartbeats don’t compare the logs.",
    etcd:
      "It follows etcd 3.4. Unlike in the Raft paper, a refused vote restarts the election " +
      "timer, the commit index survives a restart, and new members count only once the change " +
      "is committed.",
  },
  replay: "Replay",
  operatorView: "Operator’s view",

  hashHint: "The same run has the same hash in every browser and on the command line",
  computeHash: "Compute the SHA-256",
  stopHash: "Stop computing",
  copyHash: "Copy the SHA-256",
  hashed: (events: number, until: Instant) =>
    `${formatCount(events, "event")}, until ${formatInstant(until)}.`,

  savedRuns: "Earlier runs, newest first",
  savedRun: (until: Instant, forkedAt: Instant | undefined, actions: number) =>
    `Earlier run until ${formatInstant(until)}${
      forkedAt === undefined ? "" : `, forked at ${formatInstant(forkedAt)}`
    }${actions > 0 ? `, ${formatCount(actions, "action")}` : ""}`,
  open: "Open",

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
};
