/**
 * Polls the value of the demo's key in a member's local store. The log can't tell the value,
 * because a committed entry may fail when it is applied.
 */
import { DEMO_KEY } from "../demo/demo-script.ts";
import { createRateLimiter } from "../http/limits.ts";
import type { MemberClient } from "./member-client.ts";

export interface ValueReading {
  /** Undefined if the key is not set. */
  readonly value: string | undefined;
  /** The revision of the whole store. It means the same on every member. */
  readonly revision: number;
  /** The member's applied index just before the value was read. */
  readonly applied: number;
}

/**
 * Limits the reads: a single write shows at once, and a flood of writes costs one read a second.
 */
const RATE = { perSecond: 1, burst: 8 };
/**
 * etcd reports an entry as applied before its store has the value. So the value is read again after
 * this pause, and then after ever longer ones.
 */
const FIRST_PAUSE_MS = 200;
const LONGEST_PAUSE_MS = 10_000;

export class StoredValue {
  /** The last reading. It is kept when the member goes down, as evidence of what was committed. */
  last: ValueReading | undefined;
  /** The client that got the last reading; undefined if a later read has failed. */
  #answered: MemberClient | undefined;
  #asked: { readonly client: MemberClient; readonly applied: number } | undefined;
  #isWaiting = false;
  #pauseMs = FIRST_PAUSE_MS;
  #dueAt = 0;
  readonly #isWithinRate = createRateLimiter(RATE, () => performance.now());

  /** The text for `raft.stored`. Undefined unless `client` read it, so that a restart clears it. */
  textFor(client: MemberClient | undefined): string | undefined {
    const value = client && client === this.#answered ? this.last?.value : undefined;
    return value === undefined ? undefined : `${DEMO_KEY} = ${value}`;
  }

  /** Reads the value if it may have changed. */
  async follow(client: MemberClient, applied: number): Promise<void> {
    const hasChanged = client !== this.#asked?.client || applied !== this.#asked.applied;
    const isDue = hasChanged || performance.now() >= this.#dueAt;
    if (this.#isWaiting || !isDue || !this.#isWithinRate()) return;
    this.#asked = { client, applied };
    this.#isWaiting = true;
    await this.read(client, applied);
    this.#isWaiting = false;
    this.#pauseMs = hasChanged ? FIRST_PAUSE_MS : Math.min(3 * this.#pauseMs, LONGEST_PAUSE_MS);
    this.#dueAt = performance.now() + this.#pauseMs;
  }

  /** Resolves with whether the member has answered. */
  async read(client: MemberClient, applied: number): Promise<boolean> {
    const range = await client.peek({ key: DEMO_KEY });
    this.#answered = range && client;
    if (range === undefined) return false;
    this.last = { value: range.pairs[0]?.value, revision: range.revision, applied };
    return true;
  }
}
