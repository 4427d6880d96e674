/** Plays a story, and writes down what an exporter with the given habits sends of it. */
import { type Habits, NAMES, hasElection, isOwn, losesLeader, nameOf } from "./habits.ts";
import { randomOf } from "./random.ts";
import type { Sent } from "./wire.ts";

type Event = Extract<Sent, { details: string }>;

interface Campaign {
  readonly at: number;
  readonly candidate: string;
  readonly voters: readonly string[];
}

/** Times are milliseconds after the story began, and infinite for what never happens. */
export class Script {
  readonly members: readonly string[];
  /** The members that die or freeze. */
  readonly stopped: readonly string[];
  /** How this exporter writes the state of a follower. */
  readonly follower: string;
  readonly faultAt: number;
  readonly wonAt: number;
  readonly wokeAt: number;
  /** When the viewer comes. */
  readonly cameAt: number;
  readonly endAt: number;
  /** Each candidacy, with the members that vote for it, whether or not the exporter reports that. */
  readonly campaigns: Campaign[] = [];
  /** In no particular order. */
  sent: Sent[] = [];
  readonly #habits: Habits;
  readonly #random: () => number;
  readonly #timeoutMs: number;
  readonly #stoodAt: number;
  /** When an exporter that is slow to notice a death lists it. */
  readonly #lateAt: number;

  constructor(habits: Habits, seed: number) {
    const { story, beat, size, timeout, viewer, end } = habits;
    this.#habits = habits;
    this.#random = randomOf(`${seed} ${nameOf(habits)}`);
    this.members = Array.from({ length: size }, (_, index) => `n${index}`);
    this.stopped = stoppedIn(habits);
    this.follower = end === "blank before win" ? "" : "follower";

    const beats = (count: number, leastMs: number): number => Math.max(count * beat, leastMs);
    this.#timeoutMs =
      timeout === "short" ? this.#between(3, 5) * beat : beats(this.#between(5, 8), 3_000);
    this.faultAt = beats(16, 8_000) + this.#between(0, beat);
    this.#stoodAt = this.faultAt + this.#timeoutMs;
    this.wonAt = hasElection(habits) ? this.#stoodAt + this.#between(20, 40) : Infinity;
    this.#lateAt = this.#stoodAt + beats(2, 1_000);
    const wakes = story === "leader freezes";
    this.wokeAt = wakes ? this.#lateAt + beats(this.#between(2, 3), 1_000) : Infinity;

    const calmAt = (wakes ? this.wokeAt : this.#lateAt) + 2 * beat + 200;
    this.cameAt = { before: 0, during: this.faultAt + this.#timeoutMs / 2, after: calmAt }[viewer];
    this.endAt = calmAt + beats(12, 12_000);

    this.#playLeaders();
    this.#listEnds();
    this.#wake();
    this.#resendLists();
    if (habits.exporter === "inside") this.#freezeExporter();
  }

  #playLeaders(): void {
    const habits = this.#habits;
    this.#lead(
      "n0",
      this.#between(0, habits.beat),
      losesLeader(habits) ? this.faultAt : this.endAt,
    );

    if (habits.story === "leader and most die") {
      for (let at = this.#stoodAt; at < this.endAt; at += this.#timeoutMs * this.#between(1, 1.5)) {
        this.#campaign(at, "n2");
      }
    } else if (hasElection(habits)) {
      this.#campaign(this.#stoodAt, "n1");
      this.#list(this.wonAt, "n1", "leader");
      this.#lead("n1", this.wonAt + 2, this.endAt);
    }
  }

  #listEnds(): void {
    const { end } = this.#habits;
    const at = {
      "inactive at once": this.faultAt,
      "inactive at timeout": this.#stoodAt - 1,
      "inactive late": this.#lateAt,
      "follower at timeout": this.#stoodAt - 1,
      "blank before win": this.wonAt - 1,
      "follower after win": this.wonAt + 1,
      never: Infinity,
    }[end];

