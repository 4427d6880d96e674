/** Remembers since when each link is cut, because a world only knows which are cut now. */
import type { NodeId } from "../../raft/index.ts";
import type { Microseconds } from "../inputs/time.ts";
import { type Network, isCut } from "../world/network.ts";

type Faults = Pick<Network, "groups" | "isolated" | "cuts">;

export class CutDates {
  /** Each state of the network since it was last whole, oldest first. */
  #states: { readonly faults: Faults; readonly at: Microseconds }[] = [];

  note({ groups, isolated, cuts }: Faults, at: Microseconds): void {
    const faults = { groups, isolated, cuts };
    if (groups.length + isolated.length + cuts.length === 0) {
      this.#states = [];
    } else if (JSON.stringify(faults) !== JSON.stringify(this.#states.at(-1)?.faults)) {
      this.#states.push({ faults, at });
    }
  }

  /** Undefined if the link works. For a member that joins during a split, it is the split's date. */
  since(from: NodeId, to: NodeId): Microseconds | undefined {
    if (from === to) return undefined;
    const lastWorking = this.#states.findLastIndex(({ faults }) => !isCut(faults, from, to));
    return this.#states[lastWorking + 1]?.at;
  }
}
