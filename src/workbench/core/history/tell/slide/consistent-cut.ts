/**
 * A step of slow motion names a *consistent cut*: a position in the stream for each member. All that
 * is drawn of a member comes from its position, so its role, log, value and requests fit together.
 */
import { JUST_MS, instant } from "#viewer/core/base/index.ts";
import type { LogMoment, Standing } from "../../../stream/replicated-log/index.ts";

export interface Position extends LogMoment {
  /** What a message of the step proves of the member, whatever it has reported so far. */
  readonly standing?: Standing | undefined;
  /**
   * Bounds on its commit index. One report may show a copy and its commit, which are two steps, and
   * a leader's commit may show only in the reports of others.
   */
  readonly leastCommitted?: number;
  readonly mostCommitted?: number;
}

export interface ConsistentCut {
  /** The position of each member that has none of its own. */
  readonly moment: LogMoment;
  readonly positions: ReadonlyMap<string, Position>;
}

export function justBefore({ at, ts, order }: LogMoment): LogMoment {
  return { at: instant(at - JUST_MS), ts, order: order - 1 };
}

/** The cut, with no member behind its position in the cut of the step before. */
export function notBefore(cut: ConsistentCut, before: ConsistentCut | undefined): ConsistentCut {
  const positions = new Map(cut.positions);
  for (const [member, { at, order }] of before?.positions ?? []) {
    const position = positions.get(member) ?? cut.moment;
    if (position.order < order) positions.set(member, { ...position, at, order });
  }
  return { ...cut, positions };
}

export function latest(first: LogMoment, ...others: readonly (LogMoment | undefined)[]): LogMoment {
  return others.reduce<LogMoment>((a, b) => (b && b.order > a.order ? b : a), first);
}

export function earliest(
  first: LogMoment,
  ...others: readonly (LogMoment | undefined)[]
): LogMoment {
  return others.reduce<LogMoment>((a, b) => (b && b.order < a.order ? b : a), first);
}
