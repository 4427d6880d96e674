/** Finds the leaders that logs end too soon to vouch for. */
import { capital } from "../../../base/index.ts";
import type { Reign, TimedFact } from "../log-history.ts";
import { firstFrom } from "../fact-index.ts";

/** A leader that has lost its majority logs so within this time. */
const HOLDING_MS = 20_000;
/** A server's last complaint and the restart of the others lie within this time before the win. */
const REPAIR_MS = 60_000;

export const ENDS_TOO_SOON = "it is too soon to tell if that lasts";

/** Why the last leader of one group is in doubt, without a full stop. */
export function doubtOfEnd(
  facts: readonly TimedFact[],
  leaders: readonly Reign[],
  areAllMembersKnown: boolean,
  end: number,
): string | undefined {
  if (untriedWinIn(facts, end) !== undefined) return capital(ENDS_TOO_SOON);
  const last = leaders.at(-1);
  if (last === undefined || last.leader.files.length > 0 || !areAllMembersKnown) return undefined;
  const isOneStretch = facts.every(
    ({ fact, owner }) => fact.type !== "started" && owner === facts[0]?.owner,
  );
  const isNew = isOneStretch && end - last.from < HOLDING_MS;
  return isNew ? "These lines end just after their writer heard of it" : undefined;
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
  const recent = facts.slice(firstFrom(facts, end - HOLDING_MS - REPAIR_MS));
  for (const { fact, term, group, owner, at } of recent) {
    const isWin = fact.type === "role" && fact.role === "leader" && term === undefined;
    const isStall = fact.type === "trouble" && fact.trouble === "lost-majority";
    if (fact.type === "started") startedAt.set(owner, at);
    if (isStall && !stalledAt.has(group)) stalledAt.set(group, at);
    if (isWin || isStall || fact.type === "follows") wins.delete(group);
    const back = startedAt.get(owner) ?? -Infinity;
    if (isWin && back > (stalledAt.get(group) ?? Infinity) && end - at < HOLDING_MS)
      wins.set(group, back);
  }
  return [...wins.values()].toSorted((a, b) => a - b)[0];
}
