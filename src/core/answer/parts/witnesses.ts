/** Finds whose logs are missing, and who says in its own log that it has no leader. */
import { type LogHistory, possibleWriters, viewsAt } from "../../logs/index.ts";
import { isCandidate, isTakingPart, lacksLog, saysLeaderless } from "../../stream/cluster/index.ts";
import type { Account } from "../account.ts";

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
  const views = viewsAt(logs, account.end);
  const leaderless = new Map(views.map(({ member, from }) => [member, from]));
  // Some systems log only that their elections fail.
  const stuck = problems.find(({ kind, until }) => kind === "no-majority" && until === undefined);
  const isBySigns = stuck !== undefined && views.length + logs.leaders.length === 0;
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
    isSeen: views.some(({ from, isSeen }) => from === since && isSeen),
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
