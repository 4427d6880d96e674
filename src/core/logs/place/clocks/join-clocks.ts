/** Joins sets of clocks that are aligned within each set but not with each other. */
import { groupBy } from "../../../base/index.ts";
import type { ClockRun } from "./clock-runs.ts";
import type { ClockSign } from "./clock-signs.ts";
import { type MemberClock, type OffsetSign, estimateClock } from "./estimate-clock.ts";

/** Offsets and errors are relative to the first clock of the set. */
export type ClockSet = Map<ClockRun, MemberClock>;

interface Join {
  readonly known: ClockSet;
  readonly other: ClockSet;
  readonly shift: MemberClock;
}

/** A sign, with the places of the two sets that its clocks are in. */
interface Bridge {
  readonly sign: ClockSign;
  a: number;
  b: number;
}

/** All clocks, relative to the first clock of the first set. Mutates the sets. */
export function joinClocks(sets: readonly ClockSet[], signs: readonly ClockSign[]): ClockSet {
  const places = new Map(sets.flatMap((set, place) => [...set.keys()].map((run) => [run, place])));
  let bridges = signs.flatMap((sign): Bridge | [] => {
    const [a, b] = [places.get(sign.first), places.get(sign.second)];
    return a === undefined || b === undefined || a === b ? [] : { sign, a, b };
  });
  let open = sets;
  for (;;) {
    const [first = new Map<ClockRun, MemberClock>(), second] = open;
    if (second === undefined) return first;
    const join = bestJoin(sets, bridges);
    if (join === undefined) {
      // A clock that may be right counts as right.
      for (const set of open.slice(1))
        for (const [run, { offsetMs }] of set) first.set(run, { offsetMs });
      return first;
    }
    const { known, other, shift } = join;
    for (const [run, clock] of other) known.set(run, sumOf(clock, shift));
    open = open.filter((set) => set !== other);
    const [kept, gone] = [sets.indexOf(known), sets.indexOf(other)];
    for (const bridge of bridges) {
      if (bridge.a === gone) bridge.a = kept;
      if (bridge.b === gone) bridge.b = kept;
    }
    bridges = bridges.filter(({ a, b }) => a !== b);
  }
}

function sumOf(a: MemberClock, b: MemberClock): MemberClock {
  const offsetMs = a.offsetMs + b.offsetMs;
  if (a.errorMs === undefined || b.errorMs === undefined) return { offsetMs };
  return { offsetMs, errorMs: a.errorMs + b.errorMs };
}

/** Clocks that agree come first, and a guess last. */
function bestJoin(sets: readonly ClockSet[], bridges: readonly Bridge[]): Join | undefined {
  let moved: Join | undefined;
  let guess: Join | undefined;
  for (const between of byPair(bridges, sets.length)) {
    const { a = -1, b = -1 } = between[0] ?? {};
    const [known, other] = [sets[Math.min(a, b)], sets[Math.max(a, b)]];
    if (known === undefined || other === undefined) continue;
    const shift = estimateClock(between.map(({ sign }) => offsetSignOf(sign, known, other)));
    if (shift === undefined) continue;
    const isSure = [shift, ...known.values()].every(({ errorMs }) => errorMs !== undefined);
    if (isSure && shift.offsetMs === 0) return { known, other, shift };
    if (isSure) moved ??= { known, other, shift };
    guess ??= { known, other, shift: { offsetMs: shift.offsetMs } };
  }
  return moved ?? guess;
}

/** Mostly the first pair of sets agrees, and the others need not be grouped. */
function* byPair(bridges: readonly Bridge[], sets: number): Iterable<readonly Bridge[]> {
  const pairOf = ({ a, b }: Bridge): number => Math.min(a, b) * sets + Math.max(a, b);
  const first = bridges[0] && pairOf(bridges[0]);
  yield bridges.filter((bridge) => pairOf(bridge) === first);
  yield* [...groupBy(bridges, pairOf).values()].slice(1);
}

function offsetSignOf(sign: ClockSign, known: ClockSet, other: ClockSet): OffsetSign {
  const { type, first, second, differences, at, precisionMs, mayBeLocal } = sign;
  const isSecond = other.has(second);
  const offsetOf = (run: ClockRun): number => (known.get(run) ?? other.get(run))?.offsetMs ?? 0;
  const corrected = differences.map((ms) => ms - offsetOf(second) + offsetOf(first));
  const bound = isSecond ? "at-most" : "at-least";
  return {
    type: type === "after" ? bound : type,
    offsets: isSecond ? corrected : corrected.map((ms) => -ms),
    at: at - offsetOf(second),
    precisionMs,
    mayBeLocal,
  };
}
