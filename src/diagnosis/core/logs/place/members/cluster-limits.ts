/** Checks whether logs describe a cluster that is too large to analyse. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { ReadLogs } from "../../read/log-reader.ts";
import { hostOf } from "./addresses.ts";
import { othersIn } from "./members.ts";
import { raftGroupsOf } from "../raft-groups.ts";
import { systemNamed } from "../../read/systems/index.ts";

const CLUSTER_LIMITS = { members: 2_000, links: 100_000 };

/** A sentence that names the exceeded limit, or undefined if the logs are within all limits. */
export function exceededLimit(logs: ReadLogs): string | undefined {
  const { members, links } = CLUSTER_LIMITS;
  const sentence = (most: number, what: string): string =>
    `The logs exceed the limit of ${most.toLocaleString("en")} ${what}. ` +
    "Open fewer logs, or a shorter period.";
  if (logs.signs.length > links && linksIn(logs) > links) return sentence(links, "failing links");

  // Counting names is much quicker than finding out which mean the same member.
  const mayExceed = namesIn(logs) > members;
  if (mayExceed && (raftGroupsOf(logs)[0]?.members.all.length ?? 0) > members) {
    return sentence(members, "members");
  }

  return undefined;
}

/** Counts the distinct member names, except TiKV's peer ids, which differ in each region. */
function namesIn({ facts }: ReadLogs): number {
  const names = new Set<string>();
  for (const { fact, source, member, system } of facts) {
    const hasPeers = systemNamed(system)?.knowsMembersBy === "peer ids";
    names.add(hasPeers ? source : (member ?? source));
    if (!hasPeers) for (const name of othersIn(fact)) names.add(name);
  }
  return names.size;
}

function linksIn({ signs }: ReadLogs): number {
  const informants = new Map<string, Set<string>>();
  for (const { sign, source } of signs) {
    if (sign.kind === "unreachable" && sign.peer !== undefined) {
      entryOf(informants, hostOf(sign.peer), () => new Set()).add(source);
    }
  }

  // Cap the sources per peer at the number of peers, because a member may have many rotated logs.
  return [...informants.values()].reduce(
    (sum, { size }) => sum + Math.min(size, informants.size),
    0,
  );
}
