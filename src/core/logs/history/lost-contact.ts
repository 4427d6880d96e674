/** Finds when members had no contact with the others, because they were cut off or frozen. */
import { troubles } from "../diagnose/elections/causes.ts";
import { type FactIndex, firstFrom, firstReignFrom } from "./fact-index.ts";
import type { MemberEvent, Reign, TimedFact } from "./log-history.ts";
import type { LogMember, Members } from "../place/members/members.ts";
import { besideElections } from "../read/records/fact-kinds.ts";

/** Connections that were lost within that time belong together. */
const TOGETHER_MS = 15_000;
/** If a leader carries on for this long after a member lost it, the leader did not fail. */
const LED_ON_MS = 2_000;
/** Connections report a cut for a while after it is over. */
const SAME_CUT_MS = 5_000;
const EVIDENCE_LIMIT = 5;

export interface CutSources {
  readonly named: Members["named"];
  readonly index: FactIndex;
  readonly leaders: readonly Reign[];
  readonly starts: readonly MemberEvent[];
  /** How many members wrote logs. */
  readonly writers: number;
  /** How many have a vote at the end. */
  readonly voters: number;
  readonly areAllMembersKnown: boolean;
}

export function cutsIn(facts: readonly TimedFact[], sources: CutSources): readonly MemberEvent[] {
  const cuts = [
    ...lostConnections(besideElections(facts), sources, facts.at(-1)?.at ?? 0),
    ...withoutLeader(facts, sources),
  ];
  const latest = new Map<LogMember, number>();
  // Both methods often detect the same cut.
  return cuts
    .toSorted((a, b) => a.at - b.at)
    .filter(({ member, at, until = at }) => {
      const last = latest.get(member) ?? -Infinity;
      if (until <= last + SAME_CUT_MS) return false;
      latest.set(member, until);
      return true;
    })
    .filter((cut) => !isRestart(cut, sources.starts));
}

function isRestart(
  { member, at, until = at }: MemberEvent,
  starts: readonly MemberEvent[],
): boolean {
  const from = firstFrom(starts, at - TOGETHER_MS);
  for (let index = from; index < starts.length; index += 1) {
    const start = starts[index];
    if (start === undefined || start.at > until) return false;
    if (start.member === member && (start.until ?? 0) >= at) return true;
  }
  return false;
}

/** A connection to a member that was lost, and who is at its other end. */
interface LostConnection {
  readonly line: TimedFact;
  readonly by: LogMember;
}

/** Assume at least this many members, so that a single log never counts as a majority. */
const LEAST_MEMBERS = 3;

/**
 * A majority lost its connections to a member, or the member lost its connections to a majority.
 */
function lostConnections(
  facts: readonly TimedFact[],
  { named, writers, voters, areAllMembersKnown }: CutSources,
  end: number,
): readonly MemberEvent[] {
  // One log may know a peer by two names, and two peers are no majority of five.
  if (writers < 2 && !areAllMembersKnown) return [];
  const members = Math.max(writers < 2 ? voters : writers, LEAST_MEMBERS);
  const open = new Map<LogMember, LostConnection[]>();
  const cuts: MemberEvent[] = [];
  const ends = new Map<LogMember, number>();
  const close = (member: LogMember, logsEnd = Infinity): void => {
    const connections = open.get(member) ?? [];
    const lost = connections.map(({ line }) => line);
    const by = new Set(connections.map((connection) => connection.by.name));
    open.delete(member);
    const [first, last] = [lost[0], lost.at(-1)];
    if (first === undefined || last === undefined || 2 * by.size < members) return;
    // Where the logs end so soon after the last complaint, it may go on.
    const until = logsEnd - last.at < SAME_CUT_MS ? first.at : last.at;
    cuts.push(cutOff(member, { at: first.at, until, lost }));
    ends.set(member, last.at);
    // That explains why the others have lost it.
    for (const [other, own] of open)
      open.set(
        other,
        own.filter((each) => each.by !== member),
      );
  };
  const lose = (member: LogMember, by: LogMember, fact: TimedFact): void => {
    const last = open.get(member)?.at(-1)?.line.at ?? fact.at;
    if (fact.at - last > TOGETHER_MS) close(member);
    const cut = open.get(member) ?? [];
    open.set(member, cut);
    cut.push({ line: fact, by });
  };
  for (const timed of facts) {
    const { fact, owner } = timed;
    if (fact.type === "reconnected") {
      close(named(fact.other));
      close(owner);
    }
    if (fact.type !== "trouble" || fact.other === undefined || fact.loss !== "silent") continue;
    const other = named(fact.other);
    const ended = Math.max(ends.get(owner) ?? 0, ends.get(other) ?? 0);
    if (timed.at - ended <= SAME_CUT_MS) continue;
    lose(other, owner, timed);
    lose(owner, other, timed);
  }
  for (const member of open.keys()) close(member, Math.min(end, ends.get(member) ?? end));
  return cuts;
}

