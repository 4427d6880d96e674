/**
 * Scripts that break membership changes. Each begins with the election of node 1, and ends with two
 * majorities that share no node.
 */
import type { FaultId, MembershipChange, NodeChange } from "../../raft/index.ts";
import type { FailureScript, ScriptedAction } from "./play-script.ts";
import { partitionAt } from "./scripts.ts";

const ADD_4: NodeChange = { type: "add-voter", node: 4 };
const ADD_5: NodeChange = { type: "add-voter", node: 5 };
const REMOVE_2_3 = [2, 3].map((node): NodeChange => ({ type: "remove", node }));

function change(
  at: number,
  changes: readonly NodeChange[],
  transition: MembershipChange["transition"] = "auto",
): ScriptedAction {
  return [at, { type: "change-members", change: { transition, changes } }];
}

/**
 * When to cut the network, in milliseconds, so that only node 1 and the new nodes use the new
 * membership. By the paper's rules the others must miss the entry; in etcd, only its commit.
 */
const CUT_AT = { paper: 105, etcd: 125 };

/** After the change, both sides of a cut elect a leader of term 2. */
function bothSidesElect(fault: FaultId, changing: ScriptedAction): readonly FailureScript[] {
  return Object.values(CUT_AT).map((at) => ({
    faults: [fault],
    actions: [
      changing,
      partitionAt(at, [1, 4, 5], [2, 3]),
      [2_500, { type: "time-out-now", node: 2 }],
      [2_500, { type: "time-out-now", node: 4 }],
    ],
    until: 2_600,
  }));
}

export const MEMBERSHIP_SCRIPTS: readonly FailureScript[] = [
  ...bothSidesElect("many-changes-in-one-step", change(100, [ADD_4, ADD_5])),
  ...bothSidesElect("new-voters-decide", change(100, [ADD_4, ADD_5, ...REMOVE_2_3], "explicit")),
  {
    // With two learners, the old leader commits entries that most of the voters never get.
    faults: ["learners-count"],
    setup: { learners: 2 },
    actions: [
      partitionAt(100, [1, 4, 5], [2, 3]),
      [110, { type: "write", node: 1, key: "x", value: "lost" }],
      [200, { type: "time-out-now", node: 2 }],
    ],
    until: 300,
  },
  {
    // Node 1 and two new nodes form a majority, while nodes 2 and 3 have missed both changes.
    faults: ["two-changes-at-once"],
    actions: [
      change(100, [ADD_4]),
      change(100, [ADD_5]),
      partitionAt(105, [1, 4, 5], [2, 3]),
      [3_300, { type: "write", node: 1, key: "x", value: "lost" }],
      [3_500, { type: "time-out-now", node: 2 }],
    ],
    until: 3_600,
  },
  {
    // In etcd one acknowledgement commits both changes, because the old majority still applies.
    faults: ["two-changes-at-once"],
    actions: [
      [90, { type: "isolate", node: 1 }],
      change(100, [ADD_4]),
      change(100, [ADD_5]),
      [110, { type: "heal" }],
      partitionAt(1_085, [1, 4, 5], [2, 3]),
      [3_300, { type: "write", node: 1, key: "x", value: "lost" }],
      [3_500, { type: "time-out-now", node: 2 }],
    ],
    until: 3_600,
  },
  {
    // Node 1 adds node 5, which nobody else learns. Its successor adds node 6 before it has
    // committed anything: 1, 4 and 5 are a majority of five, and so are 2, 3 and 6.
    faults: ["changes-before-own-entry"],
    setup: { voters: 4 },
    actions: [
      change(100, [ADD_5]),
      partitionAt(105, [1, 5], [2, 3, 4]),
      [150, { type: "time-out-now", node: 2 }],
      change(172, [{ type: "add-voter", node: 6 }]),
      partitionAt(173, [1, 4, 5], [2, 3, 6]),
      [2_500, { type: "time-out-now", node: 5 }],
      [2_600, { type: "time-out-now", node: 5 }],
    ],
    until: 2_700,
  },
  {
    // In etcd the new leader finds a change in its log, and proposes another before any commit.
    faults: ["changes-before-own-entry"],
    actions: [
      [95, { type: "cut", from: 2, to: 1 }],
      [95, { type: "cut", from: 1, to: 3 }],
      change(100, [ADD_4]),
      [150, { type: "isolate", node: 1 }],
      [160, { type: "time-out-now", node: 2 }],
      change(182, [ADD_5]),
      [224, { type: "heal" }],
      partitionAt(224, [2, 4, 5], [1, 3]),
      [2_300, { type: "write", node: 2, key: "x", value: "lost" }],
      [2_500, { type: "time-out-now", node: 3 }],
    ],
    until: 2_600,
  },
  {
    // Two nodes restart from their snapshots, and only know the initial members.
    faults: ["snapshot-without-membership"],
    actions: [
      change(100, [ADD_4]),
      change(1_500, [ADD_5]),
      [3_000, { type: "compact", node: 2 }],
      [3_000, { type: "compact", node: 3 }],
      [3_010, { type: "crash", node: 2 }],
      [3_010, { type: "crash", node: 3 }],
      partitionAt(3_020, [1, 4, 5], [2, 3]),
      [3_020, { type: "restart", node: 2 }],
      [3_020, { type: "restart", node: 3 }],
      [3_030, { type: "time-out-now", node: 2 }],
      [3_030, { type: "time-out-now", node: 4 }],
    ],
    until: 3_200,
  },
];
