/** Finds other events just before an election. They may explain it, but prove nothing. */
import type { LogHistory } from "../../history/log-history.ts";
import { timeOfDay } from "../../read/log-time.ts";
import { NOTICE_MS, REPEAT_MS } from "../../read/times.ts";
import { type Cause, INFERRED, type LostLeader } from "./causes.ts";
import { firstFrom, justAfter } from "../../history/fact-index.ts";
import type { LeaderSources } from "../../history/lost-leaders.ts";

/** Only so many of the facts before an election are searched. */
const NEAR_LIMIT = 200;

type Span = Pick<LostLeader, "from" | "electionAt" | "candidates">;

export function circumstance(
  { leader, from, electionAt, candidates, index }: LostLeader,
  { events, clockJumps }: Pick<LogHistory, "events" | "clockJumps">,
): Cause | undefined {
  const begin = Math.max(from, electionAt - NOTICE_MS / 2);
  const slow = index
    .events(leader, "slow-apply", begin, electionAt + REPEAT_MS)
    .filter(({ fact, at }) => at - (fact.forMs ?? 0) <= electionAt);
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
  const what = `The clock on ${jump.member.name} jumped`;
  return {
    cause: "clock-jump",
    culprit: jump.member,
    what,
    isProven: false,
    evidence: [jump.place],
  };
}

/** A member logged that it lost its leader, without naming it. */
export function disconnected(
  { leader, from, electionAt, candidates }: Span & Partial<Pick<LostLeader, "leader">>,
  { facts, members }: Pick<LeaderSources, "facts" | "members">,
): Cause | undefined {
  const until = firstFrom(facts, justAfter(electionAt));
  const near = facts.slice(Math.max(firstFrom(facts, from), until - NEAR_LIMIT), until);
  const said = near.filter(({ fact }) => fact.isDisconnected);
  const first = said.find(({ owner }) => owner === candidates[0]) ?? said[0];
  if (first === undefined) return undefined;
  const evidence = said.filter(({ owner }) => owner === first.owner);
  if (!first.fact.isShutDown) {
    const what = `${first.owner.name} lost its connection to the leader`;
    return { cause: "unreachable", what, isProven: false, evidence };
  }
  // The leader's node closes its connections soon after.
  const closed = facts
    .slice(firstFrom(facts, first.at), firstFrom(facts, first.at + NOTICE_MS / 2))
    .find(({ fact }) => fact.loss === "closed");
  const other = closed?.fact.other;
  const culprit = leader ?? (other === undefined ? undefined : members.named(other));
  const who = leader?.name ?? (culprit ? `The leader, probably ${culprit.name},` : "The leader");
  return {
    ...INFERRED,
    cause: "shutdown",
    ...(culprit && { culprit }),
    what: `${who} was shut down`,
    isProven: culprit === leader,
    evidence: [...evidence, ...(closed ? [closed] : [])],
  };
}

/** No log says what happened to the leader, and its own log ends before the election. */
export function fellSilent(
  { leader, electionAt, index }: LostLeader,
  { ends, coverage }: Pick<LogHistory, "ends" | "coverage">,
): Cause | undefined {
  // A log that we can't fetch may well continue.
  if (coverage.get(leader.name)?.lacks === "unfetched") return undefined;
  const [end = Infinity, last] = [ends.get(leader), index.last(leader, electionAt)];
  if (end >= electionAt || last === undefined) return undefined;
  // It has stepped down, and a follower has nothing to log.
  if (last.fact.type === "role" && last.fact.role === "follower") return undefined;
  const what = `${leader.name} probably stopped or was cut off`;
  const detail = `its log ends at ${timeOfDay(end, last.time)}`;
  return { ...INFERRED, cause: "unreachable", culprit: leader, what, detail, evidence: [last] };
}
