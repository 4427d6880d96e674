/** Which outages each system goes through, each on a new cluster, and how long it may take. */
import * as any from "./any-outages.ts";
import type { ClusterOptions, OutageCluster } from "./cluster.ts";
import { ETCD_CLUSTER_OUTAGES } from "./etcd-cluster-outages.ts";
import { ETCD_MEMBER_OUTAGES } from "./etcd-member-outages.ts";
import { Etcd } from "./etcd.ts";
import * as hashicorp from "./hashicorp-outages.ts";
import { Consul, Nomad, Vault } from "./hashicorp.ts";
import { NATS_OUTAGES } from "./nats-outages.ts";
import { Nats } from "./nats.ts";
import type { Outage, Scene } from "./scene.ts";

interface System {
  readonly name: string;
  readonly program: string;
  /** How long writes may fail while a source still says `healthy`. Only some have a bridge. */
  readonly allowanceMs: { readonly logs: number; readonly bridge?: number };
  readonly holdMs: number;
}

export interface OutageRun extends Omit<Outage, "act"> {
  readonly system: System;
  readonly create: (folder: string) => {
    readonly cluster: OutageCluster;
    readonly act: (scene: Scene) => Promise<void>;
  };
}

function runsOf<Cluster extends OutageCluster>(
  system: System,
  Kind: new (folder: string, options: ClusterOptions) => Cluster,
  outages: readonly Outage<Cluster>[],
): readonly OutageRun[] {
  return [any.HEALTHY, any.FOLLOWER_KILLED, any.LEADER_KILLED, ...outages].map((outage) => ({
    ...outage,
    name: `${system.name}-${outage.name}`,
    system,
    create(folder) {
      const cluster = new Kind(folder, outage);
      return { cluster, act: (scene) => outage.act(cluster, scene) };
    },
  }));
}

/** A member notices within two election timeouts, of 1.5 s in etcd and 2 s in hashicorp/raft. */
const ETCD = {
  name: "etcd",
  program: "etcd",
  allowanceMs: { logs: 5_000, bridge: 5_000 },
  holdMs: 13_000,
};
const like = (name: string): System => ({
  name,
  program: name,
  allowanceMs: { logs: 6_000 },
  holdMs: 13_000,
});
/** Its election timeout is 4 to 9 s, and a leader without a quorum steps down after up to 20 s. */
const NATS = {
  name: "nats",
  program: "nats-server",
  allowanceMs: { logs: 22_000, bridge: 10_000 },
  holdMs: 20_000,
};

/* oxlint-disable typescript/no-unsafe-class-instance-assignment -- an outage of any cluster suits each */
export const OUTAGE_RUNS: readonly OutageRun[] = [
  ...runsOf(ETCD, Etcd, [
    ...any.majorityLost(),
    // From 3.5 on, only a probe notices it, and probes are logged every 30 s.
    any.frozen(40_000),
    any.CERTIFICATE,
    any.DISK_FULL,
    any.SLOW_DISK,
    any.CRASH,
    any.CHURN,
    ...any.ofFive(),
    any.secondFault(),
    any.UNEVEN_LOGS,
    ...ETCD_CLUSTER_OUTAGES,
    ...ETCD_MEMBER_OUTAGES,
  ]),
  ...runsOf(NATS, Nats, [
    ...any.majorityLost(32_000),
    any.CERTIFICATE,
    any.DISK_FULL,
    ...any.ofFive(32_000),
    any.secondFault(32_000),
    any.UNEVEN_LOGS,
    ...NATS_OUTAGES,
  ]),
  ...runsOf<Consul>(like("consul"), Consul, [
    ...any.majorityLost(),
    any.CERTIFICATE,
    any.DISK_FULL,
    any.CHURN,
    hashicorp.PEERS_FILE,
    hashicorp.CONSUL_RESTORED,
  ]),
  ...runsOf<Vault>(like("vault"), Vault, [
    ...any.majorityLost(),
    hashicorp.PEERS_FILE,
    ...hashicorp.VAULT_OUTAGES,
  ]),
  ...runsOf<Nomad>(like("nomad"), Nomad, [
    ...any.majorityLost(),
    any.frozen(20_000),
    any.CERTIFICATE,
    any.CRASH,
    hashicorp.PEERS_FILE,
    hashicorp.NOT_A_MEMBER,
    hashicorp.SLOW_NETWORK,
  ]),
];
