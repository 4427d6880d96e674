/**
 * Defines a row of the sequence view, and its texts. A row holds messages, role changes, a step of
 * a client's request, or a pause that stands for idle time.
 */
import { countOf, duration, instant, formatDuration } from "#viewer/core/base/index.ts";
import type { EventLogHistory } from "../../../history/intake/index.ts";
import type { ReplayStep } from "../../../history/tell/election-replay/index.ts";
import type { RoleChange, VoteTally } from "#viewer/core/picture/overlays/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { RECORD, type EventLogEvent, type RequestNote } from "#viewer/core/event-log/index.ts";
import { isReplyTo } from "#viewer/core/protocol/index.ts";

/** Idle time that is longer than this gets a row of its own. */
export const PAUSE_MS = 500;

export interface RowLink {
  readonly source: string;
  readonly target: string;
  readonly isLost: boolean;
}

/** The messages of a row, which are all of one kind. */
export interface RowMessages {
  /** The first message, and its sequence number. */
  event: EventLogEvent;
  seq: number;
  readonly isReply: boolean;
  readonly links: RowLink[];
  count: number;
  /** The sum of the reported latencies, in milliseconds. */
  latency: number;
}

export interface SequenceRow {
  /** The instants of the row's first and last event. */
  readonly at: number;
  last: number;
  readonly isPause?: true;
  readonly messages?: RowMessages | undefined;
  /**
   * The row of replies that has been merged into this one, and is not shown by itself. That happens
   * when every request is answered for a long time.
   */
  replies?: SequenceRow;
  readonly changes?: readonly (RoleChange & { readonly before?: NodeStatus })[];
  readonly request?: RequestNote;
  readonly tally?: VoteTally | undefined;
  /** The step of slow motion that the row shows. A pause has the step before it. */
  readonly step?: ReplayStep;
}

/**
 * Describes a pause between rows. It is careful not to claim silence if the connection was lost, or
 * if there were messages that are not shown.
 */
export function pauseText(
  { eventLog, tracks }: EventLogHistory,
  { at, last }: SequenceRow,
): string {
  const length = lengthText(last - at);
  if (at < eventLog.from) return `${length} later`;

  let blind = 0;
  for (const { begin, end = Infinity } of tracks.gaps) {
    blind += Math.max(0, Math.min(end, last) - Math.max(begin, at));
  }

  if (blind > 0) {
    const part = lengthText(blind);
    return `no connection for ${part}${part === length ? "" : ` of ${length}`}`;
  }

  const { columns, first, next } = eventLog;
  const timeOf = (seq: number): number => columns.at[eventLog.indexOf(seq)] ?? 0;

  // Measure the silence around the middle of the pause, because a few records often lie just after
  // the previous row or just before the next.
  const middle = eventLog.seqAt(instant((at + last) / 2));
  const from = middle > first ? Math.max(at, timeOf(middle - 1)) : at;
  const to = middle < next ? Math.min(last, timeOf(middle)) : last;
  if (to - from > 0.9 * (last - at)) return `nothing reported for ${lengthText(to - from)}`;

  for (let seq = eventLog.seqAt(instant(at)); seq < next && timeOf(seq) < last; seq++) {
    if (timeOf(seq) > at && columns.record[eventLog.indexOf(seq)] === RECORD.event) {
      return `${length} with messages not shown`;
    }
  }

  return `no messages reported for ${length}`;
}

/** Whether `replies` answer `requests` on the same connections, none more and none fewer. */
export function areAnswered(requests: RowMessages, replies: RowMessages): boolean {
  const { event, links } = replies;
  const isPlainReply = replies.isReply && event.isGranted === undefined;
  if (!isPlainReply || !isReplyTo(event.details, requests.event.details)) return false;
  if (links.length !== requests.links.length) return false;
  if ([...links, ...requests.links].some(({ isLost }) => isLost)) return false;
  const answered = new Set(links.map(({ source, target }) => `${target} ${source}`));
  return requests.links.every(({ source, target }) => answered.has(`${source} ${target}`));
}

/** Returns a suffix such as “, 38 replies” if the row includes its replies, and otherwise "". */
export function repliesText({ replies }: SequenceRow): string {
  const count = replies?.messages?.count;
  return count === undefined ? "" : `, ${countOf(count, "reply", "replies")}`;
}

export function lengthText(ms: number): string {
  return formatDuration(duration(ms));
}
