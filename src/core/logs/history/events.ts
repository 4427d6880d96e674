/** Finds which members were started, restarted, added or removed. */
import type { LogMember } from "../place/members/members.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { STARTING_MS } from "../read/times.ts";
import type { LifeSources } from "./lives.ts";
import type { MemberEvent } from "./log-history.ts";

export function eventsOf(sources: LifeSources): readonly MemberEvent[] {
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

/** Without the rest of a record, whose fields may be getters. */
export const placeOf = ({ file, line }: LinePlace): LinePlace => ({ file, line });

/** A start is logged on several lines; the first one counts. */
function startsIn({ facts, index }: LifeSources): readonly MemberEvent[] {
  const latest = new Map<LogMember, number>();
  const starts = besideElections(facts).filter(({ fact }) => fact.type === "started");
  return starts.flatMap((timed): readonly MemberEvent[] => {
    const { owner, at } = timed;
    const before = latest.get(owner) ?? -Infinity;
    latest.set(owner, at);
    if (at - before <= STARTING_MS) return [];
    const last = index.last(owner, at - STARTING_MS);
    if (last === undefined)
      return [{ type: "started", member: owner, at, evidence: [placeOf(timed)] }];
    const evidence = [last, timed].map(placeOf);
    return [{ type: "restarted", member: owner, at: last.at, until: at, evidence }];
  });
}

/** Counts each addition and removal once, because a restarting member logs them again. */
function changesIn(sources: LifeSources, starts: readonly MemberEvent[]): readonly MemberEvent[] {
  const { facts, members, habits } = sources;
  const known = new Set<string>();
  const hasLed = facts.find(({ fact }) => fact.type === "role" && fact.role === "leader")?.at;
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
    if (hasLed === undefined || at <= hasLed || (isPast && owner !== member)) return [];
    return [{ type: fact.type, member, at, evidence: [placeOf(timed)] }];
  });
}
