/** Joins sets of clocks that are aligned within each set but not with each other. */
import { groupBy } from "../../../../../core/base/index.ts";
import { ZONE_LIMIT_MS, nearestZone } from "../../read/log-time.ts";
import { CLOCK_ERROR_MS, HOUR_MS, NOTICE_MS, SAME_EVENT_MS } from "../../read/times.ts";
import type { ClockRun } from "./clock-runs.ts";
import type { ClockSign } from "./clock-signs.ts";

/** Clocks that are aligned with each other. Offsets and errors are relative to the first one. */
export type ClockSet = Map<ClockRun, MemberClock>;

interface Join {
  readonly known: ClockSet;
  readonly other: ClockSet;
  readonly shift: MemberClock;
}

/** A sign that links two sets of clocks, with the indexes of those sets. */
interface Crossing {
  readonly sign: ClockSign;
  a: number;
  b: number;
}

/** All clocks, relative to the first clock of the first set. Mutates the sets. */
export function joinClocks(sets: readonly ClockSet[], signs: readonly ClockSign[]): ClockSet {
  const places = new Map(sets.flatMap((set, place) => [...set.keys()].map((run) => [run, place])));
  let crossings = signs.flatMap((sign): Crossing | [] => {
    const a = places.get(sign.first);
    const b = places.get(sign.second);
    return a === undefined || b === undefined || a === b ? [] : { sign, a, b };
  });
  let open = sets;
  for (;;) {
    const [first = new Map<ClockRun, MemberClock>(), second] = open;
    if (second === undefined) return first;
    const join = bestJoin(sets, crossings);
    if (join === undefined) {
      // Without evidence of an offset between the remaining sets, assume that there is none.
      for (const set of open.slice(1))
        for (const [run, { offsetMs }] of set) first.set(run, { offsetMs });
      return first;
    }
    const { known, other, shift } = join;
    for (const [run, clock] of other) known.set(run, sumOf(clock, shift));
    open = open.filter((set) => set !== other);
    const kept = sets.indexOf(known);
    const gone = sets.indexOf(other);
    for (const crossing of crossings) {
      if (crossing.a === gone) crossing.a = kept;
      if (crossing.b === gone) crossing.b = kept;
    }
    crossings = crossings.filter(({ a, b }) => a !== b);
  }
}

function sumOf(a: MemberClock, b: MemberClock): MemberClock {
  const offsetMs = a.offsetMs + b.offsetMs;
  if (a.errorMs === undefined || b.errorMs === undefined) return { offsetMs };
  return { offsetMs, errorMs: a.errorMs + b.errorMs };
}

/**
 * Picks two sets to join. It prefers sets that agree, then a measured offset, and lastly a guess.
 */
