/**
 * The page's monotonic time, which includes the machine's sleep. On some systems `performance.now`
 * stands still during sleep, while the cluster goes on. For example, if it has advanced by 1 s and
 * the time of day by 61 s, the machine slept for 60 s.
 *
 * A time of day that is set forward looks the same, unless an exporter's frames keep coming right
 * through the jump. So while frames come, a long jump counts only once they stop.
 */
import { decode, SHORTEST_GAP_MS } from "#viewer/core/protocol/index.ts";
import type { TimeSpan } from "./environment.ts";

/** If the time of day jumps ahead of the page's own clock by more than this, the machine slept. */
const SLEEP_MS = 5_000;
/**
 * After a shorter sleep, a connection may resume at once and bring what has waited. After a longer
 * one, TCP's back-off makes that unlikely.
 */
const LONG_JUMP_MS = 60_000;
/** If frames go on for this long after a jump, the machine did not sleep. */
const PROOF_MS = 2 * SHORTEST_GAP_MS;

interface Jump {
  readonly ms: number;
  /** When it was noticed, by the page's own clock. */
  readonly at: number;
  /** The `ts` of the last frame before it. */
  readonly ts: number | undefined;
}

export class SleepClock {
  readonly sleeps: TimeSpan[] = [];
  readonly #ownTime: () => number;
  readonly #unixTime: () => number;
  #sleptMs = 0;
  /** The time of day minus the page's own clock, when they were last read. */
  #offset = Infinity;
  #undecided: Jump | undefined;
  #lastWire = "";
  #lastFrameAt = -Infinity;

  constructor(ownTime: () => number, unixTime: () => number) {
    this.#ownTime = ownTime;
    this.#unixTime = unixTime;
  }

  readonly now = (): number => this.#read() + this.#sleptMs;

  /** Call this for each frame, before it is dated. */
  noteFrame(wire: string): void {
    const awake = this.#read();
    if (this.#undecided !== undefined) this.#weigh(this.#undecided, wire, awake);
    this.#lastWire = wire;
    this.#lastFrameAt = awake;
  }

  /** Returns the page's own time, once any sleep before it is counted. */
  #read(): number {
    const awake = this.#ownTime();
    const offset = this.#unixTime() - awake;
    const ms = offset - this.#offset;
    this.#offset = offset;

    if (ms >= LONG_JUMP_MS && this.#undecided === undefined) {
      this.#undecided = { ms, at: awake, ts: lastMessageIn(this.#lastWire)?.ts };
    } else if (ms > SLEEP_MS) {
      this.#addSleep(awake, ms);
    }

    if (awake - this.#lastFrameAt >= SHORTEST_GAP_MS) this.#believeJump();
    return awake;
  }

  /** What is no message proves nothing, and a `ts` that has jumped too shows that time has passed. */
  #weigh(jump: Jump, wire: string, awake: number): void {
    const message = lastMessageIn(wire);
    const sourceMs = message?.ts === undefined ? 0 : message.ts - (jump.ts ?? -Infinity);
    if (message === undefined || sourceMs > awake - jump.at + SHORTEST_GAP_MS) {
      this.#believeJump();
    } else if (awake - jump.at >= PROOF_MS) {
      this.#undecided = undefined;
    }
  }

  #believeJump(): void {
    if (this.#undecided === undefined) return;
    const { at, ms } = this.#undecided;
    this.#undecided = undefined;
    // Frames that came just after the jump were on their way before the sleep.
    this.#addSleep(Math.max(at, this.#lastFrameAt), ms);
  }

  #addSleep(awake: number, ms: number): void {
    const from = awake + this.#sleptMs;
    this.sleeps.push({ from, to: from + ms });
    this.#sleptMs += ms;
  }
}

function lastMessageIn(wire: string): { readonly ts?: number } | undefined {
  const last = decode(wire).at(-1);
  return last?.ok === true ? last.value : undefined;
}
