/**
 * Writes a random stream in the specification's words, with slow elections and hasty changes of
 * members. It reports everything at once, so the sentence has no excuse for being late.
 */
import type { Message } from "#viewer/core/protocol/index.ts";
import { type SeededRandom, seededRandom } from "../../support/core/seeded-random.ts";
import { hashOf } from "../faults/views/habits.ts";
import type { Line } from "../laws/stream.ts";
import type { Moment } from "./claims.ts";
import type { Trial } from "./judge.ts";

type Role = "leader" | "follower" | "candidate" | "learner" | "inactive";

const NAMES = ["n1", "n2", "n3", "n4", "n5", "n6", "n7"];
const LENGTH_MS = 90_000;
const PAUSES_MS = [50, 200, 500, 500, 1_000, 2_000, 4_000];

/** A sound cluster only changes its members. Even seeds report terms, and odd ones don't. */
export function writtenTrial(seed: number, isSound: boolean): Trial {
  const random = seededRandom(hashOf(`sentence ${seed}`));
  const cluster = new WrittenCluster(random, seed % 2 === 0);
  const stream: Line[] = [];
  const moments: Moment[] = [];
  for (let at = 0; at < LENGTH_MS; at += random.oneOf(PAUSES_MS)) {
    if (at > 0) cluster.act(isSound);
    stream.push({ at, messages: cluster.takeMessages() });
    moments.push(cluster.momentAt(at));
  }

  return { stream: stream.filter(({ messages }) => messages.length > 0), moments, delayMs: 0 };
}

class WrittenCluster {
  readonly #random: SeededRandom;
  readonly #hasTerms: boolean;
  readonly #roles = new Map<string, Role>();
  readonly #everDown = new Set<string>();
  /** Each is a voter and a candidate. */
  readonly #unanswered = new Set<string>();
  readonly #refusals = new Set<string>();
  /** Whom each voter has voted for in this term. */
  readonly #votes = new Map<string, string>();
  #open: { readonly voter: string; readonly candidate: string }[] = [];
  #term = 1;
  readonly #messages: Message[];

  constructor(random: SeededRandom, hasTerms: boolean) {
    this.#random = random;
    this.#hasTerms = hasTerms;
    for (const name of NAMES.slice(0, 5)) this.#roles.set(name, "follower");
    this.#roles.set("n1", "leader");
    this.#roles.set("n6", "learner");
    const nodes = [...this.#roles.keys()].map((name) => this.#reportOf(name));
    this.#messages = [{ type: "state", nodes }];
  }

  takeMessages(): readonly Message[] {
    return this.#messages.splice(0);
  }

  momentAt(at: number): Moment {
    const away = this.#with("inactive");
    const members = [...this.#roles.keys()];
    const claimants = this.#with("leader");

    return {
      at,
      members,
      voterCounts: [this.#voters.length],
      running: members.filter((name) => !away.includes(name)),
      away,
      everAway: [...this.#everDown],
      claimants,
      canCommit: claimants.length > 0 && this.#isMajority(this.#voters.length - away.length),
      candidates: this.#with("candidate"),
      answers: {
        silent: [...this.#unanswered].map((pair) => pair.split(" ")[0]!),
        refusals: [...this.#refusals],
      },
    };
  }

  act(isSound: boolean): void {
    const dice = this.#random.below(20);
    if (isSound || this.#with("leader").length > 0) {
      if (dice < 10) {
        this.#changeMembers();
      } else if (isSound) {
        return;
      } else if (dice < 14) {
        this.#any(this.#with("leader"), (name) => this.#crash(name));
      } else {
        this.#crashOrRestart();
      }
    } else if (dice < 9 && this.#open.length > 0) {
      this.#answer();
    } else if (dice < 15) {
      this.#stand();
    } else if (dice < 17) {
      this.#any(this.#with("candidate"), (name) => this.#set(name, "follower"));
    } else if (dice < 18) {
      this.#any(this.#with("learner"), (name) => this.#set(name, "follower"));
    } else {
      this.#crashOrRestart();
    }
  }

  #changeMembers(): void {
    const name = this.#random.oneOf(NAMES.slice(3));
    if (!this.#roles.has(name)) {
      this.#set(name, this.#random.oneOf(["follower", "learner"]));
    } else if (this.#roles.get(name) === "follower") {
      this.#roles.delete(name);
      this.#messages.push({ type: "nodechange", action: "delete", node: { uuid: name } });
    }
  }

  #crashOrRestart(): void {
    if (this.#random.below(3) === 0) {
      this.#any(this.#with("follower"), (name) => this.#crash(name));
    } else {
      this.#any(this.#with("inactive"), (name) => this.#set(name, "follower"));
    }
  }

  #crash(name: string): void {
    this.#everDown.add(name);
    this.#set(name, "inactive");
  }

  /** A candidate usually stands again, so that rounds fail one after the other. */
  #stand(): void {
    const again = this.#random.below(4) > 0 ? this.#with("candidate") : [];
    this.#any(again.length > 0 ? again : this.#with("follower"), (candidate) => {
      const isRival = !this.#votes.has(candidate) && this.#with("candidate").length > 0;
      if (!isRival) {
        this.#term += 1;
        this.#votes.clear();
        this.#open = [];
      }

      this.#votes.set(candidate, candidate);
      this.#set(candidate, "candidate");

      for (const voter of this.#voters.filter((name) => name !== candidate)) {
        this.#send(candidate, voter, "request-vote");
        this.#open.push({ voter, candidate });
        this.#unanswered.add(`${voter} ${candidate}`);
      }
    });
  }

