/** What a button would do to the demo's cluster, and a sentence that describes it. */
import { listOf } from "#viewer/core/base/index.ts";
import { areLinked } from "./demo-network.ts";
import type { DemoCluster, DemoMember, DemoStep } from "./demo-script.ts";

export interface DemoPlan {
  /** Empty if the action is impossible now. The sentence then says why. */
  readonly steps: readonly DemoStep[];
  readonly sentence: string;
}

export const planned = (sentence: string, ...steps: DemoStep[]): DemoPlan => ({ steps, sentence });
export const refused = (sentence: string): DemoPlan => ({ steps: [], sentence });
export const isPossible = ({ steps }: DemoPlan): boolean => steps.length > 0;

export const NO_LEADER = refused("There is no leader at the moment.");
export const NO_LINKS = refused("A cluster of one has no links to cut.");

export function memberOf({ members }: DemoCluster, id: number | undefined): DemoMember | undefined {
  return members.find((member) => member.id === id);
}

export function namesOf({ members }: DemoCluster, ids: readonly number[]): string {
  return listOf(members.filter(({ id }) => ids.includes(id)).map(({ name }) => name));
}

/** The other members to which this one has a link that is not cut. */
export function linkedTo({ members, network }: DemoCluster, node: number): readonly number[] {
  return members.map(({ id }) => id).filter((id) => id !== node && areLinked(network, node, id));
}
