/** Plans the buttons that act on one member or one link. */
import type { MemberAction } from "#viewer/core/protocol/index.ts";
import { type NetworkStep, areLinked, hasOwnCut, networkAfter } from "./demo-network.ts";
import { DEMO_KEY, type DemoCluster, type DemoMember } from "./demo-script.ts";
import {
  NO_LEADER,
  NO_LINKS,
  type DemoPlan,
  linkedTo,
  memberOf,
  namesOf,
  planned,
  refused,
} from "./plan.ts";

type MemberPlanner = (member: DemoMember, cluster: DemoCluster) => DemoPlan;

export const MEMBER_PLANS: Readonly<Record<MemberAction, MemberPlanner>> = {
  write({ id, name }, { nextValue }) {
    const sentence = `The client asks ${name} to write ${DEMO_KEY} = ${nextValue}.`;
    return planned(sentence, { type: "write", node: id, key: DEMO_KEY, value: `${nextValue}` });
  },
  read({ id, name }) {
    const sentence = `The client asks ${name} for ${DEMO_KEY}.`;
    return planned(sentence, { type: "read", node: id, key: DEMO_KEY });
  },
  "local-read"({ id, name }) {
    const sentence = `The client asks ${name} for its own copy of ${DEMO_KEY}.`;
    return planned(sentence, { type: "local-read", node: id, key: DEMO_KEY });
  },
  crash({ id, name, isDown }) {
    if (isDown) return refused(`${name} is already down.`);
    return planned(`${name} has crashed.`, { type: "crash", node: id });
  },
  restart({ id, name, isDown }) {
    if (!isDown) return refused(`${name} is not down.`);
    return planned(`${name} restarts from its disk.`, { type: "restart", node: id });
  },
  "cut-off"({ id, name }, cluster) {
    if (cluster.members.length < 2) return NO_LINKS;
    if (linkedTo(cluster, id).length === 0) return refused(`${name} is already cut off.`);
    return planned(`${name} is cut off from the others.`, { type: "isolate", node: id });
  },
  reconnect,
  freeze({ id, name, isRunning, isFrozen }, { canFreeze }) {
    if (!canFreeze) return refused("This system can’t freeze a process.");
    if (isFrozen) return refused(`${name} is already frozen.`);
    if (!isRunning) return refused(`${name} is not running.`);
    return planned(`${name} is frozen.`, { type: "pause", node: id });
  },
  thaw({ id, name, isFrozen }) {
    if (!isFrozen) return refused(`${name} is not frozen.`);
    return planned(`${name} goes on where it stopped.`, { type: "resume", node: id });
  },
  lead({ id, name, isRunning }, cluster) {
    const leader = memberOf(cluster, cluster.leader);
    if (leader === undefined) return NO_LEADER;
    if (leader.id === id) return refused(`${name} already leads.`);
    if (!isRunning) return refused(`${name} is not running.`);
    if (!areLinked(cluster.network, leader.id, id)) {
      return refused(`${leader.name}, the leader, can’t reach ${name}.`);
    }
    const sentence = `${leader.name} is asked to hand the lead to ${name}.`;
    return planned(sentence, { type: "transfer-leadership", node: id });
  },
};

/** Heals a member's links. If a partition has cut it off, it moves to the other side. */
function reconnect({ id, name }: DemoMember, cluster: DemoCluster): DemoPlan {
  const { groups, isolated, cuts } = cluster.network;
  const steps: NetworkStep[] = [];
  if (isolated.includes(id) || cuts.some(({ from }) => from === id)) {
    steps.push({ type: "reconnect", node: id });
  }

  if (groups.flat().includes(id)) {
    const left = groups.map((group) => group.filter((node) => node !== id));
    steps.push({ type: "partition", groups: left.filter(({ length }) => length > 0) });
  }

  const linked = linkedTo({ ...cluster, network: steps.reduce(networkAfter, cluster.network) }, id);
  const reachesAll = linked.length === cluster.members.length - 1;
  if (steps.length === 0) {
    return refused(
      reachesAll ? `${name} is not cut off.` : "Reconnect the other side, or press Heal.",
    );
  }

  if (reachesAll) return planned(`${name} is reconnected.`, ...steps);
  if (linked.length === 0) {
    return planned(`${name} is reconnected, but the others are still cut off.`, ...steps);
  }

  return planned(`${name} is reconnected to ${namesOf(cluster, linked)}.`, ...steps);
}

export function linkPlan(
  action: "cut-link" | "mend-link",
  { id: from }: DemoMember,
  { id: to }: DemoMember,
  cluster: DemoCluster,
): DemoPlan {
  if (from === to) return refused("A link needs two different members.");
  const { network } = cluster;
  const link = `The link between ${namesOf(cluster, [from, to])}`;
  const mend = { type: "heal-link", from, to, both: true } as const;
  if (!areLinked(networkAfter(network, mend), from, to)) {
    return refused(`${link} is part of a larger cut: press Heal.`);
  }

  const isCut = hasOwnCut(network, from, to);
  if (action === "mend-link") {
    return isCut ? planned(`${link} is mended.`, mend) : refused(`${link} is not cut.`);
  }

  if (isCut) return refused(`${link} is already cut.`);
  return planned(`${link} is cut.`, { type: "cut-link", from, to });
}
