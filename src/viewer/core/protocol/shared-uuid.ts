/** Finds a uuid that one list gives to different nodes, as when a machine was cloned. */
import type { NodeReport } from "./message.ts";
import { parseNodeState } from "./node-state.ts";

/** A node that is merely listed twice, or in two parts, contradicts nothing. */
export function findSharedUuid(nodes: readonly NodeReport[]): string | undefined {
  const seen = new Map<string, NodeReport>();
  for (const node of nodes) {
    const earlier = seen.get(node.uuid);
    if (earlier !== undefined && contradict(earlier, node)) return node.uuid;
    seen.set(node.uuid, earlier === undefined ? node : { ...earlier, ...node });
  }

  return undefined;
}

function contradict(a: NodeReport, b: NodeReport): boolean {
  const isOtherNode = differ(a.commonName, b.commonName) || differ(a.addr, b.addr);
  return isOtherNode || differ(statusOf(a), statusOf(b));
}

/** A field that is blank says nothing. */
function differ(a = "", b = ""): boolean {
  return a !== "" && b !== "" && a !== b;
}

function statusOf({ state = "unknown" }: NodeReport): string | undefined {
  const { role, isInactive } = parseNodeState(state);
  return isInactive ? "inactive" : role;
}
