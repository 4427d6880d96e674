import type { Maker, Origin } from "#viewer/core/protocol/index.ts";

const MAKERS: Readonly<Record<string, Maker>> = {
  etcd: "bridge",
  nats: "bridge",
  rabbitmq: "bridge",
  simulation: "simulation",
  "printed lines": "printed lines",
  "Raft program": "program",
  "real etcd": "etcd demo",
};

/** The origin of our own source of this kind, or else that of an exporter. */
export function originOf(kind: string): Origin {
  const madeBy = kind.endsWith(" logs") ? "logs" : MAKERS[kind];
  return { ...(madeBy && { madeBy }), kind };
}
