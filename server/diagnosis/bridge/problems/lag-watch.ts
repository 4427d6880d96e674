/** Finds followers that run but are far behind, by how long they have lacked committed entries. */
import { Commits, isFarBehind } from "#workbench/core/history/detect/findings/index.ts";
import { GapTrend } from "#workbench/core/stream/replicated-log/index.ts";
import { REPLICATION_TIMEOUT_MS } from "#workbench/core/stream/failure-detector/index.ts";
import { type ClusterFacts, type MemberFacts, type Symptom, isLeader } from "../cluster-facts.ts";
import { HOLD_MS, answers } from "./symptoms.ts";

/** A lag of few entries gets more time, because polled indexes trail even in a healthy cluster. */
const FEW = { entries: 100, timeoutMs: 15_000 };
/** RabbitMQ's metrics for a member may be this old. */
const FIGURES_AGE_MS = 10_000;

export function createLagWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  const commits = new Commits<number>();
  /** Since when the leader has reported a lag of each member without a break. */
  let laggingSince: ReadonlyMap<string, number> = new Map();

  /** How the lag of each lagging member has developed recently. */
  let trends: ReadonlyMap<string, GapTrend> = new Map();
  return ({ at, members, program }) => {
    const earlierTrends = trends;
    const presentTrends = new Map<string, GapTrend>();
    trends = presentTrends;
    const lagging = members.filter(({ lag }) => lag !== undefined);
    laggingSince = new Map(lagging.map(({ id }) => [id, laggingSince.get(id) ?? at]));
    const [leader, second] = members.filter(isLeader);
    if (leader === undefined || second !== undefined) return [];

    const indexes = members.filter(answers).map(({ commitIndex = 0 }) => commitIndex);
    const committed = leader.writes ?? Math.max(0, ...indexes);
    commits.add({ index: committed, time: at });
    const gaining = new Set<Symptom>();

    const behind = members.flatMap((member): readonly Symptom[] => {
      const position = member === leader ? undefined : knownPosition(member, leader, committed);
      if (position === undefined || position.has >= committed) return [];

      const { has, text } = position;
      const trend = earlierTrends.get(member.id) ?? new GapTrend();
      presentTrends.set(member.id, trend);
      const isGaining = trend.add({ at, entries: committed - has });
      const lacked = commits.firstLacked(has);
      const since = Math.max(lacked?.time ?? at, laggingSince.get(member.id) ?? -Infinity);
      const lateMs = at - since - (program === "rabbitmq" ? FIGURES_AGE_MS : 0);
      const timeoutMs = committed - has < FEW.entries ? FEW.timeoutMs : REPLICATION_TIMEOUT_MS;
      if (lateMs < timeoutMs && !isFarBehind(has, committed)) return [];

      const about = { members: [member.id], amount: committed - has, holdMs: HOLD_MS };
      const evidence = [{ text, note: `${member.name}, whose leader is ${leader.name}` }];
      const symptom: Symptom = { kind: "behind", ...about, confidence: "proven", evidence };
      if (isGaining) gaining.add(symptom);

      return [symptom];
    });

    // A member that catches up is no problem, unless commits may have to wait for it.
    const areOthersWell = members.every(answers) && 2 * behind.length < members.length;
    return areOthersWell ? behind.filter((symptom) => !gaining.has(symptom)) : behind;
  };
}

/** How much of the log a running member is known to have. */
export function knownPosition(
  member: MemberFacts,
  leader: MemberFacts,
  committed: number,
): { readonly has: number; readonly text: string } | undefined {
  const { id, condition, lag, term, lastLogIndex, commitIndex } = member;
  const runs = condition === "running" || (condition === undefined && answers(member));
  if (!runs) return undefined;
  if (lag !== undefined) return { has: committed - lag, text: `current: false, lag: ${lag}` };

  const match = answers(leader) ? leader.progress?.get(id)?.match : undefined;
  // Indexes that come without a term are stale.
  const own = answers(member) && term !== undefined ? (lastLogIndex ?? commitIndex) : undefined;
  if (match === undefined && own === undefined) return undefined;

  const has = Math.max(match ?? 0, own ?? 0);
  return { has, text: `${has === match ? "match" : "index"}: ${has}, commit: ${committed}` };
}
