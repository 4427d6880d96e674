/** Holds the steps of a write's replay, as data, against what happened in the simulator. */
import type { NodeId, RaftNode } from "#classroom/core/raft/index.ts";
import { type FactListener, inMilliseconds } from "#classroom/core/simulation/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import type { WriteReplay, WriteView } from "#workbench/core/history/tell/election-replay/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";

/** Times are the world's milliseconds. */
interface TrueEntry extends EntryId {
  /** When each member first had the entry. */
  readonly storedAt: Map<string, number>;
  readonly removedAt: Map<string, number>;
  committedAt: number;
}

interface TrueWin {
  readonly winner: string;
  readonly at: number;
  readonly entries: ReadonlySet<TrueEntry>;
}

/** The true story of every entry. Give it each fact of a world. */
export class WriteTruth {
  readonly entries = new Map<string, TrueEntry>();
  readonly wins = new Map<number, TrueWin>();
  readonly #committed = new Map<number, TrueEntry>();
  readonly #last = new Map<string, { raft: RaftNode; entries: ReadonlySet<TrueEntry> }>();
  readonly #uuidOf: (id: NodeId) => string;

  constructor(uuidOf: (id: NodeId) => string) {
    this.#uuidOf = uuidOf;
  }

  readonly onFact: FactListener = (fact, { hosts }) => {
    if (fact.type !== "stepped" && fact.type !== "status") return;
    for (const { id, raft } of hosts) this.#note(this.#uuidOf(id), raft, inMilliseconds(fact.at));
  };

  of({ index, term }: EntryId): TrueEntry | undefined {
    return this.entries.get(`${index}-${term}`);
  }

  #note(member: string, raft: RaftNode, at: number): void {
    const before = this.#last.get(member);
    const { log, commitIndex, role, term } = raft;
    if (
      before?.raft.log === log &&
      before.raft.commitIndex === commitIndex &&
      before.raft.role === role
    ) {
      return;
    }

    const inSnapshot = [...this.#committed.values()].filter(
      ({ index }) => index <= log.snapshot.index,
    );

    const entries = new Set([
      ...inSnapshot,
      ...log.entries.map((id) => this.of(id) ?? this.#add(id)),
    ]);
    for (const entry of entries) {
      if (!entry.storedAt.has(member)) entry.storedAt.set(member, at);
      if (entry.index > commitIndex) continue;
      entry.committedAt = Math.min(entry.committedAt, at);
      this.#committed.set(entry.index, entry);
    }

    for (const entry of before?.entries ?? []) {
      if (!entries.has(entry) && !entry.removedAt.has(member)) entry.removedAt.set(member, at);
    }

    if (role === "leader" && !this.wins.has(term)) {
      this.wins.set(term, { winner: member, at, entries });
    }

    this.#last.set(member, { raft, entries });
  }

  #add({ index, term }: EntryId): TrueEntry {
    const entry: TrueEntry = {
      index,
      term,
      storedAt: new Map(),
      removedAt: new Map(),
      committedAt: Infinity,
    };
    this.entries.set(`${index}-${term}`, entry);
    return entry;
  }
}

export interface WrongStep {
  readonly entry: EntryId;
  /** Counted from 0. */
  readonly step: number;
  readonly phase: WriteView["phase"];
  readonly claim: "copy" | "author" | "order" | "event";
}

/** For each phase, the phases that it causes, and that therefore can't come before it. */
const EFFECTS: Partial<Record<WriteView["phase"], readonly WriteView["phase"][]>> = {
  passed: ["appended"],
  appended: ["sent", "stored", "committed", "overwritten"],
  committed: ["learnt", "applied"],
};

/**
 * Returns the false claims of a replay. `worldTime` gives the latest time of the world that an
 * instant of the page can stand for.
 */
export function judgeWriteSteps(
  { entry, steps }: WriteReplay,
  truth: WriteTruth,
  worldTime: (at: Instant) => number,
): readonly WrongStep[] {
  const storedAt = truth.of(entry)?.storedAt;
  return steps.flatMap(({ write, at }, step) => {
    if (write === undefined) return [];
    const { phase, holders, author, rival = entry, until, won } = write;
    const isEffect = (earlier: WriteView): boolean =>
      won ? earlier.rival?.term === won.term : EFFECTS[phase]?.includes(earlier.phase) === true;

    const claims = [
      ["copy", areAllBy(holders, storedAt, worldTime(until))],
      ["author", author === undefined || author === truth.wins.get(rival.term)?.winner],
      ["order", !steps.slice(0, step).some((each) => each.write && isEffect(each.write))],
      ["event", hadHappened(write, truth, worldTime(at))],
    ] as const;

    return claims.flatMap(([claim, isTrue]) => (isTrue ? [] : { entry, step, phase, claim }));
  });
}

/** Whether what a step tells had happened by the time that it gives. */
function hadHappened(write: WriteView, truth: WriteTruth, now: number): boolean {
  const { phase, members, rival, won } = write;
  const entry = truth.of(write.entry);
  if (entry === undefined) return false;

  if (won) {
    const win = truth.wins.get(won.term);
    if (win === undefined || win.at > now || win.winner !== members[0]) return false;
    return won.hasEntry === undefined || won.hasEntry === win.entries.has(entry);
  }

  if (phase === "passed") return true;
  if (phase === "stored") return areAllBy(members, entry.storedAt, now);
  if (phase === "overwritten") return areAllBy(members, entry.removedAt, now);

  if (phase === "replaced") {
    return (
      entry.committedAt === Infinity && ((rival && truth.of(rival))?.committedAt ?? Infinity) <= now
    );
  }

  // A counted commit is dated by the reply that made the majority, which the leader gets later.
  if (phase === "committed" && members.length > 0) {
    return entry.committedAt < Infinity && areAllBy(members, entry.storedAt, now);
  }

  if (phase === "committed" || phase === "learnt" || phase === "applied") {
    return entry.committedAt <= now;
  }

  return Math.min(...entry.storedAt.values()) <= now;
}

function areAllBy(
  members: readonly string[],
  times: ReadonlyMap<string, number> | undefined,
  now: number,
): boolean {
  return members.every((member) => (times?.get(member) ?? Infinity) <= now);
}