function bestJoin(sets: readonly ClockSet[], crossings: readonly Crossing[]): Join | undefined {
  let moved: Join | undefined;
  let guess: Join | undefined;
  for (const between of byPair(crossings, sets.length)) {
    const { a = -1, b = -1 } = between[0] ?? {};
    const known = sets[Math.min(a, b)];
    const other = sets[Math.max(a, b)];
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

/**
 * Groups signs by pair of sets. It is lazy, because the first pair usually agrees and ends the
 * search.
 */
function* byPair(crossings: readonly Crossing[], sets: number): Iterable<readonly Crossing[]> {
  const pairOf = ({ a, b }: Crossing): number => Math.min(a, b) * sets + Math.max(a, b);
  const first = crossings[0] && pairOf(crossings[0]);
  yield crossings.filter((crossing) => pairOf(crossing) === first);
  yield* [...groupBy(crossings, pairOf).values()].slice(1);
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

export interface MemberClock {
  /** How far this clock was ahead of the first member's clock, in milliseconds. */
  readonly offsetMs: number;
  /** The maximum error of the offset; undefined if the logs don't show it. */
  readonly errorMs?: number;
}

/** Evidence of a clock's offset from one that is already known. */
interface OffsetSign extends Pick<ClockSign, "at" | "precisionMs" | "mayBeLocal"> {
  readonly type: "together" | "deposed" | "drift" | "at-least" | "at-most";
  readonly offsets: readonly number[];
}

const SIGNS_COMPARED = 50;
/**
 * With this many elections, half of them rarely agree on an offset by chance, as timeouts are
 * random.
 */
const MANY_ELECTIONS = 16;

/**
 * Estimates an offset from shared events, time zones, logged drift and event order, if possible.
 */
function estimateClock(signs: readonly OffsetSign[]): MemberClock | undefined {
  const errorMs =
    SAME_EVENT_MS + (signs.some(({ precisionMs }) => precisionMs >= 1_000) ? 1_000 : 0);
  const offsetsOf = (type: OffsetSign["type"]): readonly number[] =>
    signs.flatMap((sign) => (sign.type === type ? sign.offsets : [])).toSorted((a, b) => a - b);
  const low = offsetsOf("at-least").at(-1) ?? -Infinity;
  const high = offsetsOf("at-most")[0] ?? Infinity;
  const isPossible = (ms: number): boolean => ms >= low - errorMs && ms <= high + errorMs;
  const mayBeChance = isPossible(0) && offsetsOf("deposed").length < MANY_ELECTIONS;
  const together = signs.filter(({ type, offsets: [ms = 0] }) => {
    // Ignore a difference of some seconds if the clock may be right: an election takes that long.
    const isDelay = mayBeChance && Math.abs(ms) > errorMs && Math.abs(ms) <= NOTICE_MS;
    return type === "together" || (type === "deposed" && !isDelay);
  });
  if (!isPossible(0) && Math.abs(high - low) <= 2 * errorMs)
    return { offsetMs: (low + high) / 2, errorMs };
  // If an offset of zero is impossible, a smaller share of agreeing signs is enough.
  const agreed = agreedOffsets(together, errorMs, isPossible(0) ? 1 / 2 : 1 / 5).find(isPossible);
  if (agreed !== undefined) return { offsetMs: agreed, errorMs };
  const drifts = offsetsOf("drift").filter(isPossible);
  const drift = drifts[drifts.length >> 1];
  if (drift !== undefined) return { offsetMs: drift, errorMs: CLOCK_ERROR_MS };
  if (isPossible(0) || low > high) return undefined;
  // Use the smallest offset that puts the events into a possible order.
  const least = low > 0 ? low + errorMs : high - errorMs;
  if (Math.abs(least) > ZONE_LIMIT_MS) return undefined;
  const hours = Math.sign(least) * Math.ceil(Math.abs(least) / HOUR_MS) * HOUR_MS;
  const isZone = signs.some(({ mayBeLocal }) => mayBeLocal) && Math.abs(least) > HOUR_MS / 2;
  return { offsetMs: isZone && isPossible(hours) ? hours : least };
}

/**
 * The offsets on which the signs agree, most likely first. One event is enough to confirm a correct
 * clock or a time zone; any other offset needs two.
 */
function agreedOffsets(
  signs: readonly OffsetSign[],
  errorMs: number,
  share: number,
): readonly number[] {
  const fitting = (among: readonly OffsetSign[], ms: number): readonly OffsetSign[] =>
    among.filter(({ offsets }) => offsets.some((each) => Math.abs(each - ms) <= errorMs));
  const some = signs.slice(0, SIGNS_COMPARED);
  const others = some.flatMap(({ offsets, mayBeLocal }) =>
    offsets.flatMap((ms) => {
      const isZone = mayBeLocal && Math.abs(nearestZone(ms) - ms) <= errorMs;
      const times = fitting(some, ms).map(({ at }) => at);
      const count = times.length;
      // Require events far apart: a member that was frozen logs all that it missed equally late.
      const isRepeated = Math.max(...times) - Math.min(...times) > NOTICE_MS;
      const isAgreed = (isZone || isRepeated) && count >= share * some.length;
      return isAgreed ? [{ ms: isZone ? nearestZone(ms) : ms, count }] : [];
    }),
  );
  const best = others.toSorted((a, b) => b.count - a.count).map(({ ms }) => ms);
  return fitting(signs, 0).length > 0 ? [0, ...best] : best;
}
