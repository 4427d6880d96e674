/** Finds whose logs are missing, and who says in its own log that it has no leader. */
import { type LogHistory, type LogMember, possibleWriters, systemNamed } from "../../logs/index.ts";
import { isCandidate, isTakingPart, lacksLog, saysLeaderless } from "../../stream/cluster/index.ts";
import type { Account } from "../account.ts";

/** A member without a leader stands again within this time. */
const AGAIN_MS = 30_000;

/** The names of the present members that certainly have no log. */
export function missingLogs({ logs, cluster }: Account): readonly string[] {
  if (logs === undefined)
    return [...cluster.nodes.values()].filter(lacksLog).map(({ uuid }) => uuid);
  return logs.members.flatMap(({ name, files }) =>
    files.length === 0 && cluster.nodes.has(name) && !possibleWriters(logs).has(name) ? name : [],
  );
}

export interface Witnesses {
  readonly names: readonly string[];
  /** Since when none of them has had a leader. */
  readonly since: number;
  /** A log shows that it had one before. */
  readonly isSeen: boolean;
  /** Only a warning says so, among lines that would show no win. */
  readonly isMoment?: boolean;
  /** Its lines only fit that, and don't say it. */
  readonly isProbable?: boolean;
}

/** Undefined if no running member's last word is that it has no leader. */
export function witnessesIn(account: Account): Witnesses | undefined {
  const { logs, cluster, problems, isOfLogs } = account;
  if (logs === undefined) return isOfLogs ? recordedWitnesses(account) : undefined;
  const leaderless = new Map<LogMember, number>();
  const hadLeader = new Set<LogMember>();
  const leaders = new Set<LogMember>();
  const terms = new Map<LogMember, { readonly term: number; readonly at: number }>();
  const candidacies = new Map<LogMember, number>();
  /** The lines in which these lost their leader were left out. */
  const unseen = new Set<LogMember>();
  for (const { fact, term, owner, at, system } of logs.facts) {
    const isLed =
      fact.type === "follows"
        ? fact.leader !== undefined
        : fact.type === "role" && fact.role === "leader";
    const hasNone =
      fact.type === "follows" ||
      (fact.type === "role" && fact.role !== "follower") ||
      (fact.type === "trouble" && fact.trouble === "lost-majority");
    const last = terms.get(owner);
    const skips = fact.type === "role" && (term ?? 0) > (last?.term ?? Infinity) + 1;
    // Picked lines may leave out a leader between two candidacies.
    if (hasNone && skips && at - (last?.at ?? at) > AGAIN_MS) leaderless.delete(owner);
    // Only a follower misses heartbeats, so a candidate had become one again.
    if (fact.type === "follows" && at - (candidacies.get(owner) ?? at) > AGAIN_MS)
      leaderless.delete(owner);
    if (fact.type === "role" && fact.role === "candidate") candidacies.set(owner, at);
    else if (fact.type === "role" || fact.type === "follows") candidacies.delete(owner);
    if (isLed) {
      leaderless.delete(owner);
      unseen.delete(owner);
      hadLeader.add(owner);
    } else if (hasNone && !leaderless.has(owner)) {
      leaderless.set(owner, at);
      if (skips) unseen.add(owner);
    }
    if ((fact.type === "role" || fact.type === "follows") && term !== undefined)
      terms.set(owner, { term, at });
    if (fact.type === "follows" && fact.lost !== undefined) hadLeader.add(owner);
    // A candidate that steps back may have found a leader without naming it.
    if (fact.type !== "role") continue;
    const mayHaveFound =
      !hadLeader.has(owner) || (!leaders.has(owner) && !systemNamed(system)?.namesLeader);
    if (fact.role === "follower" && mayHaveFound && leaderless.delete(owner))
      hadLeader.delete(owner);
    if (fact.role === "leader") leaders.add(owner);
    else leaders.delete(owner);
  }
  // Some systems log only that their elections fail.
  const stuck = problems.find(({ kind, until }) => kind === "no-majority" && until === undefined);
  const isBySigns = stuck !== undefined && leaderless.size + hadLeader.size === 0;
  if (isBySigns)
    for (const member of logs.members)
      if (logs.signs.some((each) => each.by === member.name && saysSo(each, stuck.from)))
        leaderless.set(member, stuck.from);
  const news = logs.signs.findLast(({ sign }) => sign.kind === "leads" && sign.needsNoLeader);
  const hasHeard = news !== undefined && logs.leaders.length === 0 && stuck === undefined;
  const running = [...leaderless].filter(([{ name }, since]) => {
    if (hasHeard && news.at >= since) return false;
    const node = cluster.nodes.get(name);
    return node !== undefined && isTakingPart(node) === "yes";
  });
  if (running.length === 0) return undefined;
  const since = Math.max(...running.map(([, at]) => at));
  return {
    names: running.map(([{ name }]) => name),
    since,
    isProbable:
      isBySigns && logs.signs.every((each) => each.sign.needsNoLeader || !saysSo(each, since)),
    isMoment: stuck === undefined && logs.facts.every(({ fact }) => fact.type !== "role"),
    isSeen: running.some(
      ([member, at]) => at === since && hadLeader.has(member) && !unseen.has(member),
    ),
  };
}

/** A request that stalls may have a slow leader. */
function saysSo({ sign, lastAt }: LogHistory["signs"][number], since: number): boolean {
  return sign.kind === "no-majority" && sign.detail !== "stalls" && lastAt >= since;
}

/** A recording of logs has no lines, but keeps who has no leader, and since when. */
function recordedWitnesses({ cluster, problems, leaders }: Account): Witnesses | undefined {
  const stuck = problems.find(({ kind, until }) => kind === "no-majority" && until === undefined);
  const running = [...cluster.nodes.values()].filter(
    (node) => isTakingPart(node) === "yes" && !lacksLog(node),
  );
  const witnesses = running.filter(
    (node) => running.length === 1 || isCandidate(node) || saysLeaderless(node),
  );
  if (stuck === undefined || witnesses.length === 0) return undefined;
  const isSeen = leaders.some(({ until }) => until === stuck.from);
  return { names: witnesses.map(({ uuid }) => uuid), since: stuck.from, isSeen };
}
