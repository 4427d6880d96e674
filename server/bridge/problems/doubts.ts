/** Rule 11 for a short look at a cluster: says what is still missing to call it healthy. */
import { displayText, listOf } from "../../../src/core/base/index.ts";
import { type ClusterFacts, type MemberFacts, isLeader } from "../cluster-facts.ts";
import { positionOf } from "./lagging.ts";
import { answers } from "./symptoms.ts";

/** Gives a clause; undefined once every member was seen to reply to the leader and to keep up. */
export function createDoubtWatch(): (facts: ClusterFacts) => string | undefined {
  const firstCounts = new Map<string, number>();
  const caughtUp = new Set<string>();
  let committed: number | undefined;

  const replies = (member: MemberFacts, leader: MemberFacts): boolean => {
    if (!answers(member)) return member.condition === "running";
    if (member.leaderless !== undefined || member.condition !== undefined) return false;
    const counts = replyCounts(leader);
    if (counts === undefined) return member.role === "follower";
    const [pair, count] = [`${leader.id} ${member.id}`, counts(member.id) ?? 0];
    if (!firstCounts.has(pair)) firstCounts.set(pair, count);
    return count !== firstCounts.get(pair);
  };
  const keepsUp = (member: MemberFacts, leader: MemberFacts): boolean => {
    committed ??= leader.commitIndex;
    const wanted = committed ?? 0;
    if ((positionOf(member, leader, wanted)?.has ?? wanted) >= wanted) caughtUp.add(member.id);
    return caughtUp.has(member.id);
  };
  return ({ members, symptoms = [], unchecked }) => {
    const leader = members.find(isLeader);
    if (leader === undefined) return "no member is known to lead";
    const others = members.filter((member) => member !== leader);
    const unheard = others.filter((member) => !replies(member, leader));
    const behind = others.filter((member) => !keepsUp(member, leader));
    const why = unheard[0]?.silent === undefined ? "" : ` (${unheard[0].silent})`;
    if (unheard.length > 0) return `no reply to the leader was seen from ${namesOf(unheard)}${why}`;
    if (behind.length > 0) return `${namesOf(behind)} did not catch up with the leader`;
    const [sign] = symptoms.filter(({ holdMs }) => holdMs).flatMap(({ evidence }) => evidence);
    return sign === undefined ? unchecked : `a member reports ${sign.text}`;
  };
}

/** A number for each member that changes with its replies; undefined if the leader has none. */
function replyCounts(leader: MemberFacts): ((id: string) => number | undefined) | undefined {
  const { contact, traffic } = leader;
  if (contact !== undefined) return (id) => contact.get(id)?.at;
  return traffic && ((id) => traffic.receivedBytes?.get(id));
}

function namesOf(members: readonly MemberFacts[]): string {
  if (members.length > 3) return `${members.length} members`;
  return listOf(members.map(({ name, id }) => displayText(name || id)));
}
