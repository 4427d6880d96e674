/**
 * Converts between the times in opened logs and the page's clock. A live page doesn't load this.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { LogHistory, MemberGap } from "#diagnosis/core/logs/index.ts";
import type { ReadHistory } from "./opened-logs.ts";

/** Converts a corrected log time to the page's clock, which starts at the history's first fact. */
export function instantIn({ facts }: LogHistory, at: number): Instant {
  return instant(at - (facts[0]?.at ?? 0));
}

/** The reverse of `instantIn`. Recordings round their times, so it gives the millisecond's end. */
export function timeIn({ facts }: LogHistory, at: Instant): number {
  return at + (facts[0]?.at ?? 0) + 0.999;
}

/** The periods that a member's log doesn't cover, on the page's clock. */
interface LogGap {
  readonly member: string;
  readonly why: MemberGap["why"];
  readonly parts: readonly { readonly begin: Instant; readonly end: Instant }[];
  /** The other members whose logs mention this member during the gap. */
  readonly others: readonly string[];
}

export function logGapsOf({ history }: ReadHistory): readonly LogGap[] {
  return history.gaps.map(({ member, why, parts, others }) => ({
    member: member.name,
    why,
    parts: parts.map(({ from, to }) => ({
      begin: instantIn(history, from),
      end: instantIn(history, to),
    })),
    others: others.map(({ name }) => name),
  }));
}
