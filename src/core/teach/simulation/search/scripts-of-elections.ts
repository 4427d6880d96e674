/** Scripts that break elections. */

import { type FailureScript, SCRIPT_PACE, partition } from "./script.ts";

export const ELECTION_SCRIPTS: readonly FailureScript[] = [
  {
    // Node 3 votes for node 1, crashes before it gets an entry, and votes for node 2.
    faults: ["forgets-vote"],
    actions: [
      partition(0, [1, 3], [2]),
      [1, { type: "time-out-now", node: 1 }],
      [25, { type: "crash", node: 3 }],
      [35, { type: "restart", node: 3 }],
      partition(36, [1], [2, 3]),
      [37, { type: "time-out-now", node: 2 }],
    ],
    until: 100,
  },
  {
    // A vote of term 1 reaches its candidate in term 2, which already has another leader.
    faults: ["counts-old-votes"],
    actions: [
      [0, { type: "slow-path", from: 2, to: 1, latency: 200_000, jitter: 0 }],
      [0, { type: "cut", from: 3, to: 1 }],
      [1, { type: "time-out-now", node: 1 }],
      [45, { type: "cut", from: 1, to: 2 }],
      [45, { type: "cut", from: 1, to: 3 }],
      [50, { type: "time-out-now", node: 1 }],
      [60, { type: "time-out-now", node: 3 }],
    ],
    until: 400,
  },
  {
    // Two nodes that never heard of the leader's term elect its successor in that same term.
    faults: ["transfer-votes-twice"],
    setup: { voters: 5 },
    actions: [
      [0, { type: "cut", from: 1, to: 4 }],
      [0, { type: "cut", from: 1, to: 5 }],
      [1, { type: "time-out-now", node: 1 }],
      [100, { type: "heal" }],
      [2_500, { type: "crash", node: 4 }],
      [2_500, { type: "crash", node: 5 }],
      [2_510, { type: "restart", node: 4 }],
      [2_510, { type: "restart", node: 5 }],
      [2_520, { type: "transfer-leadership", node: 2 }],
    ],
    until: 2_700,
  },
  {
    // All nodes start their elections at the same time, again and again.
    faults: ["fixed-timeouts"],
    setup: { pace: { ...SCRIPT_PACE, heartbeat: 50_000, election: 150_000 } },
    actions: [],
    until: 10_000,
  },
];
