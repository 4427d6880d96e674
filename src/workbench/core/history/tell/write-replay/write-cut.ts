/**
 * The cut of a write's step. The steps put the reports into Raft's order, so a member is held just
 * before whatever the steps have yet to tell of it: its copy, the commit, or the copy's end.
 */
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import type { LogMoment, WriteFacts } from "../../../stream/replicated-log/index.ts";
import { type ConsistentCut, type Position, earliest, justBefore, latest } from "../slide/index.ts";
import { wasAlreadyCommitted } from "./write-steps.ts";

/** What the steps so far have told of the entry. */
export interface Told {
  /** The members that have the entry, and those that have had it. */
  readonly holders: ReadonlySet<string>;
  readonly formerHolders: ReadonlySet<string>;
  /** The members that know that it is committed. */
  readonly informed: ReadonlySet<string>;
  /** The members to which it is on its way. */
  readonly awaiting: ReadonlySet<string>;
  /** The newest leader that has it. */
  readonly leader: string | undefined;
}

export function cutOfWrite(facts: WriteFacts, told: Told, moment: LogMoment): ConsistentCut {
  const members = wasAlreadyCommitted(facts) ? [] : [...facts.firstSeen.keys()];
  const positions = members.map(
    (member) => [member, positionOf(member, facts, told, moment)] as const,
  );
  return { moment, positions: new Map(positions) };
}

/** Holds the entry's leader before the refusal that deposes it, which the next step tells. */
export function beforeRefusal(cut: ConsistentCut, { leader, refused }: WriteFacts): ConsistentCut {
  if (leader === undefined || refused === undefined) return cut;
  const position = earliest(cut.positions.get(leader) ?? cut.moment, justBefore(refused));
  return { ...cut, positions: new Map(cut.positions).set(leader, position) };
}

function positionOf(member: string, facts: WriteFacts, told: Told, moment: LogMoment): Position {
  const { index } = facts;
  const { stored, committed, overwritten, withdrawn } = facts.firstSeen.get(member) ?? {};
  const heldBefore = (next: LogMoment | undefined): LogMoment =>
    earliest(moment, next && justBefore(next));

  if (told.informed.has(member)) {
    const isSoon = committed !== undefined && committed.at <= moment.at + LATE_REPORT_MS;
    return { ...latest(moment, isSoon ? committed : undefined), leastCommitted: index };
  }

  if (told.formerHolders.has(member)) return moment;
  if (withdrawn && moment.order < withdrawn.to.order) return heldBefore(withdrawn.from);
  if (!told.holders.has(member)) return heldBefore(stored);
  if (facts.committed === undefined) return heldBefore(overwritten);

  // Once the followers have been told of the commit, the others needn't wait for a step. Nor does
  // one that catches up, and learns of the commit from the call that brings the entry.
  const copy = facts.stored.find((each) => each.member === member);
  const learnt = facts.learnt.find((each) => each.member === member);
  const isOneCall = copy?.call !== undefined && copy.call === learnt?.call;
  if (told.informed.size > (isOneCall ? 0 : 1)) return moment;

  return { ...latest(heldBefore(committed), stored), mostCommitted: index - 1 };
}
