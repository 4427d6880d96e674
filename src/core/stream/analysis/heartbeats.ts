/**
 * Learns whether a source sends while nothing changes. The Export API doesn't promise that, so only
 * heartbeats make a later silence a fault. Writes and changes of role set no expectation.
 */
import { type Duration, type Instant, duration } from "../../base/index.ts";
import { type Message, isHeartbeat, originTraits } from "../protocol/index.ts";
import { MessagePace, promisesMessages } from "./freshness.ts";

/** Heartbeats are regular after so long, and so many, without a pause that is unusual for them. */
const REGULAR = { ms: 10_000, pauses: 3, unevenness: 5 };
/** Heartbeats closer than this count as one. */
const ROUND_MS = 500;
/** As docs/reference/export-api.md asks of exporters. */
const KEEP_ALIVE_MS = duration(1_000);

/** A pace that has no usual pause until heartbeats have been regular. */
export class HeartbeatPace {
  isRegular = false;
  /** A program that prints one heartbeat prints them all. */
  #isPrinted = false;
  #pace = new MessagePace();
  #run: { from: Instant; last: Instant; pauses: number } | undefined;

  get usualPause(): Duration | undefined {
    return this.isRegular ? this.#pace.usualPause : undefined;
  }

  /** For a look that is too short to find heartbeats regular: their pause so far. */
  get likelyPause(): Duration | undefined {
    const { from = 0, last = 0, pauses = 0 } = this.#run ?? {};
    return this.usualPause ?? (pauses > 0 ? duration((last - from) / pauses) : undefined);
  }

  /** Whether `note` would learn anything from an event of this kind. */
  learnsFrom(details: string, at: Instant): boolean {
    if (this.isRegular || at - (this.#run?.last ?? -Infinity) < ROUND_MS) return false;
    return isHeartbeat(details);
  }

  note(message: Message, at: Instant): void {
    // Until the first line, the source may have called itself logs.
    if (message.type === "state" && !this.#isPrinted && originTraits(message.origin).isPrinted) {
      this.#isPrinted = true;
      this.isRegular = false;
    }
    if (this.isRegular) return;
    if (message.type === "event") {
      if (this.learnsFrom(message.details, at)) this.#beat(at);
    } else if (message.type === "state") this.isRegular = promisesMessages(message.origin);
    else if (message.action === "update" && Object.keys(message.node).length === 1) {
      // A change without fields is sent for no other purpose.
      this.adopt(this.#pace.usualPause ?? KEEP_ALIVE_MS);
    }
  }

  record(at: Instant): void {
    this.#pace.record(at);
  }

  reset(): void {
    this.#pace.reset();
    this.#run = undefined;
  }

  adopt(usualPause: Duration): void {
    this.#pace.adopt(usualPause);
    this.isRegular = true;
  }

  copy(): HeartbeatPace {
    const copy = new HeartbeatPace();
    copy.isRegular = this.isRegular;
    copy.#pace = this.#pace.copy();
    copy.#run = this.#run;
    copy.#isPrinted = this.#isPrinted;
    return copy;
  }

  #beat(at: Instant): void {
    const { from = at, last = at, pauses = -1 } = this.#run ?? {};
    const pause = at - last;
    const usual = pauses > 0 ? (last - from) / pauses : at - last;
    const isEven = Math.max(pause, usual) <= REGULAR.unevenness * Math.min(pause, usual);
    this.#run = isEven
      ? { from, last: at, pauses: pauses + 1 }
      : { from: last, last: at, pauses: 1 };
    this.isRegular =
      this.#isPrinted || (this.#run.pauses >= REGULAR.pauses && at - this.#run.from >= REGULAR.ms);
  }
}
