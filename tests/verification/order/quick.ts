/**
 * Writes a random stream in the specification's words, whose elections and writes take a few
 * milliseconds, as real ones do. A seed draws the size, the pace, and what the exporter reports.
 */
import type { Message } from "#viewer/core/protocol/index.ts";
import { type SeededRandom, seededRandom } from "../../support/core/seeded-random.ts";
import { hashOf } from "../faults/views/habits.ts";
import type { Line, Stream } from "../laws/stream.ts";

const SCENES = 8;

/** A sound cluster only takes writes, and hands its leadership over. */
export function quickStream(seed: number, isSound: boolean): Stream {
  const random = seededRandom(hashOf(`order ${seed}`));
  const cluster = new QuickCluster(random);

  for (let scene = 0; scene < SCENES; scene += 1) {
    cluster.idle(random.oneOf([100, 700, 1_500, 4_000, 4_000]));
    const dice = random.below(isSound ? 3 : 7);
    if (dice < 2) {
      cluster.write(dice === 0 ? 1 : 20);
    } else if (dice === 2) {
      cluster.handOver();
    } else {
      cluster.loseLeader(random.below(4));
    }
  }

  cluster.idle(3_000);
  return cluster.lines;
}

class QuickCluster {
  readonly lines: Line[] = [];
  readonly #random: SeededRandom;
  readonly #roles = new Map<string, string>();
  readonly #heartbeat: { readonly name: string; readonly everyMs: number };
  /** The times between two messages. With 0, they share an instant. */
  readonly #gapsMs: readonly number[];
  readonly #hasTerms: boolean;
  readonly #hasReplies: boolean;
  /** Each reply is reported right after its request, as an exporter does that sees it arrive. */
  readonly #isPaired: boolean;
  readonly #granted: string;
  readonly #hasPreVotes: boolean;
  /** Votes state their terms, and a loser stays a candidate until the next win has been reported. */
  readonly #statesTerms: boolean;
  #leader = "n1";
  #term = 1;
  #at = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
    this.#heartbeat = {
      name: random.oneOf(["heartbeat", "heartbeat", "append-entries"]),
      everyMs: random.oneOf([50, 200, 500, 1_000]),
    };
    this.#gapsMs = random.oneOf([[0], [0, 0.1], [1], [0.2, 1, 30]]);
    this.#hasTerms = random.below(3) === 0;
    this.#hasReplies = random.below(5) > 0;
    this.#isPaired = random.below(2) === 0;
    this.#granted = random.oneOf(["vote-granted", "vote-granted", "request-vote-reply"]);

    this.#hasPreVotes = random.below(4) === 0;
    this.#statesTerms = this.#hasTerms && random.below(2) === 0;

    const size = random.oneOf([3, 5, 5, 7, 15]);
    for (let n = 1; n <= size; n += 1) this.#roles.set(`n${n}`, n === 1 ? "leader" : "follower");
    this.#add({ type: "state", nodes: [...this.#roles.keys()].map((name) => this.#report(name)) });
  }

  idle(ms: number): void {
    const { name, everyMs } = this.#heartbeat;
    for (let left = ms; left > 0; left -= everyMs) {
      this.#call(this.#leader, name, `${name}-reply`);
      this.#at += Math.min(left, everyMs);
    }
  }

  write(count: number): void {
    for (let left = count; left > 0; left -= 1) {
      this.#send(this.#anyFollower(), this.#leader, "write-request");
      this.#call(this.#leader, "append-entries", "append-entries-reply");
      this.#at += 40;
    }
  }

  handOver(): void {
    const successor = this.#anyFollower();
    this.#send(this.#leader, successor, "timeout-now");
    this.#set(this.#leader, "follower");
    this.#elect(successor);
  }

  /** The leader's death is reported at once, during the election, or after it. */
  loseLeader(failedRounds: number): void {
    const old = this.#leader;
    const reportedAt = this.#random.oneOf(["once", "once", "election", "later"]);
    if (reportedAt === "once") this.#set(old, "inactive");
    this.#at += this.#random.oneOf([200, 1_500, 4_000]);

    for (let left = failedRounds; left > 0; left -= 1) {
      const loser = this.#anyFollower();
      this.#stand(loser);
      this.#call(loser, "request-vote", "vote-refused", old);
      this.#at += this.#random.oneOf([5, 300, 1_200]);
      if (!this.#statesTerms || this.#with("follower").length < 2) this.#set(loser, "follower");
    }

    this.#elect(this.#anyFollower(), old);
    if (reportedAt === "later") this.idle(2_500);
    if (reportedAt !== "once") this.#set(old, "inactive");
    this.idle(this.#random.oneOf([300, 3_000]));
    this.#set(old, "follower");
  }

  #elect(winner: string, dead?: string): void {
    if (this.#hasPreVotes) {
      this.#set(winner, "pre-candidate");
      this.#call(winner, "pre-vote", "pre-vote-reply", dead);
    }

    this.#stand(winner);
    this.#call(winner, "request-vote", this.#granted, dead);
    this.#set(winner, "leader");
    for (const loser of this.#with("candidate")) this.#set(loser, "follower");
    this.#leader = winner;
  }

  #stand(name: string): void {
    this.#term += 1;
    this.#set(name, "candidate");
  }

  #call(caller: string, request: string, reply: string, dead?: string): void {
    const others = [...this.#with("follower"), ...this.#with("candidate")].filter(
      (name) => name !== dead && name !== caller,
    );
    for (const name of others) {
      this.#send(caller, name, request);
      if (this.#hasReplies && this.#isPaired) this.#send(name, caller, reply);
    }

    if (!this.#hasReplies || this.#isPaired) return;
    for (const name of others) this.#send(name, caller, reply);
  }

  #with(role: string): readonly string[] {
    return [...this.#roles.keys()].filter((name) => this.#roles.get(name) === role);
  }

  #anyFollower(): string {
    return this.#random.oneOf(this.#with("follower"));
  }

  #set(name: string, role: string): void {
    this.#roles.set(name, role);
    this.#add({ type: "nodechange", action: "update", node: this.#report(name) });
  }

  #send(source: string, target: string, details: string): void {
    const hasTerm = this.#statesTerms && details.includes("vote");
    const payload = hasTerm && { payload: { term: this.#term } };
    this.#add({ type: "event", source, target, details, ...payload });
  }

  #add(message: Message): void {
    this.lines.push({ at: this.#at, messages: [message] });
    this.#at += this.#random.oneOf(this.#gapsMs);
  }

  #report(name: string) {
    const role = this.#roles.get(name)!;
    return {
      uuid: name,
      commonName: name,
      addr: `${name}.example:7000`,
      state: name === "n1" ? `current|${role}` : role,
      ...(this.#hasTerms && { raft: { term: this.#term } }),
    };
  }
}
