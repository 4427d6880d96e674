/** What the members' own logs say of them at the end, beyond their roles. */
import { type Cluster, isTakingPart } from "../../stream/cluster/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";
import { type LogHistory, historyEnd } from "../history/log-history.ts";
import { viewsAt } from "../history/views.ts";
import { placeIn } from "../read/forms/turned-log.ts";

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
  /** It is the only voter of its member list. */
  readonly isSole: boolean;
}

/** Undefined if no running member's last word is that it has no leader. */
export function witnessesIn(
  logs: LogHistory,
  cluster: Cluster,
  lasting: readonly Problem[],
): Witnesses | undefined {
  const views = viewsAt(logs, historyEnd(logs));
  const leaderless = new Map(views.map(({ member, from }) => [member, from]));
  // Some systems log only that their elections fail.
  const stuck = lasting.find(({ kind }) => kind === "no-majority");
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
    isSole: logs.signs.some(
      ({ sign, by, lastAt }) =>
        sign.detail === "sole voter" &&
        lastAt >= since &&
        running.every(([{ name }]) => name === by),
    ),
    isSeen: views.some(({ from, isSeen }) => from === since && isSeen),
  };
}

/** A request that stalls may have a slow leader. */
function saysSo({ sign, lastAt }: LogHistory["signs"][number], since: number): boolean {
  return sign.kind === "no-majority" && sign.detail !== "stalls" && lastAt >= since;
}

/** Every member begins as a follower, but its Raft may not have come that far. */
export function hasOnlyStarted(name: string, { facts }: LogHistory): boolean {
  const last = facts.findLast(
    ({ owner, fact }) => owner.name === name && /^(?:role|follows|started)$/.test(fact.type),
  );
  return last?.fact.type === "started";
}

/** A crash lasts until the member is back in the cluster, but its process may already run again. */
export function hasRestarted(name: string, { signs, facts, turned }: LogHistory): boolean {
  const crash = signs.findLast(
    ({ by, sign }) => by === name && (sign.kind === "crash" || sign.isFatal),
  );
  const start =
    crash && facts.findLast(({ owner, fact }) => owner.name === name && fact.type === "started");
  if (crash === undefined || start === undefined) return false;
  // The times of pasted lines may go back.
  const isAbove = start.file === crash.file && placeIn(turned, start) < placeIn(turned, crash);
  return start.at > crash.lastAt && !isAbove;
}
