/**
 * A step of slow motion names a *consistent cut*: a position in the stream for each member. All that
 * is drawn of a member comes from its position, so its role, log, value and requests fit together.
 */
import { instant } from "../../../../../viewer/core/base/index.ts";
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

/** Less than the difference between any two instants. */
const JUST_MS = 0.0005;

export function justBefore({ at, ts, order }: LogMoment): LogMoment {
  return { at: instant(at - JUST_MS), ts, order: order - 1 };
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
