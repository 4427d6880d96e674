/**
 * Plays a schedule: says in which condition each member must be at an instant. Real and simulated
 * clusters follow the same conditions, and faults that overlap need no undoing of their own.
 */
import type { ScheduleEvent } from "./saved-run.ts";
import type { FaultKind, PlannedFault, Schedule } from "./schedule.ts";

export const MEMBERS = ["n1", "n2", "n3", "n4", "n5"] as const;

export interface MemberCondition {
  process: "runs" | "frozen" | "down";
  store: "works" | "fails" | "slow" | "hangs";
  exportPort: "open" | "dropped" | "closed";
  handsOver: boolean;
  /** The members whose Raft port it can't reach. */
  readonly raftCuts: Set<string>;
  /** The members whose export port it can't reach. */
  readonly exportCuts: Set<string>;
}

export interface Conditions {
  readonly members: ReadonlyMap<string, MemberCondition>;
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  readonly writesPerSecond: number;
}

interface ActiveFault {
  readonly number: number;
  readonly kind: FaultKind;
  readonly from: number;
  readonly until: number;
  readonly on: readonly string[];
  /** The other voters, beginning with the partner of a link or a split. */
  readonly others: readonly string[];
}

/** An operator's changes, during which a cluster may be sound. */
const BENIGN: ReadonlySet<FaultKind> = new Set(["handover", "remove", "add"]);
const STORES = { fail: "fails", slow: "slow", hang: "hangs" } as const;
const LOOP_MS = 4_600;
const LOOP_DOWN_MS = 700;
const STOP_REMOVED_MS = 5_000;

export class Director {
  /** What was done so far. */
  readonly events: ScheduleEvent[] = [];
  readonly founders: readonly string[];
  readonly #schedule: Schedule;
  readonly #startedAt: number;
  readonly #names: readonly string[];
  #voters: readonly string[];
  #active: ActiveFault[] = [];
  #faultsBegun = 0;
  #writesPerSecond = -1;
  #conditions = "";

  /** `startedAt` is the Unix time of the schedule's beginning, in milliseconds. */
  constructor(schedule: Schedule, startedAt: number, names: readonly string[] = MEMBERS) {
    this.#schedule = schedule;
    this.#startedAt = startedAt;
    this.#names = names;
    this.founders = names.slice(0, schedule.voters);
    this.#voters = this.founders;
  }

