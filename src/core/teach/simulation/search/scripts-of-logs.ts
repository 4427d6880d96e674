/** Scripts that break logs and reads. Each begins with the election of node 1. */

import type { RaftMessage } from "../../raft/index.ts";
import type { World } from "../world/world.ts";
import type { Action } from "../actions/action.ts";
import { type ScriptedAction, type FailureScript, SCRIPT_PACE, partition } from "./script.ts";

function writes(at: number, node: number, count: number): readonly ScriptedAction[] {
  return Array.from({ length: count }, (_, index): ScriptedAction => {
    return [at, { type: "write", node, key: "x", value: `${at}-${index}` }];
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

export const LOG_SCRIPTS: readonly FailureScript[] = [
  {
    // The paper's Figure 8, with so many entries of term 1 that they go before the no-op of term 3.
    faults: ["commits-old-terms"],
    setup: { voters: 5 },
    actions: [
      partition(100, [1, 2], [3, 4, 5]),
      ...writes(110, 1, 70),
      [200, { type: "crash", node: 1 }],
      [210, { type: "time-out-now", node: 5 }],
      partition(235, [1, 2, 3], [4], [5]),
      [240, { type: "restart", node: 1 }],
      [270, { type: "time-out-now", node: 1 }],
      [300, { type: "time-out-now", node: 1 }],
      [310, { type: "crash", node: 5 }],
      [320, { type: "restart", node: 5 }],
      partition(365, [1], [2, 3, 4, 5]),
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
    // The first of two entries arrives again after the second, which is committed by then. Node 2
    // has not heard of that yet.
    faults: ["truncates-at-first"],
    actions: [
      [100, { type: "isolate", node: 3 }],
      [110, { type: "duplication", permille: 1_000 }],
      ...writes(110, 1, 1),
      [110, { type: "duplication", permille: 0 }],
      [110, delayNewest("append-entries", 150)],
      ...writes(110, 1, 1),
      [125, { type: "cut", from: 1, to: 2 }],
      [145, { type: "heal" }],
      [200, { type: "isolate", node: 1 }],
      [210, { type: "time-out-now", node: 2 }],
    ],
    until: 300,
  },
  {
    // Node 1 has written more in term 1 than the snapshot of term 2 replaces.
    faults: ["snapshot-keeps-tail"],
    actions: [
      [100, { type: "isolate", node: 1 }],
      ...writes(110, 1, 6),
      [200, { type: "time-out-now", node: 2 }],
      ...writes(300, 2, 2),
      [400, { type: "compact", node: 2 }],
      [500, { type: "reconnect", node: 1 }],
      // Node 2 takes that tail for copies of its own entries, and commits one alone.
      [1_390, { type: "isolate", node: 2 }],
      ...writes(1_400, 2, 1),
      [1_500, { type: "time-out-now", node: 3 }],
    ],
    until: 2_400,
  },
  {
    // A snapshot arrives twice, the second time after further commits.
    faults: ["old-snapshot-wipes-log"],
    actions: [
      [100, { type: "isolate", node: 3 }],
      ...writes(110, 1, 5),
      [300, { type: "compact", node: 1 }],
      [310, { type: "heal" }],
      [320, { type: "duplication", permille: 1_000 }],
      // etcd needs one round trip more before it sends the snapshot.
      [1_045, delayNewest("install-snapshot", 2_070)],
      [1_065, { type: "duplication", permille: 0 }],
      [1_065, delayNewest("install-snapshot", 2_070)],
      [1_200, { type: "isolate", node: 2 }],
      ...writes(1_210, 1, 3),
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
    // Node 2 has the write, but does not know that it is committed. First it must repair node 3.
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
