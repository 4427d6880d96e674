/** A small written stream, such as people try first. Its size, rates and names are drawn. */
import { seededRandom } from "../../support/core/seeded-random.ts";
import { hashOf } from "../faults/views/habits.ts";

export const END_MS = 90_000;
/** At this time writes end, or members stop. */
export const TURN_MS = 60_000;

/** The names of a heartbeat and of a write's call, each with that of its answer. */
const NAMES = [
  { beat: ["heartbeat", "heartbeat-reply"], write: ["append-entries", "append-entries-reply"] },
  { beat: ["heartbeat", "ack"], write: ["append_entries", "ack"] },
  { beat: ["proposal", "proposal-ack"], write: ["write", "write-reply"] },
  { beat: ["op1", "op2"], write: ["op3", "op4"] },
] as const;

type Answers = (member: number, at: number) => boolean;

export class Mock {
  readonly random;
  readonly all: readonly number[];
  readonly followers: readonly number[];
  readonly beatMs: number;
  readonly otherMs: number;
  /** The member that leads; member 0 does at first. */
  leader = 0;
  /** The member that is `current`, or -1. */
  current: number;
  /** Whose reports have a term. */
  readonly #terms: "none" | "own" | "all";
  readonly #request: string;
  readonly #names: (typeof NAMES)[number];
  readonly #delayMs: number;
  readonly #frames: [number, unknown][] = [];

  /** With `usualNames`, calls and replies are named as in the manual, whatever the seed. */
  constructor(seed: number, { usualNames = false } = {}) {
    const random = seededRandom(hashOf(`mock ${seed}`));
    this.random = random;
    this.all = Array.from({ length: random.oneOf([3, 5, 7]) }, (_, index) => index);
    this.followers = this.all.slice(1);
    this.beatMs = random.oneOf([150, 500, 1_000, 2_000]);
    this.otherMs = random.oneOf([100, 300, 700, 1_000, 2_000]);
    this.current = random.oneOf([0, 0, 1, -1]);
    this.#terms = random.oneOf(["none", "own", "all"] as const);
    this.#request = random.oneOf(["write-request", "put", "MsgProp", "mkdir"]);
    this.#names = usualNames ? NAMES[0] : random.oneOf(NAMES);
    this.#delayMs = random.oneOf([2, 20, 120]);
  }

  every(ms: number, act: (at: number) => void, until = END_MS, from = 0): void {
    for (let at = from + ms; at < until; at += ms) act(at + this.random.below(5));
  }

  event(at: number, from: number, to: number, details: string, outcome?: string): void {
    const data = { source: `n${from}`, target: `n${to}`, details, outcome };
    this.#frames.push([at, { type: "event", data }]);
  }

  update(at: number, member: number, role: string, term = 1): void {
    const data = { action: "update", node: this.#reportOf(member, role, term) };
    this.#frames.push([at, { type: "nodechange", data }]);
  }

  call(at: number, to: number, kind: "beat" | "write", isAnswered: boolean): void {
    this.event(at, this.leader, to, this.#names[kind][0]);
    if (isAnswered) this.answer(at, to, kind);
  }

  answer(calledAt: number, from: number, kind: "beat" | "write"): void {
    const at = calledAt + this.#delayMs + this.random.below(5);
    this.event(at, from, this.leader, this.#names[kind][1]);
  }

  callAll(at: number, kind: "beat" | "write", answers: Answers): void {
    for (const to of this.all) if (to !== this.leader) this.call(at, to, kind, answers(to, at));
  }

  beats(answers: Answers, until = END_MS, from = 0): void {
    this.every(this.beatMs, (at) => this.callAll(at, "beat", answers), until, from);
  }

  writes(answers: Answers, until = END_MS): void {
    this.every(this.otherMs, (at) => this.callAll(at + 20, "write", answers), until);
  }

  requests(until = END_MS, from = (): number => 1): void {
    this.every(this.otherMs, (at) => this.event(at + 5, from(), 0, this.#request), until);
  }

  /** Random events between one member and the others. */
  around(hub: () => number): void {
    const names = [...this.#names.beat, this.#request, "request-vote"];
    this.every(this.otherMs, (at) => {
      const one = hub();
      const other = this.random.oneOf(this.all.filter((each) => each !== one));
      if (this.random.below(2) === 0) {
        this.event(at, one, other, this.random.oneOf(names));
      } else {
        this.event(at, other, one, this.random.oneOf(names));
      }
    });
  }

  get recording(): string {
    const nodes = this.all.map((member) => this.#reportOf(member, member ? "follower" : "leader"));
    const frames = this.#frames.toSorted(([a], [b]) => a - b);
    frames.unshift([0, { type: "state", data: { nodes } }]);

    const lines = frames.map(([at, frame], index) => [
      at - (frames[index - 1]?.[0] ?? 0),
      "f",
      JSON.stringify(frame),
    ]);

    const header = { format: "raftglass-recording", version: 1, start: 1_790_000_000_000 };
    return [header, ...lines].map((line) => `${JSON.stringify(line)}\n`).join("");
  }

  #reportOf(member: number, role: string, term = 1): object {
    const isOwn = member === this.current;
    const hasTerm = this.#terms === "all" || (this.#terms === "own" && isOwn);
    return {
      uuid: `n${member}`,
      commonName: `n${member}`,
      addr: `n${member}.example:7000`,
      state: isOwn ? `current|${role}` : role,
      ...(hasTerm && { raft: { term } }),
    };
  }
}
