/** Tells etcd from the products that embed it, or only its Raft library. */
import type { LoggedFact, Product } from "../../log-fact.ts";

/** They use etcd's library, but etcdctl can't ask them. */
const BORROWERS = new RegExp(
  String.raw`dockerd|swarm|manager stopped|module=raft|dgraph|raft\.go:\d+: INFO| log\.go:\d+\] |` +
    String.raw`level=info msg="\w+ became|INFO\[\d`,
);
/** So do those that count their members from 1: etcd's own ids are hashes. */
const COUNTED_ID = /\s\d{1,3} (?:state\.commit|became \S+ at term|\[(?:log)?term:)/;
/** TiDB's PD has etcd inside, and its own form of lines. */
const OF_PD = /\] \[\w+\.go:\d+\] \["/;
/** Consul, Nomad and Vault store their logs with bbolt too. */
const OF_BBOLT = /panic: (?:freepages|invalid database)/;

export function productWithEtcd(lines: string, facts: readonly LoggedFact[]): Product {
  const isBorrower =
    BORROWERS.test(`${lines} ${facts[0]?.program}`) ||
    COUNTED_ID.test(lines) ||
    (OF_BBOLT.test(lines) && facts.every(({ fact }) => /^(?:mentions|trouble)$/.test(fact.type)));
  return {
    program: isBorrower ? undefined : "etcd",
    ...(facts[0]?.program === "k3s" && { process: "k3s" }),
    ...(OF_PD.test(lines) && { process: "pd-server" }),
  };
}
