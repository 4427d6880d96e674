/** Finds what else happened just before an election. It proves nothing, but fits. */
import type { LogHistory } from "../log-history.ts";
import { timeOfDay } from "../log-time.ts";
import type { LogMember } from "../members/members.ts";
import { type Cause, type LostLeader, troubles } from "./causes.ts";
import { firstFrom } from "./fact-index.ts";

/** A line that says how long something took comes when it is over. */
const OVER_MS = 60_000;
/** A change disturbs a cluster within that time, if it does. */
const DISTURBS_MS = 5_000;

export function circumstance(
  { leader, from, electionAt, candidates, index }: LostLeader,
  { events, clockJumps }: Pick<LogHistory, "events" | "clockJumps">,
): Cause | undefined {
  const begin = Math.max(from, electionAt - DISTURBS_MS);
  const slow = troubles(index.own(leader, begin, electionAt + OVER_MS), "slow-apply").filter(
    ({ fact, at }) => at - ("forMs" in fact ? (fact.forMs ?? 0) : 0) <= electionAt,
  );
  if (slow.length > 0) {
    const what = `${leader.name} was slow to apply entries`;
    return { cause: "slow-apply", culprit: leader, what, isProven: false, evidence: slow };
  }
  const added = events
    .slice(firstFrom(events, begin), firstFrom(events, electionAt))
    .find(({ type }) => type === "added");
  if (added !== undefined) {
    const { member, evidence } = added;
    const what = `${member.name} was added to the cluster`;
    return { cause: "added", culprit: member, what, isProven: false, evidence };
  }
  const jump = clockJumps.find(
    ({ member, at }) => [leader, ...candidates].includes(member) && at >= begin && at <= electionAt,
  );
  if (jump === undefined) return undefined;
  const what = `The clock of ${jump.member.name} was set`;
  return {
    cause: "clock-jump",
    culprit: jump.member,
    what,
    isProven: false,
    evidence: [jump.place],
  };
}

/** The candidate says that it lost a leader, and not which one. */
export function disconnected({
  from,
  electionAt,
  candidates: [candidate],
  index,
}: Omit<LostLeader, "leader" | "writers">): Cause | undefined {
  if (candidate === undefined) return undefined;
  const evidence = index
    .own(candidate, from, electionAt)
    .filter(({ fact }) => "isDisconnected" in fact);
  if (evidence.length === 0) return undefined;
  const what = `${candidate.name} lost its connection to the leader`;
  return { cause: "unreachable", what, isProven: false, evidence };
}

/** Nobody says what became of the leader, and its own log ends before the election. */
export function fellSilent(
  { leader, electionAt, index }: LostLeader,
  { ends, unfetched }: Pick<LogHistory, "ends"> & { readonly unfetched: ReadonlySet<LogMember> },
): Cause | undefined {
  // A log that can't be fetched may well go on.
  if (unfetched.has(leader)) return undefined;
  const [end = Infinity, last] = [ends.get(leader), index.last(leader, electionAt)];
  if (end >= electionAt || last === undefined) return undefined;
  const what = `${leader.name} probably stopped or was cut off`;
  const detail = `its log ends at ${timeOfDay(end, last.time)}`;
  return { cause: "unreachable", culprit: leader, what, detail, isProven: false, evidence: [last] };
}
