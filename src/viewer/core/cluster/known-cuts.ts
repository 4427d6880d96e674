/**
 * A *cut* is a broken network link that the source reports in `origin.cuts`. This converts its time
 * from the source's clock to ours. For example, a cut with `since: 5000`, in a message with `ts:
 * 8000`, began 3 s before that message arrived.
 */
import { type Instant, instant } from "../base/index.ts";
import type { ReportedCut } from "../protocol/index.ts";

export interface KnownCut extends ReportedCut {
  /** When the link was cut. That may be before the stream began. */
  readonly at: Instant;
  /** The source gave no date, so `at` is only when we first heard of the cut. */
  readonly beganUnseen: boolean;
}

export function cutKey({ from, to }: ReportedCut): string {
  return JSON.stringify([from, to]);
}

/** Whether the source says that the link between two members is cut, in either direction. */
export function isLinkCut(
  { cuts = [] }: { readonly cuts?: readonly KnownCut[] | undefined },
  a: string,
  b: string,
): boolean {
  return cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

/** The cuts after a message that was sent at `ts`. One that is reported again keeps its date. */
export function datedCuts(
  reported: readonly ReportedCut[],
  before: readonly KnownCut[] | undefined,
  at: Instant,
  ts: number | undefined,
): readonly KnownCut[] {
  const known = new Map(before?.map((cut) => [cutKey(cut), cut]));
  return reported.map((cut): KnownCut => {
    const last = known.get(cutKey(cut));
    const same = last?.since === cut.since ? last : undefined;
    if (same?.beganUnseen === false) return same;
    if (ts === undefined || cut.since === undefined) {
      return same ?? { ...cut, at, beganUnseen: true };
    }
    return { ...cut, at: instant(at - Math.max(0, ts - cut.since)), beganUnseen: false };
  });
}

/** Whether the cut has a time that couldn't be converted yet, because its message had no `ts`. */
export function awaitsDate({ beganUnseen, since }: KnownCut): boolean {
  return beganUnseen && since !== undefined;
}
