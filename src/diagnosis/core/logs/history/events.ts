/** Finds which members were started, restarted, added, removed or cut off. */
import type { LogMember } from "../place/members/members.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { NOTICE_MS, STARTING_MS } from "../read/times.ts";
import { firstLeadershipFrom } from "./fact-index.ts";
import type { LifeSources } from "./lives.ts";
import type { LogHistory, MemberEvent, Period } from "./log-history.ts";
import { majorityAmong, votersAt } from "./majority.ts";
import type { LeadershipSources } from "./open-leadership.ts";
import { reachedBy } from "./requests.ts";

export function eventsOf(sources: LeadershipSources): readonly MemberEvent[] {
  const starts = startsIn(sources);
  const changes = changesIn(sources, starts);
  const additions = changes.filter(({ type }) => type === "added" && sources.habits.renewsIds);

  // A member that was added while its log was silent is a new one under the old name.
  const renewed = starts.map((start): MemberEvent => {
    const { member, until: at = start.at, evidence } = start;
    const isNew = additions.some(
      (one) => one.member === member && one.at > start.at && one.at < at,
    );
    return isNew ? { type: "started", member, at, evidence: evidence.slice(-1) } : start;
  });

  return [...renewed, ...changes].toSorted((a, b) => a.at - b.at);
}

/** Copies just the file and line of a record into a plain object. */
export const placeOf = ({ file, line }: LinePlace): LinePlace => ({ file, line });

/** The members' starts and restarts. If several lines announce one start, the first counts. */
function startsIn({ facts, index, lives }: LeadershipSources): readonly MemberEvent[] {
  const latest = new Map<LogMember, number>();
  const starts = besideElections(facts).filter(({ fact }) => fact.type === "started");

  return starts.flatMap((timed): readonly MemberEvent[] => {
    const { owner, at } = timed;
    const before = latest.get(owner) ?? -Infinity;
    latest.set(owner, at);
    if (at - before <= STARTING_MS) return [];

    const last = index.last(owner, at - STARTING_MS);
    if (last === undefined) {
      return [{ type: "started", member: owner, at, evidence: [placeOf(timed)] }];
    }

    const evidence = [last, timed].map(placeOf);
    const down = lives.downtimeAt(owner, last.at);
    const stop = down?.how === "shutdown" && { shutDownAt: down.at };
    return [{ type: "restarted", member: owner, at: last.at, until: at, ...stop, evidence }];
  });
}

/** Counts each addition and removal once, because a restarting member logs them again. */
function changesIn(sources: LifeSources, starts: readonly MemberEvent[]): readonly MemberEvent[] {
  const { facts, members, habits, index } = sources;
  const known = new Set<string>();
  const hasLed = facts.find(({ fact }) => fact.role === "leader")?.at;

  return besideElections(facts).flatMap((timed): readonly MemberEvent[] => {
    const { fact, owner, at } = timed;
    if (fact.type !== "added" && fact.type !== "removed") return [];

    const member = members.named(fact.other);
    const key = `${fact.type}\n${habits.renewsIds ? fact.other : member.name}`;
    if (known.has(key)) return [];

    known.add(key);
    // Ignore the founding members, and the changes that a member replays at startup.
    const isPast = starts.some(
      (start) => start.member === owner && Math.abs((start.until ?? start.at) - at) <= STARTING_MS,
    );

    // A member's own addition is news, unless an earlier process already ran under that id.
    const isOwnNews = owner === member && index.last(owner, at - NOTICE_MS)?.member !== fact.other;
    const isReplayed = isPast && (fact.type === "added" ? !isOwnNews : owner !== member);
    const mayBeOld = hasLed === undefined || at <= hasLed || isReplayed;
    const isLeadersWork = fact.type === "removed" && habits.leadersOnly?.includes(fact.type);
    if (mayBeOld && !isLeadersWork) return [];

    return [{ type: fact.type, member, at, evidence: [placeOf(timed)] }];
  });
}

interface Cut extends Period {
  readonly member: LogMember;
  readonly lines: readonly LinePlace[];
}

/** Finds the periods in which a member, by its own log, was cut off or frozen. */
export function cutsIn(history: LogHistory, sources: LeadershipSources): readonly MemberEvent[] {
  const { lives } = sources;
  // A member that starts again was down, not cut off.
  const ran = ({ member, from, until }: Cut): boolean =>
    lives.nextStart(member, from - STARTING_MS) >= until + 1 && !lives.downtimeAt(member, from);

  const cuts = withoutLeader(history, sources).filter(ran);
  return cuts.map(({ member, from: at, until, lines }) => {
    const evidence = lines.map(placeOf);
    return { type: "lost-contact", member, at, ...(until > at && { until }), evidence };
  });
}

/** The periods in which a member lost a leader that kept leading, or a leader lost its majority. */
function withoutLeader(history: LogHistory, { index }: LeadershipSources): Cut[] {
  const { views, leaders, habits } = history;
  const wasLeftOut = (owner: LogMember, at: number, backAt: number): boolean => {
    if (backAt - at < STARTING_MS) return false;
    const { leader = owner, until = Infinity } =
      leaders[firstLeadershipFrom(leaders, at) - 1] ?? {};

    // The leader must have kept leading. Otherwise this member was just the first to see it fail.
    const ledOn =
      until > backAt ||
      ((index.next(leader, at + STARTING_MS)?.at ?? Infinity) <= until &&
        index
          .events(leader, "stall", at, backAt)
          .every(({ fact }) => fact.trouble === "late-heartbeat"));
    if (leader === owner || !ledOn) return false;

    // If the member's vote requests reached a majority, only its link to the leader failed. Late
    // requests don't count, since they also arrive once a complete cut has ended.
    const midway = Math.min((at + backAt) / 2, backAt - STARTING_MS);
    const reached = reachedBy(owner, history, at + STARTING_MS, midway);
    const { count } = votersAt(history, at);
    return majorityAmong({ count, isWhole: count > 2 }, { working: reached.size + 1 }) !== "yes";
  };

  const isBack = (member: LogMember, at: number): boolean =>
    index.own(member, at, at).some(({ fact: { role, leader } }) => {
      return role === "follower" || (leader !== undefined && !member.names.includes(leader));
    });

  return views.flatMap(({ member, from, until, isSeen, endsInGap }) => {
    if (until === Infinity) return [];
    const [gaveUp] = index.events(member, "lost-majority", from, from);
    if (gaveUp === undefined && !(isSeen && wasLeftOut(member, from, until))) return [];
    // A leader that thaws steps down and follows in one moment, which is one line.
    const end = until > from ? index.next(member, until) : undefined;
    const lines = [gaveUp ?? index.next(member, from), end];
    // Some systems don't log whom they follow, so nothing shows when the member was back.
    const isReplaced =
      (leaders[firstLeadershipFrom(leaders, until) - 1]?.leader ?? member) !== member;
    const isUnsaid = endsInGap || (!habits.namesLeader && isReplaced && !isBack(member, until));
    return { member, from, until: isUnsaid ? from : until, lines: lines.filter((one) => !!one) };
  });
}
