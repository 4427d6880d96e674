/**
 * Works out how far the members' clocks were apart, from messages that both ends logged: a request
 * can't arrive before it was sent, nor its answer.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import type { ClockRun } from "./clock-runs.ts";
import { clockSignsOf } from "./clock-signs.ts";
import { type ClockSet, type MemberClock, joinClocks } from "./join-clocks.ts";
import { type Exchanges, eachExchange } from "./exchanges.ts";
import type { LogMember, MemberFact, LogMembers } from "../members/members.ts";
import { JUMP_MS } from "../../read/times.ts";

/** Each member's clock; if it jumped, the clock before the first jump. */
export type Clocks = ReadonlyMap<LogMember, MemberClock>;
export type RunClocks = ReadonlyMap<ClockRun, MemberClock>;

/** The range in which the offset between two clocks must lie. */
export interface Bounds {
  from: number;
  to: number;
}

/** The offset of the clock that wrote a line. It may have jumped since the first line. */
export function clockOffsetAt(
  { owner, time, at }: MemberFact & { readonly at: number },
  clocks: Clocks,
): number {
  const first = clocks.get(owner)?.offsetMs ?? 0;
  const then = time.at - at;
  return Math.abs(then - first) > JUMP_MS ? then : first;
}

/**
 * Estimates each clock run's offset. `runs` has the run of each fact, and `byHand` the user's
 * offsets.
 */
export function alignClocks(
  members: LogMembers,
  exchanges: Exchanges,
  runs: readonly ClockRun[],
  byHand?: ReadonlyMap<string, number>,
): RunClocks {
  const bounds = boundsOf(exchanges, runs);
  // The distinct runs, sorted by member name and then by time.
  const all = [...new Set(runs.filter((run, index) => run !== runs[index - 1]))].toSorted(
    (a, b) => members.all.indexOf(a.member) - members.all.indexOf(b.member),
  );
  const sets: ClockSet[] = [];
  for (const run of all) {
    if (run.jump !== undefined || sets.some((set) => set.has(run))) continue;
    sets.push(follow(run, bounds));
  }

  const clocks = joinClocks(sets, sets.length > 1 ? clockSignsOf(members, runs) : []);
  const shifts = new Map<LogMember, number>();
  for (const run of all) {
    const { member, jump } = run;
    const chosen = byHand?.get(member.name);
    const known = clocks.get(run);
    if (jump === undefined) {
      if (chosen === undefined) continue;
      shifts.set(member, chosen - (known?.offsetMs ?? 0));
      clocks.set(run, { offsetMs: chosen });
    } else if (known === undefined) {
      // No message constrains the offset, so assume that no time passed during the jump.
      clocks.set(run, { offsetMs: (clocks.get(jump.before)?.offsetMs ?? 0) - jump.byMs });
    } else {
      clocks.set(run, { ...known, offsetMs: known.offsetMs + (shifts.get(member) ?? 0) });
    }
  }

  return clocks;
}

/** Propagates offsets from member to member, using the narrowest bounds first. */
function follow(start: ClockRun, bounds: ReturnType<typeof boundsOf>): ClockSet {
  const clocks: ClockSet = new Map([[start, { offsetMs: 0, errorMs: 0 }]]);
  for (;;) {
    const steps = [...clocks].flatMap(([from, before]) =>
      [...(bounds.get(from) ?? [])]
        .filter(([to, { from: low, to: high }]) => !clocks.has(to) && Number.isFinite(high - low))
        .map(([to, between]) => ({ before, to, between })),
    );

    const [best] = steps.toSorted((a, b) => widthOf(a.between) - widthOf(b.between));
    if (best === undefined) return clocks;

    const { before, to, between } = best;
    const low = before.offsetMs + between.from;
    const high = before.offsetMs + between.to;
    const offsetMs = low <= 0 && high >= 0 ? 0 : (low + high) / 2;
    const errorMs = Math.max(high - offsetMs, offsetMs - low) + (before.errorMs ?? 0);
    clocks.set(to, { offsetMs, errorMs });
  }
}

function widthOf({ from, to }: Bounds): number {
  return Math.abs(to - from);
}

export function boundsOf(
  exchanges: Exchanges,
  runs: readonly ClockRun[],
): Map<ClockRun, Map<ClockRun, Bounds>> {
  const bounds = new Map<ClockRun, Map<ClockRun, Bounds>>();
  const between = (a: ClockRun, b: ClockRun): Bounds => {
    const others = entryOf(bounds, a, () => new Map<ClockRun, Bounds>());
    return entryOf(others, b, () => ({ from: -Infinity, to: Infinity }));
  };

  eachExchange(exchanges, runs, (sender, receiver, mostMs) => {
    const there = between(sender, receiver);
    there.to = Math.min(there.to, mostMs);
    const back = between(receiver, sender);
    back.from = Math.max(back.from, -mostMs);
  });

  return bounds;
}
