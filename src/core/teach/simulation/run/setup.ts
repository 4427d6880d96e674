/** The initial settings of a world. With the actions, they determine everything that happens. */

import type { FaultId, RaftRules } from "../../raft/index.ts";
import { PACES, type ClusterPace, type PaceName } from "./pace.ts";
import { type Microseconds, milliseconds } from "../world/time.ts";

export interface Setup {
  /** Seed of all randomness in the run; a 32-bit integer. */
  readonly seed: number;
  /** Fixed for the whole run: the version of its text stands for them. */
  readonly rules: RaftRules;
  /** Number of voters: 1 to 15. They are numbered from 1. */
  readonly voters: number;
  /** Number of learners, numbered after the voters. */
  readonly learners: number;
  /** Display names by number. Nodes without one are called "node-7". */
  readonly names: readonly string[];
  readonly pace: ClusterPace;
  /** Lost messages, out of 1,000. */
  readonly loss: number;
  /** Duplicated messages, out of 1,000. */
  readonly duplication: number;
  /** Messages that others may overtake, out of 1,000. All others stay in order on their path. */
  readonly reordering: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly readOnly: "safe" | "lease";
  /** The rules of Raft that are switched off. */
  readonly broken: readonly FaultId[];
  /** A node compacts its log after this many applied entries; 0 for never. */
  readonly snapshotEvery: number;
  /** Maximum number of entries in a message; by default, Raft's own limit. */
  readonly entriesPerMessage?: number;
  readonly clients: ClientsSetup;
  /** Injects failures while one client writes. Absent when there should be none. */
  readonly autopilot?: AutopilotSetup;
}

export interface ClientsSetup {
  readonly count: number;
  /** The longest pause between two operations of a client. */
  readonly pause: Microseconds;
  /** How long a client waits for an answer before it asks another node. */
  readonly timeout: Microseconds;
  /** Maximum number of attempts for an operation. */
  readonly attempts: number;
  /** Number of keys. Few, so that clients use the same ones. */
  readonly keys: number;
  /** Reads, out of 1,000 operations. */
  readonly reads: number;
}

export interface AutopilotSetup {
  /** The average time between two failures. */
  readonly every: Microseconds;
  /** The quorum is never lost for longer than this. */
  readonly longestOutage: Microseconds;
}

/** The settings that differ from the defaults. */
export type SetupOptions = Partial<Omit<Setup, "pace" | "clients">> & {
  readonly pace?: ClusterPace | PaceName;
  readonly clients?: Partial<ClientsSetup>;
};

/** Fills in the defaults, which depend on the pace. */
export function setupOf(options: SetupOptions = {}): Setup {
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
