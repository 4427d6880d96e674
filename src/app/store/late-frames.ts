/**
 * Keeps the page's own delay out of the cluster's history. A late frame is dated by its `ts` where
 * that is possible. Otherwise the intake is told that its time means little.
 */
import { type Instant, instant } from "../../core/base/index.ts";
import type { Intake } from "../../core/history/intake/index.ts";
import { CATCH_UP_MS } from "../../core/stream/observer/index.ts";
import type { DecodeResult, Frame } from "../../core/stream/protocol/index.ts";
import type { SourceStatus } from "../sources/index.ts";
import type { SourceClock } from "./source-clock.ts";

/**
 * A shorter delay is the ordinary slowness of a busy machine. It is no gap, although durations
 * within it are wrong if frames are dated by their arrival.
 */
const BEHIND_MS = 5_000;
/** Adding up the stalls is too slow for every frame. */
const REVIEW_MS = 250;

export class LateFrames {
  readonly #clock: SourceClock;
  readonly #intake: Intake<SourceStatus>;
  /** When the last gap ended, while the frames that waited in it are being read. */
  #wokeAt: Instant | undefined;
  #reviewedAt = -Infinity;

  constructor(clock: SourceClock, intake: Intake<SourceStatus>) {
    this.#clock = clock;
    this.#intake = intake;
  }

  date(arrived: Frame, messages: readonly DecodeResult[]): Frame {
    const { at } = arrived;
    const clock = this.#clock;
    const { observer, findings } = this.#intake;

    // Local views are merged in the order in which their sockets are read, which no `ts` can undo.
    const hasMergedViews = observer.known.origin?.witnesses !== undefined;
    const gapSince = this.#gapBefore(at);
    if (hasMergedViews && gapSince !== undefined) clock.restart(at);
    const frame = clock.date(arrived, messages);
    const goesByArrival = hasMergedViews || !clock.isDated;
    if (goesByArrival && gapSince !== undefined && messages.some(({ ok }) => ok)) {
      this.#intake.noteStall(gapSince, frame.at);
      this.#wokeAt = frame.at;
    }

    if (at - this.#reviewedAt < REVIEW_MS) return frame;
    this.#reviewedAt = at;
    this.#prolongCatchingUp(frame.at);
    findings.setBehind(goesByArrival && this.#isBehind(at - frame.at), frame.at);

    return frame;
  }

  /** If the page has just been stalled for long, returns since when it has read nothing. */
  #gapBefore(at: Instant): Instant | undefined {
    const { lastMessageAt = at } = this.#intake.observer;
    if (at - lastMessageAt < BEHIND_MS) return undefined;
    const from = Math.max(lastMessageAt, this.#clock.stalledSince(at, CATCH_UP_MS));
    return at - from < BEHIND_MS ? undefined : instant(from);
  }

  /** Whether the page reads old frames, or has lately been stalled for half of the time. */
  #isBehind(lateMs: number): boolean {
    return lateMs >= BEHIND_MS || this.#clock.lostWithin(2 * BEHIND_MS) >= BEHIND_MS;
  }

  /** Further stalls don't count towards the time that the page gets for reading what has waited. */
  #prolongCatchingUp(at: Instant): void {
    if (this.#wokeAt === undefined) return;
    const waited = this.#clock.waited(this.#wokeAt, at);
    if (waited < CATCH_UP_MS) {
      this.#intake.observer.resumedAt = instant(at - waited);
    } else {
      this.#wokeAt = undefined;
    }
  }
}
