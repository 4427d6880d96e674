/** Who observes the nodes of a stream. That decides what it means when one can't be reached. */
import type { Origin } from "./message.ts";
import { originTraits } from "./origin.ts";

const BRIDGES: ReadonlySet<string | undefined> = new Set(["etcd", "nats", "rabbitmq"]);

/** One of our own bridges polls the nodes from outside the cluster. */
export function isFromBridge(origin: Origin | undefined): boolean {
  return BRIDGES.has(origin?.kind.toLowerCase());
}

/** Whether members report their own state, so a frozen one goes silent. False for simulations. */
export function isFromMembers(origin: Origin | undefined): boolean {
  const { isDirect, isPrinted, reportsEachChange } = originTraits(origin);
  return isDirect && (isPrinted || !reportsEachChange);
}

/** Whether the exporter collects its peers' reports, as ours does, and sends all it knows. */
export function isGathered(origin: Origin | undefined): boolean {
  return origin?.exporters !== undefined;
}
