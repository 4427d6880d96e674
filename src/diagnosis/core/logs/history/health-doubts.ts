/** Finds reasons not to call a cluster healthy, although it has a leader and no known problem. */
import { capital, displayText } from "#viewer/core/base/index.ts";
import { writerOf } from "../read/fact-log.ts";
import { doubtOfSearch } from "../read/filtered-lines.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, REPEAT_MS } from "../read/times.ts";
import { between, firstFrom } from "./fact-index.ts";
import { heardIn } from "./lives.ts";
import { type LogHistory, type LogLeadership, type TimedFact, historyEnd } from "./log-history.ts";
import { votersAt } from "./majority.ts";

export const ENDS_TOO_SOON = "it is too soon to tell if that lasts";

/**
 * Returns why the logs don't prove health, as a sentence without a full stop (rule 11). For
 * example, the last win may be too recent, or the lines may have been filtered.
 */
export function doubtOfHealth(history: LogHistory, logs: ReadLogs): string | undefined {
  const { facts, signs, leaders, ends, statuses, areAllMembersKnown } = history;
  const last = leaders.at(-1);
  const end = historyEnd(history);
  if (last === undefined) return undefined;
  if (untriedWinIn(facts, end) !== undefined) return capital(ENDS_TOO_SOON);

  const isHearsay = areAllMembersKnown && ends.size === 1 && !ends.has(last.leader);
  if (
    isHearsay &&
    end - last.from < 2 * NOTICE_MS &&
    !facts.some(({ fact }) => fact.type === "started")
  ) {
    return "These lines end just after their writer heard of it";
  }

  const final = signs.slice(firstFrom(signs, end - CLOCK_ERROR_MS));
  if (final.some(({ sign }) => sign.needsDowntime && sign.detail?.includes("in use"))) {
    return (
      "The logs end with a start that failed because its port was in use: " +
      "see which process has it"
    );
  }

  for (const member of logs.farewells.size > 0 ? ends.keys() : []) {
    const life = statuses.kinds.findLast((each) => each.member === member)?.status.life;
    const own = facts.findLast(({ owner }) => owner === member);
    const words = own && life !== "down" && life !== "absent" && logs.farewells.get(writerOf(own));
    if (words) {
      return `The last line of ${displayText(member.name)} says "${words}", so it may have stopped`;
    }
  }

  const outsider = history.habits.groups?.startsAlone && stillAloneIn(history);
  const leader = leaders.findLast(({ isAlone }) => !isAlone)?.leader.name;
  if (outsider && leader && outsider !== leader) {
    return `No line shows that ${displayText(outsider)} is in one cluster with ${displayText(leader)}`;
  }

  const unheard = unheardSinceOutage(history, last);
  if (unheard !== undefined) {
    return `No line shows ${displayText(unheard)} running since the majority was lost`;
  }

  const replaced = unheardSinceLeading(history, last);
  return (
    doubtOfSearch(logs.subjects, facts) ??
    (replaced && `No line shows ${displayText(replaced)} running since it led`)
  );
}

/** The caveat for a node that a peer saw stop, if a missing log may show that it was then removed. */
export function doubtOfStoppedPeer({ facts, members }: LogHistory): string | undefined {
  const events = besideElections(facts);
  const report = events.findLast(({ fact }) => fact.type === "peer-down" && !fact.isMember);
  const name = report?.fact.other;
  if (report === undefined || name === undefined) return undefined;

  // The node's own log, its removal, its return or a lost connection would say more.
  const hasLog = members.some(({ names, files }) => names.includes(name) && files.length > 0);
  const isOvertaken = between(events, report.at, Infinity).some(
    ({ fact }) => fact.other === name && (fact.type !== "peer-down" || fact.isMember),
  );
  if (hasLog || isOvertaken) return undefined;

  return `The node ${displayText(name)} has stopped: add the other logs, to see if it is still a member`;
}

