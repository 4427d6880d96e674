/** Which faults each system goes through, one cluster for each entry. */
import * as faults from "./faults.ts";
import { EtcdTestCluster } from "./etcd.ts";
import { HashicorpTestCluster } from "./hashicorp.ts";
import { OvsdbTestCluster } from "./ovsdb.ts";
import { RabbitTestCluster } from "./rabbitmq.ts";
import type { TestCluster } from "./test-cluster.ts";

export interface Run {
  readonly name: string;
  readonly start: (folder: string) => Promise<TestCluster>;
  readonly faults: readonly faults.Fault[];
  /** How far the members' clocks are off, in milliseconds; the first one's is right. */
  readonly clocks?: readonly number[];
}

/** Folders of other versions: `tests/clusters/newer-servers.sh` fetches etcd. */
const NEWER_ETCD = process.env["RAFTGLASS_NEWER_ETCD"];
const NEWER_RAFT = process.env["RAFTGLASS_NEWER_RAFT"];

const etcd = (size: number, isCut: boolean, programs?: string) => (folder: string) =>
  EtcdTestCluster.start({ folder, size, isCut, ...(programs !== undefined && { programs }) });
const raft = (size: number, library?: string) => (folder: string) =>
  HashicorpTestCluster.start({ folder, size, ...(library !== undefined && { library }) });

const ENDS = [
  faults.KILL_LEADER,
  faults.STOP_LEADER,
  faults.PAUSE_LEADER,
  faults.TRANSFER,
  faults.FOLLOWER_THEN_LEADER,
];
const CUTS = [
  faults.CUT_LEADER,
  faults.MUTE_LEADER,
  faults.DEAF_LEADER,
  faults.CUT_FOLLOWER,
  faults.SLOW_LEADER,
];
const MEMBERS = [
  faults.ADD,
  faults.LEADER_AND_FOLLOWER,
  faults.REMOVE_LEADER,
  faults.RESTART_FOLLOWER,
  faults.REMOVE_FOLLOWER,
  faults.POWER_CUT,
];

export const RUNS: readonly Run[] = [
  { name: "etcd-ends", start: etcd(3, false), faults: ENDS },
  { name: "etcd-cuts", start: etcd(3, true), faults: CUTS },
  { name: "etcd-members", start: etcd(4, true), faults: MEMBERS },
  ...(NEWER_ETCD === undefined
    ? []
    : [
        { name: "etcd-newer-ends", start: etcd(3, false, NEWER_ETCD), faults: ENDS },
        { name: "etcd-newer-cuts", start: etcd(3, true, NEWER_ETCD), faults: CUTS },
        { name: "etcd-newer-members", start: etcd(4, true, NEWER_ETCD), faults: MEMBERS },
      ]),
  {
    name: "etcd-clocks",
    start: etcd(3, false),
    faults: [faults.KILL_LEADER, faults.TRANSFER, faults.PAUSE_LEADER],
    clocks: [0, 3_600_000, -1_250_000],
  },
  { name: "raft-ends", start: raft(3), faults: ENDS },
  { name: "raft-cuts", start: raft(3), faults: CUTS.slice(0, 4) },
  { name: "raft-members", start: raft(4), faults: MEMBERS },
  {
    name: "raft-clocks",
    start: raft(3),
    faults: [faults.KILL_LEADER, faults.TRANSFER, faults.CUT_LEADER, faults.PAUSE_LEADER],
    clocks: [0, -3_600_000, 37_500],
  },
  ...(NEWER_RAFT === undefined
    ? []
    : [{ name: "raft-newer-members", start: raft(4, NEWER_RAFT), faults: MEMBERS }]),
  {
    name: "ovsdb",
    start: (folder) => OvsdbTestCluster.start(folder, 3),
    faults: [...ENDS, faults.CUT_LEADER, faults.RESTART_FOLLOWER],
  },
  {
    name: "ovsdb-clocks",
    start: (folder) => OvsdbTestCluster.start(folder, 3),
    faults: [faults.KILL_LEADER, faults.TRANSFER, faults.PAUSE_LEADER, faults.STOP_LEADER],
    clocks: [0, 754_000, -4_200],
  },
  {
    name: "rabbitmq",
    start: () => RabbitTestCluster.start(),
    faults: [faults.KILL_LEADER, faults.STOP_LEADER, faults.TRANSFER],
  },
];

/** The small share that `npm run clusters` runs: faults whose outcome does not depend on luck. */
export const STEADY_RUNS: readonly Run[] = [
  {
    name: "steady-etcd",
    start: etcd(3, false),
    faults: [faults.KILL_LEADER, faults.PAUSE_LEADER, faults.TRANSFER],
  },
  { name: "steady-cut", start: etcd(3, true), faults: [faults.CUT_LEADER] },
];
