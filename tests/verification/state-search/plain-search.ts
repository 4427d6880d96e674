/**
 * A simple version of `explore` for tests. Its only optimisation is to forget messages with an
 * older term than the receiver's disk, once their refusal can't matter. Both must find the same
 * worlds.
 */

import { type Bounds, firstWorld, applyMove, movesOf } from "./small-world.ts";
import type { SmallWorld } from "./small-shape.ts";
import { mayBringTerm } from "./stale-messages.ts";
import { Transitions } from "./transitions.ts";

interface State {
  readonly world: SmallWorld;
  /** The numbers of the messages in flight, as a list and as bits. */
  readonly sent: readonly number[];
  readonly bits: bigint;
}

/** The number of worlds. Worlds that only differ in the ids of nodes 2 and 3 count as one. */
export function countWorlds(bounds: Bounds): number {
  const transitions = new Transitions();
  const { parts } = transitions;
  const worlds = new Set<string>();
  const states = new Set<string>();
  const unvisited: State[] = [];

  const visit = (state: State): void => {
    const { nodes, history, campaigns, writes, crashes, heartbeats } = state.world;
    const counts = [campaigns, writes, crashes, heartbeats];
    const name = [...nodes.map(({ number }) => number), history.number, ...counts].join(" ");
    const key = `${name} ${state.bits.toString(32)}`;
    if (states.has(key)) return;

    states.add(key);
    unvisited.push(state);
    const [one, three, two] = nodes.map((checked) => parts.mirroredNode(checked).number);
    const ofHistory = parts.mirroredHistory(history).number;
    const mirrored = [one, two, three, ofHistory, ...counts].join(" ");
    worlds.add(name < mirrored ? name : mirrored);
  };

  visit({ world: firstWorld(bounds, transitions), sent: [], bits: 0n });
  for (const { world, sent, bits } of unvisited) {
    const deliveries = sent.map((number) => {
      return { type: "deliver" as const, number, message: parts.message(number) };
    });
    for (const move of [...movesOf(world, bounds), ...deliveries]) {
      const after = applyMove(world, move, transitions);
      const added = after.sent.filter((number) => ((bits >> BigInt(number)) & 1n) === 0n);
      if (added.length === 0 && after.world === world) continue;

      const left = [...sent, ...added].filter((number) => {
        const message = parts.message(number);
        if (mayBringTerm(after.world, message, bounds)) return true;
        const { to, term } = message;
        return (after.world.nodes[to - 1]?.disk.term ?? 0) <= term;
      });

      const nodes = left.reduce((some, number) => some | (1n << BigInt(number)), 0n);
      visit({ world: after.world, sent: left, bits: nodes });
    }
  }

  return worlds.size;
}
