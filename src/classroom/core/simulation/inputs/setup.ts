/** The initial settings of a world. With the actions, they determine everything that happens. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { RAFT_RULES } from "../../raft/index.ts";
import { FAULT_IDS, MAX_NODES, PERMILLE, SPAN } from "./action.ts";
import { GIVEN_LIMITS, brokenRuleIn } from "./given-logs.ts";
import { type Microseconds, inMilliseconds, milliseconds, seconds } from "./time.ts";
import {
  type Checked,
  flag,
  integer,
  list,
  object,
  oneOf,
  optional,
  problemIn,
  text,
} from "./value-checks.ts";

export const MAX_VOTERS = 15;

/** Checks a timeout, which is in microseconds like all times here. */
const TIMEOUT = integer(1, seconds(600));

const PACE_FIELDS = {
  /** One tick of a node's clock. Timeouts are multiples of it. */
  tick: integer(100, seconds(10)),
  heartbeat: TIMEOUT,
  /** The shortest election timeout. Actual timeouts are random, up to just under twice as long. */
  election: TIMEOUT,
  /** The shortest latency of a message. */
  latency: SPAN,
  /** The largest random delay that is added to the latency. */
  jitter: SPAN,
  /** Duration of a disk write. */
  diskLatency: SPAN,
};

/** The speed of a cluster: Raft's timeouts, and latencies that match them. */
export type ClusterPace = Checked<typeof PACE_FIELDS>;

export const PACE_NAMES = ["paper", "pfsd", "classroom"] as const;

export type PaceName = (typeof PACE_NAMES)[number];

export const PACES: Readonly<Record<PaceName, ClusterPace>> = {
  /** The timeouts of the Raft paper, section 9.3, in a nationwide network. */
  paper: {
    tick: milliseconds(1),
    heartbeat: milliseconds(50),
    election: milliseconds(150),
    latency: milliseconds(5),
    jitter: milliseconds(15),
    diskLatency: milliseconds(2),
  },
  /** As in pfsd: a heartbeat per second, election timeouts of 3 to 6 seconds. */
  pfsd: {
    tick: milliseconds(10),
    heartbeat: milliseconds(1_000),
    election: milliseconds(3_000),
    latency: milliseconds(20),
    jitter: milliseconds(60),
    diskLatency: milliseconds(5),
  },
  /** Slow enough to follow each message by eye. */
  classroom: {
    tick: milliseconds(10),
    heartbeat: milliseconds(2_000),
    election: milliseconds(6_000),
    latency: milliseconds(700),
    jitter: milliseconds(600),
    diskLatency: milliseconds(100),
  },
};

/** Converts a time to ticks, at least one. */
export function inTicks(pace: ClusterPace, time: Microseconds): number {
  return Math.max(1, Math.round(time / pace.tick));
}

const AUTOPILOT_FIELDS = {
  /** The average time between two failures. */
  every: TIMEOUT,
  /** The quorum is never lost for longer than this. */
  longestOutage: TIMEOUT,
};

