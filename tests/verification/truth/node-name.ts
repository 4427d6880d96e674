/** Names the simulated nodes. Each name is one string, which maps find faster than a new one. */
import { NOBODY, type NodeId } from "#classroom/core/raft/index.ts";

const names: string[] = [];

/** Empty for nobody. */
export function nameOf(id: NodeId): string {
  if (id === NOBODY) return "";
  names[id] ??= `node-${id}`;
  return names[id];
}

/** Finds the node that a name stands for. */
export function idOf(name: string): NodeId {
  return Number(name.slice("node-".length));
}
