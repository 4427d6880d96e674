/** The small worlds that are searched completely, with their expected sizes. */

import type { RaftVariant } from "#classroom/core/raft/index.ts";
import type { Milestone } from "./coverage.ts";
import type { Bounds } from "./small-world.ts";

export interface SmallSearch {
  readonly name: string;
  readonly bounds: Omit<Bounds, "rules">;
  /**
   * The expected size by the rules of etcd and of the paper, where it was measured. A different one
   * means that the algorithm or the search has changed.
   */
  readonly sizes: Readonly<Partial<Record<RaftVariant, SearchSize>>>;
  /** Milestones that are impossible in this world. All others must be reached. */
  readonly never: readonly Milestone[];
  /** Those that only the paper's rules make impossible. */
  readonly neverByPaper?: readonly Milestone[];
  /** Takes minutes instead of seconds. */
  readonly isLong: boolean;
}

export function impossibleIn(search: SmallSearch, rules: RaftVariant): readonly Milestone[] {
  const { never, neverByPaper = [] } = search;
  return rules === "paper" ? [...never, ...neverByPaper] : never;
}

export interface SearchSize {
  readonly worlds: number;
  readonly states: number;
  readonly moves: number;
}

const SMALLEST: Omit<Bounds, "rules"> = {
  nodes: 3,
  terms: 2,
  campaigns: 2,
  writes: 0,
  crashes: 0,
  heartbeats: 0,
  broken: [],
};

/** Two leaders and a crash. Each leader opens its term with an entry. */
export const TWO_LEADERS: Bounds = { ...SMALLEST, rules: "paper", crashes: 1 };

const WITHOUT_CRASH = [
  "a node starts again and knows its vote",
  "a node starts again and has its entries",
  "a leader crashes",
  "an entry is committed after a crash",
] as const satisfies readonly Milestone[];

/** Needs three candidates. */
const SPLIT = "the vote is split" satisfies Milestone;

const WITHOUT_RIVAL = [
  SPLIT,
  "a vote is refused because it was given to another",
  "a leader is deposed",
  "two lead at once, in different terms",
  "an entry is overwritten",
  "a candidate stands again",
  "a new leader keeps an entry of the old one",
  "an entry of an old term is committed by one of the new term",
  "a majority has an entry of an old term, which is not committed",
] as const satisfies readonly Milestone[];

export const SMALL_SEARCHES: readonly SmallSearch[] = [
  {
    name: "crash",
    bounds: TWO_LEADERS,
    sizes: {
      etcd: { worlds: 3_323, states: 4_147, moves: 15_132 },
      paper: { worlds: 3_820, states: 4_486, moves: 18_610 },
    },
    never: [SPLIT],
    isLong: false,
  },
  {
    // Any node may start an election at any time, which allows split votes in both terms.
    name: "split",
    bounds: { ...SMALLEST, campaigns: 6 },
    sizes: {
      etcd: { worlds: 5_425, states: 6_930, moves: 19_877 },
      paper: { worlds: 6_847, states: 7_991, moves: 27_683 },
    },
    never: WITHOUT_CRASH,
    isLong: false,
  },
  {
    // One leader, and an entry from a client.
    name: "write",
    bounds: { ...SMALLEST, campaigns: 1, writes: 1, crashes: 1 },
    sizes: {
      etcd: { worlds: 426, states: 475, moves: 1_781 },
      paper: { worlds: 386, states: 451, moves: 1_449 },
    },
    never: WITHOUT_RIVAL,
    // The first leader's nextIndex is never ahead of a follower's log.
    neverByPaper: ["entries are refused, because the one before is missing"],
    isLong: false,
  },
  {
    name: "heartbeat",
    bounds: { ...SMALLEST, heartbeats: 1 },
    sizes: {
      etcd: { worlds: 2_044, states: 4_386, moves: 14_793 },
      paper: { worlds: 3_704, states: 6_534, moves: 29_764 },
    },
    never: [SPLIT, ...WITHOUT_CRASH],
    isLong: false,
  },
  {
    // Elections at any time, a client's entry and a crash: everything above except for heartbeats.
    name: "candidates",
    bounds: { ...SMALLEST, campaigns: 6, writes: 1, crashes: 1 },
    sizes: {
      etcd: { worlds: 167_249, states: 342_191, moves: 1_934_073 },
    },
    never: [],
    isLong: true,
  },
  {
    // Two leaders with their first entries, two entries from clients, and a crash.
    name: "entries",
    bounds: { ...SMALLEST, writes: 2, crashes: 1 },
    sizes: {
      etcd: { worlds: 207_943, states: 1_562_582, moves: 15_450_791 },
    },
    never: [SPLIT],
    isLong: true,
  },
];