    for (const member of this.stopped) {
      if (end.startsWith("inactive")) {
        this.#list(at, member, "inactive");
      } else if (member === "n0") {
        this.#list(at, member, this.follower);
      }
    }
  }

  #wake(): void {
    const { wakes, end, current } = this.#habits;
    if (wakes === "calling") this.#callAll(this.wokeAt, "n0");
    // A daemon knows its own role, whatever its exporter does about those of others.
    if (end !== "never" || current === "n0") this.#list(this.wokeAt + 10, "n0", this.follower);
  }

  #resendLists(): void {
    if (this.#habits.noise !== "lists resent") return;
    for (let at = this.cameAt + 2_000; at < this.endAt; at += 2_000) {
      this.sent.push({ at, kind: "list" });
    }
  }

  /** It has missed the election. It steps down, and learns of the winner from its next heartbeat. */
  #freezeExporter(): void {
    const { beat, end } = this.#habits;
    const heardAt = this.wokeAt + 10 + this.#between(0, beat);
    this.sent = this.sent.filter(
      (each) => each.at < this.faultAt || each.at >= (isOf(each, "n0") ? this.wokeAt : heardAt),
    );
    this.#list(end === "follower after win" ? this.wokeAt + 9 : heardAt, "n1", "leader");
  }

  #lead(leader: string, from: number, until: number): void {
    const { beat, noise } = this.#habits;
    for (let at = from; at < until; at += beat * this.#between(0.97, 1.03)) {
      this.#callAll(at, leader);
      if (noise === "writes" && this.#random() < 0.3) {
        const details = "write-request";
        this.#send({ at: at + 9, kind: "other", source: "n2", target: leader, details });
      }
    }
  }

  #callAll(at: number, leader: string): void {
    const [heartbeat] = NAMES[this.#habits.spelling]!;
    const reply = this.#replyTo(heartbeat);

    for (const member of this.members.filter((each) => each !== leader)) {
      this.#send({ at, kind: "beat", source: leader, target: member, details: heartbeat });
      if (reply === undefined || !this.#runs(leader, at) || !this.#runs(member, at)) continue;
      const repliedAt = at + this.#between(1, 8);
      this.#send({ at: repliedAt, kind: "reply", source: member, target: leader, details: reply });
    }
  }

  #campaign(at: number, candidate: string): void {
    const { spelling, votes, traffic, current } = this.#habits;
    const voters = this.members.filter((each) => this.#runs(each, at));
    this.campaigns.push({ at, candidate, voters });

    if (this.#habits.candidate === "listed") this.#list(at, candidate, "candidate");
    if (votes === "omitted") return;
    const [, request, vote = this.#replyTo(request)] = NAMES[spelling]!;

    for (const voter of this.members.filter((each) => each !== candidate)) {
      this.#send({ at: at + 1, kind: "other", source: candidate, target: voter, details: request });
      if (vote === undefined || (traffic === "guide" && voter === current)) continue;
      const votedAt = at + this.#between(3, 15);
      this.#send({ at: votedAt, kind: "other", source: voter, target: candidate, details: vote });
    }
  }

  #replyTo(call: string): string | undefined {
    const { replies } = this.#habits;
    if (replies === "none") return undefined;
    return /^[a-z]/.test(replies) ? replies : call + replies;
  }

  /** Writes the event down if it happens, and this exporter reports it. */
  #send(event: Event): void {
    const { at, kind, source, target } = event;
    const { traffic, current, noise } = this.#habits;
    if (traffic === "guide" && kind === "reply" && source === current) return;

    const isSeen = isOwn(this.#habits)
      ? source === current || target === current
      : traffic === "all" || kind === "other";
    const isLost = noise === "loses a tenth" && this.#random() < 0.1;
    if (isSeen && !isLost && this.#runs(source, at)) this.sent.push(event);
  }

  #list(at: number, member: string, role: string): void {
    this.sent.push({ at, kind: "role", member, role });
  }

  #runs(member: string, at: number): boolean {
    return !this.stopped.includes(member) || at < this.faultAt || at >= this.wokeAt;
  }

  #between(low: number, high: number): number {
    return low + (high - low) * this.#random();
  }
}

function stoppedIn({ story, size }: Habits): readonly string[] {
  const most = (order: readonly number[]): readonly number[] =>
    order.filter((index) => index < size).slice(0, Math.floor(size / 2) + 1);
  const stopped = {
    "nothing happens": [],
    "leader dies": [0],
    "leader freezes": [0],
    "follower dies": [1],
    "most followers die": most([1, 3, 4, 5, 2]),
    "leader and most die": most([0, 1, 3, 4]),
  }[story];
  return stopped.map((index) => `n${index}`);
}

/** Whether this is a member's own report or its own call. */
function isOf(sent: Sent, member: string): boolean {
  return sent.kind === "role"
    ? sent.member === member
    : sent.kind === "beat" && sent.source === member;
}
