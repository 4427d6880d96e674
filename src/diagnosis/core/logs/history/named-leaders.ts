/** Finds leaders that log lines mention in passing, when the logs don't show their election. */
import { groupBy } from "#viewer/core/base/index.ts";
import { CLOCK_ERROR_MS, RETRY_MS } from "../read/times.ts";
import { placeOf } from "./events.ts";
import { firstFrom, firstLeadershipFrom } from "./fact-index.ts";
import {
  type LogHistory,
  type NamedLeader,
  type TimedFact,
  type TimedSign,
  latestEnd,
} from "./log-history.ts";

type Lines = Pick<LogHistory, "facts" | "signs" | "leaders" | "members">;

/** The mentions of leaders, oldest first. `written` has the facts from before `tidyFacts`. */
export function namedLeadersIn(
  { facts, signs, leaders, members }: Lines,
  written: readonly TimedFact[],
): readonly NamedLeader[] {
  const isUnled = leaders.length === 0;
  const roles = groupBy(
    isUnled ? facts.filter(({ fact }) => fact.type === "role") : [],
    ({ owner }) => owner.name,
  );

  // A mention holds until the writer's next change of role, since the writer may be that leader.
  const nextRole = ({ by, lastAt, line }: TimedSign): number => {
    const own: readonly TimedFact[] = roles.get(by) ?? [];
    const first = firstFrom(own, lastAt);
    const near = own.slice(first, firstFrom(own, lastAt + 1) + 1);
    return near.find((role) => role.at > lastAt || role.line > line)?.at ?? Infinity;
  };

  const found: NamedLeader[] = [];
  const add = (how: NamedLeader["how"], name: string, sign: TimedSign, until: number): unknown =>
    found.push({ how, name, by: sign.by, at: sign.at, until, ...placeOf(sign) });
  for (const each of signs) {
    const { kind, detail } = each.sign;
    if (kind === "leads" && detail && !isOfLeadership(detail, each.at, leaders)) {
      add("announced", detail, each, isUnled ? nextRole(each) : each.at);
    }
  }

  const follower = signs.findLast(({ sign }) => sign.leader);
  if (follower?.sign.leader !== undefined) {
    const by = follower.by;
    const leader = follower.sign.leader;
    const isOwn = members.some(({ name, names }) => name === by && names.includes(leader));
    add("followed", isOwn ? by : leader, follower, isOwn ? nextRole(follower) : Infinity);
  }

  // Use a leader's error only if its writer logs no role: calls may fail long after it steps down.
  const worker = isUnled ? signs.findLast(({ sign }) => sign.isOfLeader) : undefined;
  if (worker && !roles.has(worker.by)) {
    add("works", worker.by, worker, worker.lastAt + RETRY_MS / 2);
  }

  const firstWin = leaders[0]?.from ?? Infinity;
  const first = written.find(({ fact, at }) => at >= firstWin || fact.type === "noticed");
  if (first?.fact.type === "noticed" && !first.fact.leads && first.at < firstWin) {
    const { owner, at, file, line } = first;
    const { name } = owner;
    found.push({ how: "stepped down", name, by: name, at, until: at, file, line });
  }

  return found.toSorted((a, b) => a.at - b.at);
}

/**
 * Whether a gossip announcement matches a known leadership. The test is loose, because gossip is
 * late, clocks differ, and gossip may know the member by another name.
 */
function isOfLeadership(name: string, at: number, leaders: LogHistory["leaders"]): boolean {
  const lagMs = 2 * CLOCK_ERROR_MS;
  const next = firstLeadershipFrom(leaders, at + lagMs + 1);
  return leaders.slice(Math.max(0, next - 2), next).some((leadership) => {
    const { leader, from, until } = leadership;
    const isNamed = leader.name === name || leader.names.includes(name);
    const end = latestEnd(leadership) ?? until ?? Infinity;
    return at <= end + (isNamed ? lagMs : 0) || at - from <= lagMs;
  });
}
