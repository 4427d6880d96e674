/** Tells etcd from the products that embed it, or only its Raft library. */
import type { LoggedFact, Product } from "../../log-fact.ts";

/**
 * Recognises products that use only etcd's Raft library, so that etcdctl doesn't work with them.
 */
const BORROWERS = new RegExp(
  String.raw`dockerd|swarm|manager stopped|module=raft|dgraph|raft\.go:\d+: INFO| log\.go:\d+\] |` +
    String.raw`level=info msg="\w+ became|INFO\[\d`,
);
/** Matches a small member id, which reveals another product: etcd's own ids are hashes. */
const COUNTED_ID = /\s\d{1,3} (?:state\.commit|became \S+ at term|\[(?:log)?term:)/;
/** Products that embed a whole etcd, recognised by their name, their paths or their log format. */
const EMBEDDERS: readonly (readonly [RegExp, Partial<Product>])[] = [
  [/^rke2|\/rancher\/rke2\//, { embedder: "rke2" }],
  [/^k3s|\/rancher\/k3s\//, { embedder: "k3s", process: "k3s" }],
  [/\] \[\w+\.go:\d+\] \["/, { embedder: "pd", process: "pd-server" }],
  [/openshift-etcd|\/static-pod-certs\//, { embedder: "openshift" }],
];
/** A panic of bbolt. It doesn't identify etcd, because Consul, Nomad and Vault use bbolt too. */
const OF_BBOLT = /panic: (?:freepages|invalid database)/;

export function productWithEtcd(lines: string, facts: readonly LoggedFact[]): Product {
  const isBorrower =
    BORROWERS.test(`${lines} ${facts[0]?.program}`) ||
    COUNTED_ID.test(lines) ||
    (OF_BBOLT.test(lines) && facts.every(({ fact }) => /^(?:mentions|trouble)$/.test(fact.type)));
  if (isBorrower) return { program: undefined };
  const clues = `${facts[0]?.program} ${facts[0]?.file} ${lines}`;
  return { program: "etcd", ...EMBEDDERS.find(([words]) => words.test(clues))?.[1] };
}