  #answer(): void {
    const request = this.#random.oneOf(this.#open);
    const { voter, candidate } = request;
    this.#open = this.#open.filter((each) => each !== request);
    if (this.#roles.get(voter) === "inactive") return;

    const isGranted = !this.#votes.has(voter) && this.#random.below(3) > 0;
    this.#send(voter, candidate, isGranted ? "vote-granted" : "vote-refused");
    this.#unanswered.delete(`${voter} ${candidate}`);

    if (!isGranted) {
      this.#refusals.add(`${voter} ${candidate}`);
      return;
    }

    this.#refusals.delete(`${voter} ${candidate}`);
    this.#votes.set(voter, candidate);
    const votes = [...this.#votes.values()].filter((each) => each === candidate).length;
    if (this.#roles.get(candidate) !== "candidate" || !this.#isMajority(votes)) return;

    this.#set(candidate, "leader");
    for (const loser of this.#with("candidate")) this.#set(loser, "follower");
    this.#open = [];
    this.#unanswered.clear();
    this.#refusals.clear();
  }

  get #voters(): readonly string[] {
    return [...this.#roles.keys()].filter((name) => this.#roles.get(name) !== "learner");
  }

  #isMajority(count: number): boolean {
    return 2 * count > this.#voters.length;
  }

  #with(role: Role): readonly string[] {
    return [...this.#roles.keys()].filter((name) => this.#roles.get(name) === role);
  }

  #any(names: readonly string[], act: (name: string) => void): void {
    if (names.length > 0) act(this.#random.oneOf(names));
  }

  #set(name: string, role: Role): void {
    const action = this.#roles.has(name) ? "update" : "add";
    this.#roles.set(name, role);
    this.#messages.push({ type: "nodechange", action, node: this.#reportOf(name) });
  }

  #send(source: string, target: string, details: string): void {
    this.#messages.push({ type: "event", source, target, details });
  }

  #reportOf(name: string) {
    const role = this.#roles.get(name)!;
    return {
      uuid: name,
      commonName: name,
      addr: `${name}.example:7000`,
      state: role === "learner" ? "follower|learner" : role,
      ...(this.#hasTerms && { raft: { term: this.#term } }),
    };
  }
}
