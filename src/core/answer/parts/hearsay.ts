/** What lines suggest of a leader where they show no election that was won. */
import { displayText, firstIndexWhere } from "../../base/index.ts";
import { type LinePlace, type LogHistory, isUndated, latestEnd } from "../../logs/index.ts";
import type { Account } from "../account.ts";

/** hashicorp/raft tries again at least this often. */
const STILL_LEADS_MS = 15_000;
const GOSSIP_MS = 2_000;

/** A sentence on who may lead when the lines end. */
export function leaderHint(account: Account): string | undefined {
  const sender = probableLeaderIn(account);
  if (sender !== undefined) return `${sender} was probably the leader: it logged a leader's work.`;
  const doubt = account.logs?.signs.findLast(({ sign }) => sign.kind === "no-majority");
  const from = doubt?.lastAt ?? -Infinity;
  return announcementAfter(account, from) ?? followedAfter(account, from);
}

/** A line about something else may name its writer's leader. `without`: those that have none. */
export function followedAfter(
  account: Account,
  from = account.end - STILL_LEADS_MS,
  without: readonly string[] = [],
): string | undefined {
  const { logs, clock } = account;
  const last = logs?.signs.findLast(({ sign, at }) => sign.leader && at > from);
  if (last === undefined || without.includes(last.by)) return undefined;
  const when = isUndated(last.at) ? "" : ` at ${clock.time(last.at)}`;
  const { leader = "" } = last.sign;
  const isOwn = logs?.members.some(({ name, names }) => name === last.by && names.includes(leader));
  if (isOwn && changesRoleAfter(last, account)) return undefined;
  return `${last.by} took ${isOwn ? "itself" : displayText(leader, 100)} for the leader${when}.`;
}

/** Consul's gossip names a winner, but not its term. Words the last such line of a time. */
export function announcementAfter(
  account: Account,
  from: number,
  until = Infinity,
): string | undefined {
  const { logs } = account;
  if (logs === undefined || logs.leaders.length > 0) return undefined;
  const { signs } = logs;
  const placeOf = (time: number): number =>
    firstIndexWhere(0, signs.length, (index) => (signs[index]?.at ?? 0) >= time);
  const news = signs
    .slice(placeOf(from), placeOf(until))
    .findLast(({ sign }) => sign.kind === "leads" && sign.detail);
  if (news === undefined) return undefined;
  // Its writer may be the winner, and have stepped down again.
  if (changesRoleAfter(news, account, until)) return undefined;
  return announcement(news, isUndated(news.at) ? "" : ` at ${account.clock.time(news.at)}`);
}

function announcement({ sign }: LogHistory["signs"][number], when = ""): string {
  return `${displayText(sign.detail ?? "", 100)} was announced as the new leader${when}.`;
}

interface Hearsay extends LinePlace {
  readonly at: number;
  readonly sentence: string;
}

/** What lines say of leaders whose elections they don't show. */
export function hearsayIn(account: Account): readonly Hearsay[] {
  const { signs = [], leaders = [], earlyStepDown } = account.logs ?? {};
  const told = ({ at, file, line }: Omit<Hearsay, "sentence">, sentence: string): Hearsay => ({
    at,
    file,
    line,
    sentence,
  });
  const ends = [earlyStepDown ?? []]
    .flat()
    .map((end) =>
      told(end, `${end.owner.name} stopped leading. The logs don't show its election.`),
    );
  // Each member hears of the same winner.
  const news = signs
    .filter(({ sign }) => sign.kind === "leads" && sign.detail)
    .filter(({ sign }, index, all) => sign.detail !== all[index - 1]?.sign.detail)
    .filter(({ sign, at }) => !isOfReign(sign.detail ?? "", at, leaders));
  return [...ends, ...news.map((each) => told(each, announcement(each)))];
}

/** Gossip is late and clocks differ, and it may have another name for a member than Raft. */
function isOfReign(name: string, at: number, leaders: LogHistory["leaders"]): boolean {
  const isLater = (index: number): boolean => (leaders[index]?.from ?? 0) > at + GOSSIP_MS;
  const next = firstIndexWhere(0, leaders.length, isLater);
  return leaders.slice(Math.max(0, next - 2), next).some((reign) => {
    const { leader, from, until } = reign;
    const isNamed = leader.name === name || leader.names.includes(name);
    const end = latestEnd(reign) ?? until ?? Infinity;
    return at <= end + (isNamed ? GOSSIP_MS : 0) || at - from <= GOSSIP_MS;
  });
}

function changesRoleAfter(
  sign: LogHistory["signs"][number],
  { logs }: Account,
  until = Infinity,
): boolean {
  const role = logs?.facts.findLast(
    ({ fact, owner, at }) => fact.type === "role" && owner.name === sign.by && at < until,
  );
  return role !== undefined && (role.at - sign.lastAt || role.line - sign.line) > 0;
}

/** For lines without an election: who still does a leader's work when they end. */
function probableLeaderIn({ logs, end, problems }: Account): string | undefined {
  const last = logs?.signs.findLast(({ sign }) => sign.isOfLeader);
  const isLost = problems.some(
    ({ kind, members, effect }) =>
      kind === "no-majority" || (effect === "no-vote" && members.includes(last?.by ?? "")),
  );
  if (last === undefined || isLost || end - last.lastAt >= STILL_LEADS_MS) return undefined;
  // Its last calls may fail well after it has stepped down.
  const hasRole = logs?.facts.some(
    ({ fact, owner }) => fact.type === "role" && owner.name === last.by,
  );
  return hasRole === true ? undefined : last.by;
}
