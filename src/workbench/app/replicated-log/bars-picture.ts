/**
 * Lays out the members' logs as bars that show who is behind. All positions are fractions of the
 * axis, from 0 to 1.
 */
import { type Instant, clamp, duration, formatWholeSeconds } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { LogBar, LogBars } from "#workbench/core/stream/replicated-log/index.ts";
import { formatNumber } from "../store/format.text.ts";
import {
  type LogContext,
  type LogPicture,
  type LogSentence,
  orderedMembers,
} from "./log-picture.ts";
import { logText as text } from "./replicated-log.text.ts";

export interface BarRow {
  /** The log index at which the bar ends, formatted for display. */
  readonly index: string;
  /**
   * The text inside the bar, such as “up to date”. It is empty if `lack` labels the gap instead.
   */
  readonly progress: string;
  readonly end: number;
  /** The position at which the uncommitted end of the log begins. */
  readonly tail: number;
  readonly commit: number | undefined;
  readonly lack: LogSentence | undefined;
  /** Whether a problem of the kind `behind` names this member. */
  readonly isWarning: boolean;
}

export interface BarsPicture extends LogPicture<BarRow> {
  readonly type: "bars";
  /** The position on the axis at which the bar of an up-to-date member ends. */
  readonly zero: number;
  readonly ticks: readonly { readonly at: number; readonly text: string }[];
}

/** The length of the shortest bar, which leaves room for the text inside it. */
const STUB = 0.3;
/** The narrowest gap after a bar that has room for a label, as a fraction of the axis. */
export const MIN_LABELLED_GAP = 0.4;
const STALLED_MS = 3_000;

export function barsPicture(
  view: LogBars,
  context: LogContext,
  problems: readonly Problem[],
  now: Instant,
): BarsPicture {
  const { bars, head, commitIndex } = view;
  // If the largest gap is a little too narrow for its label, shorten the axis to widen it.
  const widest = Math.max(0, ...bars.map(({ behind }) => behind)) / view.span;
  const span = widest > 0.4 && widest <= 0.6 ? (3 * view.span) / 5 : view.span;

  // Extend the axis beyond "0 behind" only if a log is far ahead. Making room for the few entries
  // in flight would make the bars of a healthy cluster jitter.
  const ahead = Math.max(0, ...bars.map(({ end }) => end - head));
  const room = ahead > span / 5 ? Math.ceil((2 * ahead) / span) * (span / 2) : 0;
  const place = (index: number): number =>
    Math.round(100 * clamp(STUB + ((1 - STUB) * (index - head + span)) / (span + room), STUB, 1)) /
    100;
  const zero = place(head);

  const rowOf = (bar: LogBar, isStale: boolean): BarRow => {
    const isWarning = problems.some(
      ({ kind, members }) => kind === "behind" && members.includes(bar.uuid),
    );
    const isWorded = bar.behind > 0 && (isWarning || zero - place(bar.end) >= MIN_LABELLED_GAP);
    const own = bar.commitIndex;

    return {
      index: formatNumber(bar.end),
      progress: isWorded ? "" : describeProgress(bar, view, isStale),
      end: place(bar.end),
      tail: place(Math.min(bar.end, commitIndex ?? Infinity)),
      commit: own === undefined || own < head - span ? undefined : place(own),
      lack: isWorded
        ? { lead: text.behind(bar.behind), rest: isStale ? "" : trendOf(bar, now) }
        : undefined,
      isWarning,
    };
  };

  const ticks = zero - STUB < MIN_LABELLED_GAP ? [0] : [span, span / 2, 0].filter(Number.isInteger);
  const rate = context.isLastKnown ? 0 : Math.round(view.entriesPerSecond);
  const hasTails = commitIndex !== undefined && view.measure !== "commitIndex";

  return {
    type: "bars",
    numbers: text.numbers[view.measure],
    zero,
    ticks: ticks.map((back) => ({ at: place(head - back), text: formatNumber(back) })),
    rows: orderedMembers(
      bars.map(({ uuid }) => uuid),
      context,
    ).flatMap((member) => {
      const bar = bars.find(({ uuid }) => uuid === member.uuid);
      return bar === undefined ? [] : { ...member, ...rowOf(bar, member.isStale) };
    }),
    caption: commitIndex === undefined ? undefined : text.committedUpTo(commitIndex, rate),
    note: view.omitted > 0 ? text.omitted(view.omitted) : "",
    legend: hasTails ? ["bar", "open", "missing", "commit"] : ["bar", "missing", "commit"],
  };
}

/**
 * The text inside a member's bar. A member that is down or not reporting is only “up to date when
 * last seen”, because its present state is unknown.
 */
function describeProgress(
  { end, behind, endsInOlderTerm }: LogBar,
  { isHeadCurrent }: LogBars,
  isStale: boolean,
): string {
  if (behind > 0) return text.behind(behind);
  if (endsInOlderTerm === true) return text.olderTerm;
  if (!isHeadCurrent) return text.atIndex(end);
  return isStale ? text.lastSeen : text.upToDate;
}

function trendOf({ isCatchingUp, stalledSince }: LogBar, now: Instant): string {
  if (isCatchingUp) return text.catchingUp;
  const stalled = duration(now - (stalledSince ?? now));
  return stalled < STALLED_MS ? "" : text.stalled(formatWholeSeconds(stalled));
}