/** A member that may still lead its own one-member cluster when the logs end. */
function stillAloneIn({ leaders, statuses }: LogHistory): string | undefined {
  const mayLast = ({ isAlone, leader, end }: LogLeadership): boolean =>
    isAlone === true &&
    (end?.latest ?? Infinity) === Infinity &&
    statuses.kinds.findLast(({ member }) => member === leader)?.status.life === "absent";
  return leaders.find(mayLast)?.leader.name;
}

/** A voter without a log of which nothing is known since the leader last lost its majority. */
function unheardSinceOutage(
  history: LogHistory,
  { leader, from }: LogLeadership,
): string | undefined {
  const { views, members, facts, signs } = history;
  const outage = views.findLast(({ member }) => member === leader);
  if (outage?.hasSteppedDown !== true || outage.until < from) return undefined;

  const heard = new Set(between(facts, outage.from, Infinity).map(({ fact }) => heardIn(fact)));
  const isUnknown = ({ name, names, files }: LogHistory["members"][number]): boolean =>
    files.length === 0 &&
    votersAt(history, Infinity).names.includes(name) &&
    !names.some((each) => heard.has(each)) &&
    !signs.some(({ sign, peer }) => sign.kind === "unreachable" && peer === name);

  return members.find(isUnknown)?.name;
}

/**
 * A replaced leader whose log ends while it still led, and of which nothing is known since. Had it
 * run on, it would have logged its successor, so it has failed or its log is incomplete (rule 1).
 */
function unheardSinceLeading(history: LogHistory, last: LogLeadership): string | undefined {
  const { ends, leaders, statuses, facts, signs, habits } = history;
  // In some of a system's many groups, such as NATS's streams, only the winner logs an election.
  const latest = between(facts, last.from - CLOCK_ERROR_MS, Infinity);
  if (habits.groups && latest.every(({ fact }) => fact.leader === undefined)) return undefined;

  for (const [member, end] of ends) {
    if (member === last.leader || end >= last.from - CLOCK_ERROR_MS) continue;
    const own = leaders.findLast(({ leader }) => leader === member);
    if (own === undefined || (own.end?.latest ?? Infinity) <= end) continue;

    const status = statuses.kinds.findLast((each) => each.member === member)?.status;
    if (status?.why !== "silent") continue;

    const since = leaders.find(({ from }) => from > end)?.from ?? end;
    const isHeard = between(facts, since - CLOCK_ERROR_MS, Infinity).some(({ fact }) =>
      member.names.includes(heardIn(fact) ?? ""),
    );

    const isMissed = signs.some(
      ({ sign, peer, lastAt }) =>
        sign.kind === "unreachable" && peer === member.name && lastAt > end,
    );
    if (!isHeard && !isMissed) return member.name;
  }

  return undefined;
}

/**
 * After a lost majority, a NATS server that has just restarted may win a stream and lose it again
 * within seconds, while writes go on failing. No server logs that loss, so such a win only counts
 * once it has lasted. Returns since when a leader is in doubt.
 */
export function untriedWinIn(facts: readonly TimedFact[], end: number): number | undefined {
  const startedAt = new Map<TimedFact["owner"], number>();
  const stalledAt = new Map<string | undefined, number>();
  const wins = new Map<string | undefined, number>();
  const recent = facts.slice(firstFrom(facts, end - 2 * NOTICE_MS - REPEAT_MS));
  for (const { fact, term, group, owner, at } of recent) {
    const isWin = fact.role === "leader" && term === undefined;
    const isStall = fact.trouble === "lost-majority";
    if (fact.type === "started") startedAt.set(owner, at);
    if (isStall && !stalledAt.has(group)) stalledAt.set(group, at);
    if (isWin || isStall || fact.type === "follows") wins.delete(group);
    const back = startedAt.get(owner) ?? -Infinity;
    if (isWin && back > (stalledAt.get(group) ?? Infinity) && end - at < 2 * NOTICE_MS) {
      wins.set(group, back);
    }
  }

  return [...wins.values()].toSorted((a, b) => a - b)[0];
}
