/** What a member's own store holds under the demo's key. The log can't tell: an entry may fail. */
import { DEMO_KEY } from "../demo/demo-script.ts";
import { createRateLimiter } from "../http/limits.ts";
import type { MemberClient } from "./member-client.ts";

export interface ValueReading {
  /** Undefined if the key is not set. */
  readonly value: string | undefined;
  /** The revision of the whole store. It means the same on every member. */
  readonly revision: number;
  /** The member's applied index just before. */
  readonly applied: number;
}

/** A single write shows at once, and a flood of them costs one range a second. */
const RATE = { perSecond: 1, burst: 8 };
/** etcd calls an entry applied before its store has it. So it is asked again, ever more rarely. */
const FIRST_PAUSE_MS = 200;
const LONGEST_PAUSE_MS = 10_000;

export class StoredValue {
  /** It stays when the member goes down, as a witness of what was committed. */
  last: ValueReading | undefined;
  /** The client that got the last reading, unless a later question has failed. */
  #answered: MemberClient | undefined;
  #asked: { readonly client: MemberClient; readonly applied: number } | undefined;
  #isWaiting = false;
  #pauseMs = FIRST_PAUSE_MS;
  #dueAt = 0;
  readonly #isWithinRate = createRateLimiter(RATE, () => performance.now());

  /** `raft.stored`, if the process of this client has told it. */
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