const FIELDS = {
  /** Seed of all randomness in the run; a 32-bit integer. */
  seed: integer(-2_147_483_648, 4_294_967_295),
  /** The variant of Raft. It is fixed for the whole run, and links store it as their version. */
  rules: oneOf(RAFT_RULES),
  /** Number of voters. They are numbered from 1. */
  voters: integer(1, MAX_VOTERS),
  /** Number of learners, numbered after the voters. */
  learners: integer(0, MAX_NODES - 1),
  /** Display names by number. Nodes without one are called "node-7". */
  names: list(text(64), MAX_NODES),
  /** The terms of the entries that each voter starts with. Without it, all logs are empty. */
  logs: optional(list(list(integer(1, GIVEN_LIMITS.term), GIVEN_LIMITS.entries), MAX_VOTERS)),
  /** Keeps election timers from running out by themselves. Absent if they were never held. */
  holdsTimers: optional(flag),
  pace: object(PACE_FIELDS),
  /** Lost messages, out of 1,000. */
  loss: PERMILLE,
  /** Duplicated messages, out of 1,000. */
  duplication: PERMILLE,
  /** Messages that others may overtake, out of 1,000. All others stay in order on their path. */
  reordering: PERMILLE,
  preVote: flag,
  checkQuorum: flag,
  readOnly: oneOf(["safe", "lease", "timed-lease"]),
  broken: FAULT_IDS,
  /** A node compacts its log after this many applied entries; 0 for never. */
  snapshotEvery: integer(0, 1_000_000),
  /** Maximum number of entries in a message; by default, Raft's own limit. */
  entriesPerMessage: optional(integer(1, 1_000)),
  clients: object({
    count: integer(0, 100),
    /** The longest pause between two operations of a client. */
    pause: TIMEOUT,
    /** How long a client waits for an answer before it asks another node. */
    timeout: TIMEOUT,
    /** Maximum number of attempts for an operation. */
    attempts: integer(1, 1_000),
    /** Number of keys. Few, so that clients use the same ones. */
    keys: integer(1, 100),
    /** Reads, out of 1,000 operations. */
    reads: PERMILLE,
  }),
  /** The settings for injecting random failures. Absent if the autopilot is off. */
  autopilot: optional(object(AUTOPILOT_FIELDS)),
};

export type AutopilotSetup = Checked<typeof AUTOPILOT_FIELDS>;

export type SimulationSetup = Omit<
  Checked<typeof FIELDS>,
  "entriesPerMessage" | "autopilot" | "logs" | "holdsTimers"
> &
  Partial<Checked<typeof FIELDS>>;

/** Validates an untrusted setup. The error is a sentence about the first problem. */
export function checkSetup(value: unknown): Result<SimulationSetup, string> {
  const problem = problemIn(value, FIELDS);
  if (problem !== undefined) return fail(`The setup is wrong: ${problem}.`);

  const setup = value as SimulationSetup;
  const { voters, learners, pace, readOnly, checkQuorum } = setup;
  if (voters + learners > MAX_NODES) {
    return fail(`A world has at most ${MAX_NODES} nodes, but ${voters + learners} are wanted.`);
  }

  if (pace.election < pace.tick) {
    return fail(`The election timeout must be at least ${inMilliseconds(pace.tick)} ms.`);
  }

  if (readOnly !== "safe" && !checkQuorum) {
    return fail("A lease can only be read from with checkQuorum, which makes it end.");
  }

  if (setup.logs === undefined) return ok(setup);
  if (setup.logs.length !== voters || learners > 0) {
    return fail("Given logs need one voter for each log, and no learners.");
  }

  const brokenRule = brokenRuleIn(setup.logs, setup.names);
  return brokenRule === undefined ? ok(setup) : fail(brokenRule);
}

/** The settings that differ from the defaults. */
export type SetupOptions = Partial<Omit<SimulationSetup, "pace" | "clients">> & {
  readonly pace?: ClusterPace | PaceName;
  readonly clients?: Partial<SimulationSetup["clients"]>;
};

/** Fills in the defaults, which depend on the pace. */
export function setupOf(options: SetupOptions = {}): SimulationSetup {
  const { pace: paceOption = "paper", clients = {}, ...rest } = options;
  const pace = typeof paceOption === "string" ? PACES[paceOption] : paceOption;

  return {
    seed: 1,
    rules: "paper",
    voters: 5,
    learners: 0,
    names: [],
    loss: 0,
    duplication: 0,
    reordering: 0,
    preVote: false,
    checkQuorum: false,
    readOnly: "safe",
    broken: [],
    snapshotEvery: 0,
    ...rest,
    pace,
    clients: {
      count: rest.autopilot === undefined ? 0 : 1,
      // Clients wait longer in a slower cluster.
      pause: pace.election * 2,
      timeout: pace.election * 2 + milliseconds(1),
      attempts: 10,
      keys: 3,
      reads: 400,
      ...clients,
    },
  };
}

/** An autopilot that is slow enough to follow at this pace. */
export function autopilotFor(pace: ClusterPace): AutopilotSetup {
  return { every: pace.election * 4, longestOutage: pace.election * 4 };
}
