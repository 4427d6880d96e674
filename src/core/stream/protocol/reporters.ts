/** Who observes the nodes of a stream. That decides what it means when one can't be reached. */
import type { Origin } from "./message.ts";
import { originTraits } from "./origin.ts";

const BRIDGES: ReadonlySet<string | undefined> = new Set(["etcd", "nats", "rabbitmq"]);

/** One of our own bridges polls the nodes from outside the cluster. */
export function isFromBridge(origin: Origin | undefined): boolean {
  return BRIDGES.has(origin?.kind.toLowerCase());
}

/** The members report themselves, so a frozen one reports nothing. A simulation knows better. */
export function isFromMembers(origin: Origin | undefined): boolean {
  const { isDirect, isPrinted, reportsEachChange } = originTraits(origin);
  return isDirect && (isPrinted || !reportsEachChange);
}

/** The exporter gathers its peers' reports, as ours does. It always says all that it knows. */
export function isGathered(origin: Origin | undefined): boolean {
  return origin?.exporters !== undefined;
}
