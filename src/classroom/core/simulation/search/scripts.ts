/** Scripted runs that lead to a violation when one rule is switched off. */
import type { NodeId, RaftMessage } from "../../raft/index.ts";
import type { Action } from "../inputs/action.ts";
import type { World } from "../world/world.ts";
import { type FailureScript, SCRIPT_PACE, type ScriptedAction } from "./play-script.ts";

export function partitionAt(at: number, ...groups: readonly (readonly NodeId[])[]): ScriptedAction {
  return [at, { type: "partition", groups }];
}

/** Scripts that break elections. */
export const ELECTION_SCRIPTS: readonly FailureScript[] = [
  {
    // Node 3 votes for node 1, crashes before it gets an entry, and votes for node 2.
    faults: ["forgets-vote"],
    actions: [
      partitionAt(0, [1, 3], [2]),
      [1, { type: "time-out-now", node: 1 }],
      [25, { type: "crash", node: 3 }],
      [35, { type: "restart", node: 3 }],
      partitionAt(36, [1], [2, 3]),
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

/** One write for each letter. */
export function writes(at: number, node: number, letters: string): readonly ScriptedAction[] {
  return Array.from(letters, (value): ScriptedAction => {
    return [at, { type: "write", node, key: "x", value }];
  });
}

/** Makes the newest message of that type arrive at a time in milliseconds. */
function delayNewest(type: RaftMessage["type"], until: number) {
  return (world: World): Action | undefined => {
    const packets = world.network.inFlight.filter(({ message }) => message.type === type);
    const newest = packets.toSorted((a, b) => b.id - a.id)[0];
    const by = newest === undefined ? 0 : until * 1_000 - newest.arrivesAt;
    return newest && by > 0 ? { type: "delay-message", id: newest.id, by } : undefined;
  };
}

/** Scripts that break logs and reads. Each begins with the election of node 1. */
export const LOG_SCRIPTS: readonly FailureScript[] = [
  {
    // The paper's Figure 8. Node 1 has more entries of term 1 than fit into one message, so they
    // reach a majority before its no-op of term 3 does.
    faults: ["commits-old-terms"],
    setup: { voters: 5 },
    actions: [
      partitionAt(100, [1, 2], [3, 4, 5]),
      ...writes(110, 1, "ABCDEFG".repeat(10)),
      [200, { type: "crash", node: 1 }],
      [210, { type: "time-out-now", node: 5 }],
      partitionAt(235, [1, 2, 3], [4], [5]),
      [240, { type: "restart", node: 1 }],
      [270, { type: "time-out-now", node: 1 }],
      [300, { type: "time-out-now", node: 1 }],
      [310, { type: "crash", node: 5 }],
      [320, { type: "restart", node: 5 }],
      partitionAt(365, [1], [2, 3, 4, 5]),
      [370, { type: "time-out-now", node: 5 }],
      [400, { type: "time-out-now", node: 5 }],
    ],
    until: 500,
  },
  {
    // The isolated leader of term 1 overwrites entries on node 3 that term 2 has committed.
    faults: ["accepts-old-terms"],
    actions: [
      [100, { type: "isolate", node: 1 }],
      [110, { type: "time-out-now", node: 2 }],
      [155, { type: "isolate", node: 2 }],
      [160, { type: "reconnect", node: 1 }],
      [165, { type: "cut", from: 3, to: 1 }],
      [170, { type: "write", node: 1, key: "x", value: "late" }],
      [200, { type: "heal" }],
      [200, { type: "isolate", node: 2 }],
      [210, { type: "time-out-now", node: 3 }],
    ],
    until: 300,
  },
  {
    // A duplicate of entry A reaches node 2 after entry B. By then B is committed, but node 2 does
    // not know that yet.
    faults: ["truncates-at-first"],
    actions: [
      [100, { type: "isolate", node: 3 }],
      [110, { type: "duplication", permille: 1_000 }],
      ...writes(110, 1, "A"),
      [110, { type: "duplication", permille: 0 }],
      [110, delayNewest("append-entries", 150)],
      ...writes(110, 1, "B"),
      [125, { type: "cut", from: 1, to: 2 }],
      [145, { type: "heal" }],
      [200, { type: "isolate", node: 1 }],
      [210, { type: "time-out-now", node: 2 }],
    ],
    until: 300,
  },
  {
    // Node 1 has uncommitted entries of term 1 beyond the end of the snapshot that it gets in term
    // 2.
    faults: ["snapshot-keeps-tail"],
    actions: [
      [100, { type: "isolate", node: 1 }],
      ...writes(110, 1, "ABCDEF"),
      [200, { type: "time-out-now", node: 2 }],
      ...writes(300, 2, "GH"),
      [400, { type: "compact", node: 2 }],
      [500, { type: "reconnect", node: 1 }],
      // Node 2 mistakes node 1's leftover entries for its own, and commits an entry that only it
      // has.
      [1_390, { type: "isolate", node: 2 }],
      ...writes(1_400, 2, "I"),
      [1_500, { type: "time-out-now", node: 3 }],
    ],
    until: 2_400,
  },
  {
    // A snapshot arrives twice, the second time after further commits.
    faults: ["old-snapshot-wipes-log"],
    actions: [
      [100, { type: "isolate", node: 3 }],
      ...writes(110, 1, "ABCDE"),
      [300, { type: "compact", node: 1 }],
      [310, { type: "heal" }],
      [320, { type: "duplication", permille: 1_000 }],
      // etcd needs one round trip more before it sends the snapshot.
      [1_045, delayNewest("install-snapshot", 2_070)],
      [1_065, { type: "duplication", permille: 0 }],
      [1_065, delayNewest("install-snapshot", 2_070)],
      [1_200, { type: "isolate", node: 2 }],
      ...writes(1_210, 1, "FGH"),
      [2_075, { type: "crash", node: 1 }],
      [2_080, { type: "reconnect", node: 2 }],
      [2_090, { type: "time-out-now", node: 2 }],
    ],
    until: 2_200,
  },
  {
    // The leader does not know that it has been replaced.
    faults: ["reads-without-quorum"],
    actions: [
      [100, { type: "write", node: 1, key: "x", value: "old" }],
      [200, { type: "isolate", node: 1 }],
      [210, { type: "time-out-now", node: 2 }],
      [300, { type: "write", node: 2, key: "x", value: "new" }],
      [400, { type: "read", node: 1, key: "x" }],
    ],
    until: 500,
  },
  {
    // The new leader, node 2, answers a read before it knows that the last write is committed.
    faults: ["reads-before-commit"],
    actions: [
      [100, { type: "cut", from: 1, to: 3 }],
      [110, { type: "write", node: 1, key: "x", value: "new" }],
      [135, { type: "isolate", node: 1 }],
      [200, { type: "time-out-now", node: 2 }],
      [221, { type: "read", node: 2, key: "x" }],
    ],
    until: 300,
  },
  {
    // A read long after the lease should have ended, and long after another leader was elected.
    faults: ["lease-never-ends"],
    setup: {
      checkQuorum: true,
      readOnly: "lease",
      pace: { ...SCRIPT_PACE, election: 3_000_000 },
    },
    actions: [
      [100, { type: "write", node: 1, key: "x", value: "old" }],
      [200, { type: "isolate", node: 1 }],
      [20_000, { type: "write", node: 2, key: "x", value: "new" }],
      [20_100, { type: "read", node: 1, key: "x" }],
    ],
    until: 20_200,
  },
];
