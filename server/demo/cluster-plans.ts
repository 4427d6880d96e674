/** Plans the buttons that act on the whole cluster, for which the demo chooses the members. */
import { majorityOf } from "#viewer/core/cluster/index.ts";
import type { DemoAction, RetryAction, StoryAction } from "#viewer/core/protocol/index.ts";
import { isWhole } from "./demo-network.ts";
import {
  type DemoCluster,
  type DemoMember,
  minorityOf,
  votersFromLeader,
  writeToLeaders,
} from "./demo-script.ts";
import { MEMBER_PLANS } from "./member-plans.ts";
import {
  NO_LEADER,
  NO_LINKS,
  type DemoPlan,
  isPossible,
  linkedTo,
  memberOf,
  namesOf,
  planned,
  refused,
} from "./plan.ts";

export function clusterPlan(
  action: DemoAction | StoryAction,
  cluster: DemoCluster,
  lastCrashed: DemoMember | undefined,
): DemoPlan {
  if (action === "restart") {
    return lastCrashed ? MEMBER_PLANS.restart(lastCrashed, cluster) : refused("No member is down.");
  }

  if (action === "heal") return heal(cluster);
  const leader = memberOf(cluster, cluster.leader);
  if (leader === undefined) return NO_LEADER;
  if (action === "write") return write(leader, cluster);
  if (action === "crash") return MEMBER_PLANS.crash(leader, cluster);
  if (action === "split") return cutOffLeader(cluster);

  const fault =
    action === "split-and-write" ? cutOffLeader(cluster) : crashFollowers(leader, cluster);
  if (!isPossible(fault)) return fault;

  const { sentence, steps } = MEMBER_PLANS.write(leader, cluster);
  return planned(`${fault.sentence} ${sentence}`, ...fault.steps, ...steps);
}

export function retryPlan(action: RetryAction, request: number, cluster: DemoCluster): DemoPlan {
  const asked = cluster.members.find(({ unanswered }) => unanswered.includes(request));
  if (asked === undefined) return refused("Only a recent write that got no answer can be retried.");
  const { id, name } = memberOf(cluster, cluster.leader) ?? asked;
  const keepsSerial = action === "retry";
  const how = keepsSerial ? "with its serial number" : "as a new command";
  const sentence = `The client retries the write at ${name}, ${how}.`;
  return planned(sentence, { type: "retry", node: id, request, keepsSerial });
}

function heal({ network }: DemoCluster): DemoPlan {
  if (isWhole(network)) return refused("No link is cut.");
  return planned("All links are mended.", { type: "heal" });
}

function write(leader: DemoMember, cluster: DemoCluster): DemoPlan {
  const leaders = cluster.members.filter(({ isLeading }) => isLeading).map(({ id }) => id);
  if (leaders.length < 2) return MEMBER_PLANS.write(leader, cluster);
  const sentence = `${namesOf(cluster, leaders)} claim to lead, and each gets a write.`;
  return planned(sentence, ...writeToLeaders(cluster));
}

/** Splits off the leader, together with one follower if the rest can still elect a new leader. */
function cutOffLeader(cluster: DemoCluster): DemoPlan {
  if (cluster.network.groups.length > 0) return refused("The cluster is already split.");
  const voters = votersFromLeader(cluster);
  if (voters.length < 2) return NO_LINKS;

  const present = voters.filter(
    (id) =>
      id === cluster.leader ||
      (memberOf(cluster, id)?.isRunning && linkedTo(cluster, id).length > 0),
  );

  const spare = minorityOf(voters) - (voters.length - present.length);
  const side = present.slice(0, spare >= 2 ? 2 : 1);
  const sentence = `${namesOf(cluster, side)} ${side.length > 1 ? "are" : "is"} cut off from the others.`;
  return planned(sentence, { type: "partition", groups: [side] });
}

/**
 * Crashes followers until the leader is one short of a majority. When one of them restarts, only a
 * member with the old leader's longer log can be elected.
 */
function crashFollowers(leader: DemoMember, cluster: DemoCluster): DemoPlan {
  const voters = votersFromLeader(cluster);
  if (voters.length < 2) return refused("A cluster of one has no followers.");

  const linked = linkedTo(cluster, leader.id);
  const followers = voters.filter((id) => {
    const member = memberOf(cluster, id);
    return linked.includes(id) && !member?.isDown && !member?.isFrozen;
  });

  const victims = followers.slice(majorityOf({ voters: voters.length }) - 2);
  if (victims.length === 0) return refused(`${leader.name} has already lost its majority.`);

  const sentence = `${namesOf(cluster, victims)} ${victims.length > 1 ? "have" : "has"} crashed.`;
  return planned(sentence, ...victims.map((node) => ({ type: "crash", node }) as const));
}
