/** The gaps of a history, on the page's clock. */
import type { Instant } from "../../../core/base/index.ts";
import type { MemberGap } from "../../../core/logs/index.ts";
import { type OpenedLogs, instantIn } from "./opened-logs.ts";

export interface LogGap {
  readonly member: string;
  readonly why: MemberGap["why"];
  readonly parts: readonly { readonly begin: Instant; readonly end: Instant }[];
  /** The members whose logs tell of it meanwhile. */
  readonly others: readonly string[];
}

export function logGapsOf({ history }: OpenedLogs): readonly LogGap[] {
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
