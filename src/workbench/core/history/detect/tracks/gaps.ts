/** The times without a connection. */
import type { Instant } from "#viewer/core/base/index.ts";
import { REACTION_MS } from "#viewer/core/protocol/index.ts";
import {
  type ClusterUpdate,
  type GapChanges,
  type Incident,
  wasNeverHeard,
} from "../incidents/index.ts";

/** Incidents go on through a gap up to this long, if the cluster is the same on both sides. */
export const SHORT_GAP_MS = 10_000;
/** A connection that closes within this time, and without news, was only another failed attempt. */
const ATTEMPT_MS = 1_000;
/** The most gaps in memory; the oldest is dropped first. */
const GAPS_LIMIT = 10_000;

export type Gap = Extract<Incident, { type: "gap" }>;

/** Compares the cluster after a gap with the one before it. */
interface Comparison {
  readonly isUnchanged: boolean;
  readonly changes: GapChanges | undefined;
  add(update: ClusterUpdate): void;
  isUndecided(now: Instant): boolean;
}

export class Gaps {
  readonly #ended: Gap[] = [];
  #open: Gap | undefined;
  #hasNews = false;
  /** The time since the stream has ended. It is a gap only if the stream goes on after all. */
  #afterEnd: Gap | undefined;
  #openedAt: Instant | undefined;
  /** Set from the beginning of a gap until it is known whether the cluster has changed. */
  #comparison: Comparison | undefined;

  get list(): readonly Gap[] {
    return this.#open === undefined ? this.#ended : [...this.#ended, this.#open];
  }

  /** Notes that the present connection has shown more than what was known before it. */
  noteNews(): void {
    this.#hasNews = true;
  }

  /** Notes in the last gap whether the new connection shows the cluster as it was, or what differs. */
  compare(update: ClusterUpdate): void {
    if ((this.#open ?? this.#afterEnd) !== undefined) return;
    this.#withdrawDepartures(update);
    this.#noteSuccessor(update);

    const comparison = this.#comparison;
    if (comparison === undefined) return;
    comparison.add(update);

    // A change of a member that has been reported since is no longer the gap's.
    const isFirstReport = update.changes.some(({ before }) => before?.isStale);
    const changes = isFirstReport ? comparison.changes : undefined;
    if (changes !== undefined) this.#amendLast({ changes });

    if (comparison.isUndecided(update.at)) return;
    const { isUnchanged } = comparison;
    if (isUnchanged) this.#amendLast({ isUnchanged });
    if (isUnchanged || !isFirstReport) this.#comparison = undefined;
  }

  /** A daemon that has restarted may list its peers only as it finds them again. They never left. */
  #withdrawDepartures({ at, members }: ClusterUpdate): void {
    const last = this.#ended.at(-1);
    if (last?.changes === undefined || at - (last.end ?? at) > REACTION_MS) return;

    const { changes, ...gap } = last;
    const left = changes.left.filter(({ uuid }) => members.get(uuid)?.isDescribed !== true);
    const isSame = changes.leader === undefined && changes.joined.length + left.length === 0;
    this.#ended.pop();
    this.#ended.push(isSame ? gap : { ...gap, changes: { ...changes, left } });
  }

  /** A new connection may list the old leader beside the new one, until only one of them is heard. */
  #noteSuccessor({ at, changes, members: { leaders, nodes } }: ClusterUpdate): void {
    const { end = -Infinity, changes: known } = this.#ended.at(-1) ?? {};
    if (at - end > REACTION_MS || leaders.size !== 1 || !changes.some(wasNeverHeard)) return;

    const [leader = ""] = leaders;
    const { changedAt = -Infinity, isFirstSight } = nodes.get(leader) ?? {};
    if (isFirstSight && changedAt >= end) {
      this.#amendLast({ changes: { joined: [], left: [], ...known, leader } });
    }
  }

  #amendLast(fields: Pick<Gap, "changes" | "isUnchanged">): void {
    const gap = this.#ended.pop();
    if (gap !== undefined) this.#ended.push({ ...gap, ...fields });
  }

  noteStreamEnd(seq: number, at: Instant, comparison: Comparison): void {
    if (this.#open === undefined) this.#comparison = comparison;
    this.#afterEnd = { type: "gap", seq, begin: at };
  }

  /**
   * Begins a gap, unless one goes on. A reload's becomes an ordinary one when connecting fails.
   * `heardAt` is when the last event or change came, and `comparison` holds the cluster as it is.
   */
  begin(
    seq: number,
    at: Instant,
    isReload: boolean,
    heardAt: Instant,
    comparison: Comparison,
  ): void {
    const connectedMs = at - (this.#ended.at(-1)?.end ?? -Infinity);
    const wasAttempt = !isReload && !this.#hasNews && connectedMs < ATTEMPT_MS;
    const earlier = this.#open ?? (wasAttempt ? this.#ended.pop() : undefined);
    if (earlier === undefined || this.#comparison === undefined) this.#comparison = comparison;
    const openedAt = this.#openedAt ?? at;

    this.#open = {
      type: "gap",
      seq: earlier?.seq ?? seq,
      begin: earlier?.begin ?? at,
      connectedMs: earlier?.connectedMs ?? at - openedAt,
      silentMs: earlier?.silentMs ?? at - Math.max(openedAt, heardAt),
      ...(isReload && { isReload }),
    };
  }

  end(at: Instant): void {
    const gap = this.#open ?? this.#afterEnd;
    this.#afterEnd = undefined;
    this.#openedAt = at;

    // A gap of no length is none: an exporter's past has filled it.
    if (gap === undefined || at === gap.begin) this.#comparison = undefined;
    this.#open = undefined;
    if (gap === undefined || at === gap.begin) return;

    this.#hasNews = false;
    this.#ended.push({ ...gap, end: at });
    if (this.#ended.length > GAPS_LIMIT) this.#ended.shift();
  }
}
