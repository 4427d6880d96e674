/** Random faults for a cluster: long enough that an observer must notice, with pauses between. */
import { randomFrom } from "#viewer/core/base/index.ts";
import type { NodeChange, NodeId } from "#classroom/core/raft/index.ts";
import type { Action } from "#classroom/core/simulation/index.ts";

export interface TimedFault {
  readonly atMs: number;
  readonly actions: readonly Action[];
}

/** What may happen besides crashes, pauses, partitions and transfers. */
export interface FaultKinds {
  /** One connection breaks, and others stay. */
  readonly hasSingleCuts: boolean;
  /** Messages pass in one direction only. */
  readonly hasOneWayCuts: boolean;
  readonly hasMemberChanges: boolean;
}

interface Fault {
  readonly begin: readonly Action[];
  readonly end?: Action;
}

/** The highest id of a node, also of one that is added. */
export const LAST_NODE = 7;

/** An integer from the first to the last, both included. */
export type Pick = (first: number, last: number) => number;

export function picker(seed: number): Pick {
  const draw = randomFrom(seed);
  return (first, last) => first + Math.floor(draw() * (last - first + 1));
}

/** Sorted by time. Each fault is repaired before the next one begins, half of the time. */
export function randomFaults(
  seed: number,
  voters: number,
  untilMs: number,
  { hasSingleCuts, hasOneWayCuts, hasMemberChanges }: FaultKinds,
): readonly TimedFault[] {
  const between = picker(seed);
  let nodes = voters;

  const nextFault = (): Fault => {
    if (hasMemberChanges && between(1, 5) <= 2) {
      const isAdded = nodes < LAST_NODE && between(0, 1) === 1;
      if (!isAdded) return { begin: [{ type: "remove-node", node: between(1, nodes) }] };
      nodes += 1;
      return addition(between, nodes);
    }
    const isOneWay = hasOneWayCuts && between(1, 5) <= 2;
    return isOneWay ? oneWayCut(between, nodes) : fault(between, nodes, hasSingleCuts);
  };

  const faults: TimedFault[] = [];
  let atMs = between(8_000, 20_000);
  while (atMs < untilMs) {
    const durationMs = between(2_000, 40_000);
    const { begin, end } = nextFault();
    faults.push({ atMs, actions: begin });
    if (end !== undefined) faults.push({ atMs: atMs + durationMs, actions: [end] });
    atMs += between(1, 2) === 1 ? durationMs + between(0, 15_000) : durationMs / 2;
  }

  return faults.toSorted((a, b) => a.atMs - b.atMs);
}

function fault(between: Pick, nodes: number, hasSingleCuts: boolean): Fault {
  const node = between(1, nodes);
  switch (between(hasSingleCuts ? 1 : 2, 7)) {
    case 1: {
      const other = (node % nodes) + 1;
      const begin = [
        { type: "cut", from: node, to: other },
        { type: "cut", from: other, to: node },
      ] as const;
      return { begin, end: { type: "heal" } };
    }
    case 2:
    case 6:
      return { begin: [{ type: "crash", node }], end: { type: "restart", node } };
    case 3:
      return { begin: [{ type: "isolate", node }], end: { type: "reconnect", node } };
    case 4:
      return { begin: [{ type: "pause", node }], end: { type: "resume", node } };
    case 5:
      return { begin: [{ type: "transfer-leadership", node }] };
    default:
      return {
        begin: [{ type: "partition", groups: split(between, nodes) }],
        end: { type: "heal" },
      };
  }
}

/** A node hears none of the others, or none of them hears it. */
function oneWayCut(between: Pick, nodes: number): Fault {
  const node = between(1, nodes);
  const isDeaf = between(0, 1) === 1;
  const others = Array.from({ length: nodes }, (_, index) => index + 1).filter((id) => id !== node);
  const begin = others.map((other): Action => {
    const [from, to] = isDeaf ? [other, node] : [node, other];
    return { type: "cut", from, to };
  });
  return { begin, end: { type: "reconnect", node } };
}

/** As a voter, or as a learner that gets its vote later. */
function addition(between: Pick, node: NodeId): Fault {
  const adding = (type: NodeChange["type"]): Action => ({
    type: "change-members",
    change: { transition: "auto", changes: [{ type, node }] },
  });
  return between(0, 1) === 1
    ? { begin: [adding("add-voter")] }
    : { begin: [adding("add-learner")], end: adding("add-voter") };
}

/** Into two parts, or three. */
function split(between: Pick, nodes: number): readonly (readonly NodeId[])[] {
  const parts = between(2, 3);
  const groups: NodeId[][] = Array.from({ length: parts }, () => []);
  for (let node = 1; node <= nodes; node++) groups[between(0, parts - 1)]?.push(node);
  return groups.filter((group) => group.length > 0);
}
