/**
 * Keeps the page's own delay out of the cluster's history. A late frame is dated by its `ts` where
 * that is possible. Otherwise the intake is told that its time means little.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Intake } from "#workbench/core/history/intake/index.ts";
import { CATCH_UP_MS } from "#workbench/core/stream/stream-state/index.ts";
import type { DecodeResult, Frame } from "#viewer/core/protocol/index.ts";
import type { Delay } from "#workbench/core/stream/recording/index.ts";
import type { BrowserEnvironment, SourceStatus } from "#viewer/app/socket/index.ts";
import type { SourceClock } from "./source-clock.ts";

/**
 * A shorter delay is the ordinary slowness of a busy machine. It is no gap, but the times of
 * frames that are dated by their arrival are then only bounds.
 */
const BEHIND_MS = 5_000;
/** Adding up the stalls is too slow for every frame. */
const REVIEW_MS = 250;

/** How long ago the sockets began to bring more than the page reads, if that has lasted. */
export function overloadMsOf(environment: BrowserEnvironment): number | undefined {
  const overload = environment.findOverload?.();
  if (overload === undefined || overload.to - overload.from < BEHIND_MS) return undefined;
  return environment.now() - overload.from;
}

export class LateFrames {
  readonly #clock: SourceClock;
  readonly #intake: Intake<SourceStatus>;
  /** When the last gap ended, while the frames that waited in it are being read. */
  #wokeAt: Instant | undefined;
  #reviewedAt = -Infinity;
  readonly #onDelay: (delay: Delay) => void;
  /** The time in which frames have come faster than they were read, up to the last of them. */
  #lag: { readonly since: Instant; until: Instant } | undefined;

  constructor(clock: SourceClock, intake: Intake<SourceStatus>, onDelay: (delay: Delay) => void) {
    this.#clock = clock;
    this.#intake = intake;
    this.#onDelay = onDelay;
  }

  /** Since when the page has been behind, if nothing says by how much. */
  get behindSince(): Instant | undefined {
    return this.#clock.overloadMs() === undefined ? undefined : this.#lag?.since;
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
    if (isReviewDue) this.#reviewLag(goesByArrival, frame.at);
    if (goesByArrival && gapSince !== undefined && messages.some(({ ok }) => ok)) {
      this.#onDelay({ kind: "stall", since: gapSince, at: frame.at });
      this.#wokeAt = frame.at;
    } else if (goesByArrival && isReviewDue && this.#lag === undefined) {
      const since = clock.stalledSince(at, CATCH_UP_MS);
      const followsGap = this.#wokeAt !== undefined && at - since >= BEHIND_MS;
      if (since < frame.at && !followsGap) this.#onDelay({ kind: "busy", since, at: frame.at });
    }

    if (isReviewDue) this.#prolongCatchingUp(frame.at);
    if (this.#lag !== undefined) this.#lag.until = frame.at;

    if (!isReviewDue) return frame;
    this.#reviewedAt = at;
    findings.setBehind(goesByArrival && this.#isBehind(at - frame.at), frame.at);

    return frame;
  }

  #reviewLag(goesByArrival: boolean, at: Instant): void {
    const overloadMs = goesByArrival ? this.#clock.overloadMs() : undefined;
    if (overloadMs === undefined) {
      this.endLag();
    } else if (this.#lag === undefined) {
      this.#lag = { since: instant(at - overloadMs), until: at };
      this.#onDelay({ kind: "behind", since: this.#lag.since, at });
    }
  }

  /** If the page has just been stalled for long, returns since when it has read nothing. */
  #gapBefore(at: Instant): Instant | undefined {
    const { lastMessageAt = at } = this.#intake.streamState;
    if (at - lastMessageAt < BEHIND_MS) return undefined;
    const from = Math.max(lastMessageAt, this.#clock.stalledSince(at, CATCH_UP_MS));
    return at - from < BEHIND_MS ? undefined : instant(from);
  }

  /** Whether the page reads old frames, or has lately been stalled for half of the time. */
  #isBehind(lateMs: number): boolean {
    if (this.#intake.behindSince !== undefined) return true;
    return lateMs >= BEHIND_MS || this.#clock.lostWithin(2 * BEHIND_MS) >= BEHIND_MS;
  }

  /** Further stalls don't count towards the time that the page gets for reading what has waited. */
  #prolongCatchingUp(at: Instant): void {
    if (this.#wokeAt === undefined) return;
    const waited = this.#clock.waited(this.#wokeAt, at);
    if (waited < CATCH_UP_MS) {
      this.#intake.streamState.resumedAt = instant(at - waited);
    } else {
      this.#wokeAt = undefined;
    }
  }
}
