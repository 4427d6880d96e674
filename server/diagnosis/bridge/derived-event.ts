/** The shape of every derived event, and helpers to compare facts. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import type { MemberFacts } from "./cluster-facts.ts";

export interface Derivation {
  readonly source: string;
  readonly target: string;
  readonly details: string;
  /** The evidence, in words. */
  readonly from: string;
  /** Unix time in milliseconds. */
  readonly ts: number;
  /** Other known fields of the message. */
  readonly fields: Readonly<Record<string, unknown>>;
}

export function derivedEvent(derivation: Derivation): EventMessage {
  const { source, target, details, from, ts, fields } = derivation;
  return {
    type: "event",
    source,
    target,
    details,
    ts,
    payload: { derived: true, from, ...fields },
  };
}

/** The members by id. It is cached, because every derivation of a poll needs it. */
export const membersById = memoizeWeak(
  (members: readonly MemberFacts[]): ReadonlyMap<string, MemberFacts> =>
    new Map(members.map((member) => [member.id, member])),
);

/** How much a counter rose. Returns 0 if it fell, which means that the process restarted. */
export function increaseOf(before: number | undefined, now: number | undefined): number {
  return before === undefined || now === undefined ? 0 : Math.max(0, now - before);
}
