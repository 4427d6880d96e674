/** Finds which members were started, restarted, added or removed. */
import type { FactIndex } from "./fact-index.ts";
import type { MemberEvent, TimedFact } from "./log-history.ts";
import type { LogMember, Members } from "../place/members/members.ts";
import { STARTING_MS } from "./lives.ts";
import { besideElections } from "../read/records/fact-kinds.ts";

export function eventsOf(
  facts: readonly TimedFact[],
  { named }: Members,
  index: FactIndex,
  renewsIds = false,
): readonly MemberEvent[] {
  const starts = startsIn(facts, index);
  const changes = changesIn(facts, named, starts, renewsIds);
  // A member that was added while its log was silent is a new one under the old name.
  const renewed = starts.map((start): MemberEvent => {
    const { member, until: at = start.at, evidence } = start;
    const isNew =
      renewsIds &&
      changes.some(
        (each) =>
          each.type === "added" && each.member === member && each.at > start.at && each.at < at,
      );
    return isNew ? { type: "started", member, at, evidence: evidence.slice(-1) } : start;
  });
  return [...renewed, ...changes].toSorted((a, b) => a.at - b.at);
}

const placeOf = ({ file, line }: TimedFact): { readonly file: string; readonly line: number } => ({
  file,
  line,
});

/** A start is logged on several lines; the first one counts. */
function startsIn(facts: readonly TimedFact[], index: FactIndex): readonly MemberEvent[] {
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
function changesIn(
  facts: readonly TimedFact[],
  named: Members["named"],
  starts: readonly MemberEvent[],
  renewsIds: boolean,
): readonly MemberEvent[] {
  const known = new Set<string>();
  const hasLed = facts.find(({ fact }) => fact.type === "role" && fact.role === "leader")?.at;
  const changes = besideElections(facts).filter(
    ({ fact }) => fact.type === "added" || fact.type === "removed",
  );
  return changes.flatMap((timed): readonly MemberEvent[] => {
    const { fact, owner, at } = timed;
    if (fact.type !== "added" && fact.type !== "removed") return [];
    const member = named(fact.other);
    const key = `${fact.type}\n${renewsIds ? fact.other : member.name}`;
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
