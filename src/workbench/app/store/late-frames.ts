/**
 * Keeps the page's own delay out of the cluster's history. A late frame is dated by its `ts` where
 * that is possible. Otherwise the intake is told that its time means little.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Intake } from "#workbench/core/history/intake/index.ts";
import { CATCH_UP_MS } from "#workbench/core/stream/stream-state/index.ts";
import type { DecodeResult, Frame } from "#viewer/core/protocol/index.ts";
import type { Delay } from "#workbench/core/stream/recording/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import type { SourceClock } from "./source-clock.ts";

/**
 * A shorter delay is the ordinary slowness of a busy machine. It is no gap, but the times of
 * frames that are dated by their arrival are then only bounds.
 */
const BEHIND_MS = 5_000;
/** Adding up the stalls is too slow for every frame. */
const REVIEW_MS = 250;

export class LateFrames {
  readonly #clock: SourceClock;
  readonly #intake: Intake<SourceStatus>;
  /** The last gap, while the frames that waited in it are being read. */
  #gap: Delay | undefined;
  /** When the page began to read the frames that waited in its last stall. */
  #readingSince = -Infinity;
  #reviewedAt = -Infinity;
  readonly #onDelay: (delay: Delay) => void;
  /** The time in which frames were read long after they came, up to the last of them. */
  #lag: { readonly since: Instant; until: Instant } | undefined;

  constructor(clock: SourceClock, intake: Intake<SourceStatus>, onDelay: (delay: Delay) => void) {
    this.#clock = clock;
    this.#intake = intake;
    this.#onDelay = onDelay;
  }

  /** Since when the page has been behind, if nothing says by how much. */
  behindSince(now: Instant): Instant | undefined {
    const clock = this.#clock;
    const isReading = clock.queuedMs >= BEHIND_MS && clock.stalledSince(now) < this.#reviewedAt;
    const isBehind = isReading || clock.overloadMs(BEHIND_MS) !== undefined;
    return isBehind ? (this.#lag ?? this.#gap)?.since : undefined;
  }

  /** Call this before the connection changes. */
  endLag(): void {
    const lag = this.#lag;
    this.#lag = undefined;
    if (lag !== undefined) this.#onDelay({ kind: "caught-up", since: lag.since, at: lag.until });
  }

  date(arrived: Frame, messages: readonly DecodeResult[]): Frame {
    const { at } = arrived;
    const clock = this.#clock;
    const { streamState, findings } = this.#intake;

    // Local views are merged in the order in which their sockets are read, which no `ts` can undo.
    const hasMergedViews = streamState.known.origin?.witnesses !== undefined;
    const gapSince = this.#gapBefore(at);
    const isReviewDue = at - this.#reviewedAt >= REVIEW_MS;
    if (hasMergedViews && gapSince !== undefined) clock.restart(at);
    const frame = clock.date(arrived, messages);
    const goesByArrival = hasMergedViews || !clock.isDated;
    const since = isReviewDue && goesByArrival ? clock.stalledSince(at) : at;
    if (isReviewDue) this.#reviewLag(goesByArrival, since, frame.at);
    if (goesByArrival && gapSince !== undefined && messages.some(({ ok }) => ok)) {
      this.#gap = { kind: "stall", since: gapSince, at: frame.at };
      this.#onDelay(this.#gap);
    } else if (since < frame.at) {
      this.#onDelay({ kind: "busy", since, at: frame.at });
    }

    if (isReviewDue) this.#prolongCatchingUp(frame.at);
    if (this.#lag !== undefined) this.#lag.until = frame.at;

    if (!isReviewDue) return frame;
    this.#reviewedAt = at;
    findings.setBehind(goesByArrival && this.#isBehind(at - frame.at), frame.at);

    return frame;
  }

  /** A lag is a lasting overload of the sockets, or a long stall whose frames are read slowly. */
  #reviewLag(goesByArrival: boolean, stalledSince: Instant, at: Instant): void {
    if (this.#readingSince <= stalledSince) this.#readingSince = at;
    if (!goesByArrival || this.behindSince(at) === undefined) this.endLag();
    if (!goesByArrival || this.#lag !== undefined) return;

    const overloadMs = this.#clock.overloadMs(BEHIND_MS);
    const readsSlowly = this.#clock.queuedMs >= BEHIND_MS && at - this.#readingSince >= CATCH_UP_MS;
    if (overloadMs === undefined && !readsSlowly) return;

    this.#lag = { since: instant(Math.min(stalledSince, at - (overloadMs ?? 0))), until: at };
    this.#onDelay({ kind: "behind", since: this.#lag.since, at });
  }

  /** If the page has just been stalled for long, returns since when it has read nothing. */
  #gapBefore(at: Instant): Instant | undefined {
    const { lastMessageAt = at } = this.#intake.streamState;
    if (at - lastMessageAt < BEHIND_MS) return undefined;
    const from = Math.max(lastMessageAt, this.#clock.stalledSince(at));
    return at - from < BEHIND_MS ? undefined : instant(from);
  }

  /** Whether the page reads old frames, or has lately been stalled for half of the time. */
  #isBehind(lateMs: number): boolean {
    if (this.#intake.behindSince !== undefined) return true;
    return lateMs >= BEHIND_MS || this.#clock.lostWithin(2 * BEHIND_MS) >= BEHIND_MS;
  }

  /** Further stalls don't count towards the time that the page gets for reading what has waited. */
  #prolongCatchingUp(at: Instant): void {
    if (this.#gap === undefined) return;
    const waited = this.#clock.waited(this.#gap.at, at);
    if (waited < CATCH_UP_MS) {
      this.#intake.streamState.resumedAt = instant(at - waited);
    } else {
      this.#gap = undefined;
    }
  }
}