/** A member lost a leader that stayed leader, or a leader could not reach a majority. */
function withoutLeader(
  facts: readonly TimedFact[],
  { leaders, index, voters }: CutSources,
): readonly MemberEvent[] {
  const ledOn = (reign: Reign | undefined, lost: TimedFact, backAt: number): boolean => {
    if (reign === undefined || reign.leader === lost.owner) return false;
    const { leader, until = Infinity } = reign;
    const own = index.own(leader, lost.at, backAt);
    if (until <= backAt && troubles(own, "slow-disk", "stood-still").length > 0) return false;
    // Otherwise it was only the first to notice that the leader had failed.
    return until > backAt || (index.next(leader, lost.at + LED_ON_MS)?.at ?? Infinity) <= until;
  };
  /** Its requests reached a majority all the time: only the link to the leader has failed. */
  const wasHeard = ({ owner, at }: TimedFact, backAt: number): boolean => {
    const answers = index
      .about(owner, at + LED_ON_MS, backAt - LED_ON_MS)
      .filter(({ fact }) => fact.type === "pre-voted");
    const heardBy = new Set(answers.map((answer) => answer.owner)).size;
    return 2 * (heardBy + 1) > Math.max(voters, LEAST_MEMBERS);
  };
  const alone = new Map<LogMember, TimedFact>();
  const cuts: MemberEvent[] = [];
  facts.forEach((timed) => {
    const { fact, owner, at } = timed;
    const isLost =
      (fact.type === "follows" && fact.leader === undefined) ||
      (fact.type === "trouble" && fact.trouble === "lost-majority");
    if (isLost && !alone.has(owner)) alone.set(owner, timed);
    const isBack = (fact.type === "follows" && !isLost) || isLeading(fact);
    const lost = isBack ? alone.get(owner) : undefined;
    if (lost === undefined) return;
    alone.delete(owner);
    if (lost.fact.type !== "trouble" && at - lost.at < LED_ON_MS) return;
    const place = firstReignFrom(leaders, lost.at);
    // Some systems don't log whom they follow, so nothing shows when the member reconnected.
    const previous = leaders[firstReignFrom(leaders, at) - 1];
    const isUnsaid = isLeading(fact) && (previous?.leader ?? owner) !== owner;
    const isCut =
      lost.fact.type === "trouble" || (ledOn(leaders[place - 1], lost, at) && !wasHeard(lost, at));
    if (isCut)
      cuts.push(
        cutOff(
          owner,
          isUnsaid
            ? { at: lost.at, until: lost.at, lost: [lost] }
            : { at: lost.at, until: at, lost: [lost, timed] },
        ),
      );
  });
  return cuts;
}

function isLeading(fact: TimedFact["fact"]): boolean {
  return fact.type === "role" && fact.role === "leader";
}

function cutOff(
  member: LogMember,
  { at, until, lost }: { at: number; until: number; lost: readonly TimedFact[] },
): MemberEvent {
  const evidence = lost.slice(0, EVIDENCE_LIMIT).map(({ file, line }) => ({ file, line }));
  return { type: "lost-contact", member, at, ...(until > at && { until }), evidence };
}
