/** Finds which members were started, restarted, added, removed or cut off. */
import { during, groupBy } from "../../../../core/base/index.ts";
import type { LogMember } from "../place/members/members.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, STARTING_MS } from "../read/times.ts";
import { firstLeadershipFrom } from "./fact-index.ts";
import { isSilent, lostPeers } from "./links.ts";
import type { LifeSources } from "./lives.ts";
import type { LogHistory, MemberEvent, Period, Voters } from "./log-history.ts";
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

const EVIDENCE_LIMIT = 5;

interface Cut extends Period {
  readonly member: LogMember;
  readonly lines: readonly LinePlace[];
  /** True if `until` is only the last complaint. Otherwise it is the first line of a contact. */
  mayLast?: boolean;
}

/** Finds the periods in which a member was cut off from the majority, or frozen. */
export function cutsIn(history: LogHistory, sources: LeadershipSources): readonly MemberEvent[] {
  const { lives } = sources;
  // A member that starts again was down, not cut off.
  const ran = ({ member, from, until }: Cut): boolean =>
    lives.nextStart(member, from - STARTING_MS) >= until + 1 && !lives.downtimeAt(member, from);
  const said = withoutLeader(history, sources).filter(ran);

  // Where cuts overlap, prefer the member's own report: failed links reveal a cut only later.
  const cuts = [
    said.filter(({ from, until }) => until > from),
    withoutPeers(history).filter(ran),
    said.filter(({ from, until }) => until === from),
  ].reduce((known, more) => {
    const byMember = groupBy(known, ({ member }) => member);
    const isNew = ({ member, from, until }: Cut): boolean =>
      during(byMember.get(member) ?? [], from - NOTICE_MS / 2, until + NOTICE_MS / 2).length === 0;
    return known.concat(more.filter(isNew));
  });

  return cuts.map(({ member, from: at, until, lines, mayLast }) => {
    const evidence = lines.slice(0, EVIDENCE_LIMIT).map(placeOf);
    const isOver = until > at && until < Infinity;
    const end = isOver && ({ until, endBound: mayLast ? "later" : "earlier" } as const);
    return { type: "lost-contact", member, at, ...end, evidence };
  });
}

/**
 * The periods in which so many of a member's links were silent that it couldn't reach a majority.
 */
function withoutPeers(history: LogHistory): readonly Cut[] {
  const { members, links, ends, areAllMembersKnown } = history;
  // A single log without a member list isn't enough. It may know one peer by two names, and the
  // cluster may be larger than it shows.
  if ((ends.size < 2 && !areAllMembersKnown) || history.isInconclusive) return [];

  const steps = lostPeers(links.filter(isSilent));
  return members.flatMap((member) => {
    const cuts: (Cut & { until: number })[] = [];
    for (const { at, count, link } of steps.get(member.name) ?? []) {
      const isCut = majorityAmong(sizeAt(history, at), { out: count }) === "no";
      const open = cuts.at(-1);
      if (open?.until !== Infinity) {
        if (isCut) cuts.push({ member, from: at, until: Infinity, lines: link.signs });
      } else if (!isCut && at < Infinity) {
        open.until = link.isRepeated ? link.ended.earliest : at;
        open.mayLast = link.isRepeated;
      }
    }

    // Drop brief cuts: members that stall together log timeouts on waking, and reconnect at once.
    return cuts.filter(({ from, until }) => until - from > CLOCK_ERROR_MS / 2);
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
    return majorityAmong(sizeAt(history, at), { working: reached.size + 1 }) !== "yes";
  };

  const isBack = (member: LogMember, at: number): boolean =>
    index.own(member, at, at).some(({ fact: { role, leader } }) => {
      return role === "follower" || (leader !== undefined && !member.names.includes(leader));
    });

  return views.flatMap(({ member, from, until, isSeen, endsInGap }) => {
    if (until === Infinity) return [];
    const [gaveUp] = index.events(member, "lost-majority", from, from);
    if (gaveUp === undefined && !(isSeen && wasLeftOut(member, from, until))) return [];
    const lines = [gaveUp ?? index.next(member, from), index.next(member, until)];
    // Some systems don't log whom they follow, so nothing shows when the member was back.
    const isReplaced =
      (leaders[firstLeadershipFrom(leaders, until) - 1]?.leader ?? member) !== member;
    const isUnsaid = endsInGap || (!habits.namesLeader && isReplaced && !isBack(member, until));
    return { member, from, until: isUnsaid ? from : until, lines: lines.filter((one) => !!one) };
  });
}

/**
 * The number of voters. A list of two or fewer counts as incomplete, so one lost peer isn't a cut.
 */
function sizeAt(history: LogHistory, at: number): Pick<Voters, "count" | "isWhole"> {
  const { count } = votersAt(history, at);
  return { count, isWhole: count > 2 };
}