  /** `ms` must not go back. `leader` is the last one that the members themselves have named. */
  conditionsAt(ms: number, leader: string): Conditions {
    const t = this.#startedAt + ms;
    const rate = this.#schedule.spells.findLast(({ from }) => from <= ms)?.writesPerSecond ?? 0;
    if (rate !== this.#writesPerSecond) this.events.push({ t, rate });
    this.#writesPerSecond = rate;
    for (const fault of this.#active.filter(({ until }) => until <= ms)) this.#repair(fault, t);
    const next = this.#schedule.faults[this.#faultsBegun];
    if (next !== undefined && next.from <= ms) this.#begin(next, leader, t);

    const learners = this.#active.flatMap(({ kind, on }) => (kind === "add" ? on : []));
    const members = new Map(this.#names.map((name) => [name, soundCondition()]));
    const leaving = this.#active.flatMap(({ kind, on }) => (kind === "remove" ? on : []));
    const running = new Set([...this.#voters, ...learners, ...leaving]);
    for (const [name, member] of members) if (!running.has(name)) member.process = "down";
    for (const fault of this.#active) inflict(fault, ms - fault.from, members);
    this.#noteConditions(members, t);

    return { members, voters: this.#voters, learners, writesPerSecond: rate };
  }

  #noteConditions(members: Conditions["members"], t: number): void {
    const all = [...members];
    const conditions = {
      down: all.flatMap(([name, { process }]) => (process === "down" ? name : [])),
      frozen: all.flatMap(([name, { process }]) => (process === "frozen" ? name : [])),
      cuts: all.flatMap(([name, { raftCuts }]) => [...raftCuts].map((to) => `${name} ${to}`)),
    };
    const text = JSON.stringify(conditions);
    if (text !== this.#conditions) this.events.push({ t, conditions });
    this.#conditions = text;
  }

  #begin(planned: PlannedFault, lastLeader: string, t: number): void {
    const voters = this.#voters;
    const leader = voters.includes(lastLeader) ? lastLeader : voters[0]!;

    const followers = rotated(
      voters.filter((name) => name !== leader),
      planned.choice,
    );

    const taken = new Set([...voters, ...this.#active.flatMap(({ on }) => on)]);
    const spare = this.#names.find((name) => !taken.has(name));
    const kind = planned.kind === "add" && spare === undefined ? "remove" : planned.kind;
    const majority = Math.floor(voters.length / 2) + 1;

    const targets = {
      leader: [leader],
      follower: followers.slice(0, 1),
      followers,
      minority: followers.slice(0, voters.length - majority),
      majority: followers.slice(0, majority),
    };

    const on = kind === "add" ? [spare!] : targets[planned.target];
    const others = [leader, ...followers].filter((name) => !on.includes(name));
    if (kind === "remove") this.#voters = others.toSorted();
    this.#faultsBegun += 1;
    const number = this.#faultsBegun;
    this.#active.push({ number, kind, from: planned.from, until: planned.until, on, others });
    const benign = BENIGN.has(kind) ? { benign: true } : {};
    this.events.push({ t, fault: number, kind, on: on.join("+"), leader, ...benign });
  }

  #repair(fault: ActiveFault, t: number): void {
    this.#active = this.#active.filter((other) => other !== fault);
    if (fault.kind === "remove" || fault.kind === "add") {
      this.#voters = [...this.#voters, ...fault.on].toSorted();
    }
    this.events.push({ t, repair: fault.number });
  }
}

function soundCondition(): MemberCondition {
  return {
    process: "runs",
    store: "works",
    exportPort: "open",
    handsOver: false,
    raftCuts: new Set(),
    exportCuts: new Set(),
  };
}

function rotated(names: readonly string[], by: number): readonly string[] {
  const first = by % names.length;
  return [...names.slice(first), ...names.slice(0, first)];
}

function inflict(fault: ActiveFault, ageMs: number, members: Conditions["members"]): void {
  const { kind, on } = fault;
  for (const [from, to] of cutsOf(fault, [...members.keys()])) {
    members.get(from)!.raftCuts.add(to);
    if (kind !== "raftport") members.get(from)!.exportCuts.add(to);
  }

  const isDown =
    kind === "kill" ||
    kind === "restart" ||
    (kind === "restart-loop" && ageMs % LOOP_MS < LOOP_DOWN_MS) ||
    (kind === "remove" && ageMs > STOP_REMOVED_MS);
  for (const member of on.map((name) => members.get(name)!)) {
    if (isDown) {
      member.process = "down";
    } else if (kind === "freeze" && member.process === "runs") {
      member.process = "frozen";
    } else if (kind === "fail" || kind === "slow" || kind === "hang") {
      member.store = STORES[kind];
    } else if (kind === "export-dropped") {
      member.exportPort = "dropped";
    } else if (kind === "export-closed") {
      member.exportPort = "closed";
    } else if (kind === "handover") {
      member.handsOver = true;
    }
  }
}

type Path = readonly [from: string, to: string];

function cutsOf({ kind, on, others }: ActiveFault, names: readonly string[]): readonly Path[] {
  const allBut = (side: readonly string[]) => names.filter((name) => !side.includes(name));
  const partner = others.slice(0, 1);
  const pair = [...on, ...partner];
  if (kind === "isolate" || kind === "raftport") return bothWays(on, allBut(on));
  if (kind === "link") return bothWays(on, partner);
  if (kind === "deaf") return oneWay(allBut(on), on);
  if (kind === "mute") return oneWay(on, allBut(on));
  if (kind === "split") return bothWays(pair, allBut(pair));

  if (kind === "three-sides") {
    const first = others.length > 2 ? pair : on;
    const last = others.slice(-1);
    return [...bothWays(first, allBut(first)), ...bothWays(last, allBut(last))];
  }

  if (kind !== "bridge") return [];
  const side = others.length > 3 ? pair : on;
  return bothWays(side, allBut([...side, ...others.slice(-1)]));
}

function oneWay(callers: readonly string[], called: readonly string[]): readonly Path[] {
  return callers.flatMap((from) => called.map((to): Path => [from, to]));
}

function bothWays(side: readonly string[], otherSide: readonly string[]): readonly Path[] {
  return [...oneWay(side, otherSide), ...oneWay(otherSide, side)];
}
