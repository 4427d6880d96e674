/** Which links of the demo's cluster are cut, and by what. */

/** The cuts in the network. The simulator's network has the same fields, so it fits this type. */
export interface DemoNetwork {
  /** The sides of a partition. The members that are in no group form one more side. */
  readonly groups: readonly (readonly number[])[];
  readonly isolated: readonly number[];
  /** The links that were cut individually, each listed in both directions. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
}

export type NetworkStep =
  | { readonly type: "partition"; readonly groups: DemoNetwork["groups"] }
  | { readonly type: "isolate"; readonly node: number }
  | { readonly type: "reconnect"; readonly node: number }
  | { readonly type: "cut-link"; readonly from: number; readonly to: number }
  | { readonly type: "heal-link"; readonly from: number; readonly to: number; readonly both: true }
  | { readonly type: "heal" };

export const WHOLE_NETWORK: DemoNetwork = { groups: [], isolated: [], cuts: [] };

export function isWhole({ groups, isolated, cuts }: DemoNetwork): boolean {
  return groups.length + isolated.length + cuts.length === 0;
}

export function hasOwnCut({ cuts }: DemoNetwork, one: number, other: number): boolean {
  return cuts.some(({ from, to }) => from === one && to === other);
}

/** Whether two different members can exchange messages. */
export function areLinked(network: DemoNetwork, one: number, other: number): boolean {
  const { groups, isolated } = network;
  if (isolated.includes(one) || isolated.includes(other)) return false;
  if (groups.some((group) => group.includes(one) !== group.includes(other))) return false;
  return !hasOwnCut(network, one, other);
}

export function networkAfter(network: DemoNetwork, step: NetworkStep): DemoNetwork {
  const { isolated, cuts } = network;
  if (step.type === "heal") return WHOLE_NETWORK;
  if (step.type === "partition") return { ...network, groups: step.groups };
  if (step.type === "isolate") return { ...network, isolated: [...isolated, step.node] };

  if (step.type === "reconnect") {
    return {
      ...network,
      isolated: isolated.filter((node) => node !== step.node),
      cuts: cuts.filter(({ from, to }) => from !== step.node && to !== step.node),
    };
  }

  const { from, to } = step;
  const others = cuts.filter((cut) => ![from, to].every((end) => [cut.from, cut.to].includes(end)));
  if (step.type === "heal-link") return { ...network, cuts: others };

  return { ...network, cuts: [...others, { from, to }, { from: to, to: from }] };
}
