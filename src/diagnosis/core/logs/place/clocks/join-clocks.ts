/**
 * Joins sets of clocks that are aligned within each set but not with each other.
 *
 * For example, votes have aligned the clocks of a and b, but c took no part in them: the sets are
 * {a, b} and {c}. Twice, an hour apart, c logs a new leader 40 s after a logs the same event. Each
 * such pair of lines is a *sign* of the offset. The two agree, so c joins the first set with an
 * offset of 40 s. One sign would not do, because c may have been frozen for those 40 s.
 *
 * Two sets are joined at a time, the surest pair first, until one is left.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import { ZONE_LIMIT_MS, nearestZone } from "../../read/log-time.ts";
import { CLOCK_ERROR_MS, HOUR_MS, NOTICE_MS, SAME_EVENT_MS } from "../../read/times.ts";
import type { ClockRun } from "./clock-runs.ts";
import type { ClockSign } from "./clock-signs.ts";

/** Clocks that are aligned with each other. Offsets and errors are relative to the first one. */
export type ClockSet = Map<ClockRun, MemberClock>;

/** Two sets to join. `shift` is how far the clocks of `other` are ahead of those of `known`. */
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
  const setIndexes = new Map(
    sets.flatMap((set, index) => [...set.keys()].map((run) => [run, index])),
  );

  let crossings = signs.flatMap((sign): Crossing | [] => {
    const a = setIndexes.get(sign.first);
    const b = setIndexes.get(sign.second);
    return a === undefined || b === undefined || a === b ? [] : { sign, a, b };
  });

  let remaining = sets;
  for (;;) {
    const [first = new Map<ClockRun, MemberClock>(), second] = remaining;
    if (second === undefined) return first;

    const join = bestJoin(sets, crossings);
    if (join === undefined) {
      // Without evidence of an offset between the remaining sets, assume that there is none.
      for (const set of remaining.slice(1)) {
        for (const [run, { offsetMs }] of set) first.set(run, { offsetMs });
      }
      return first;
    }

    const { known, other, shift } = join;
    for (const [run, clock] of other) known.set(run, shiftedBy(clock, shift));
    remaining = remaining.filter((set) => set !== other);
    const kept = sets.indexOf(known);
    const gone = sets.indexOf(other);
    for (const crossing of crossings) {
      if (crossing.a === gone) crossing.a = kept;
      if (crossing.b === gone) crossing.b = kept;
    }

    crossings = crossings.filter(({ a, b }) => a !== b);
  }
}

function shiftedBy(a: MemberClock, b: MemberClock): MemberClock {
  const offsetMs = a.offsetMs + b.offsetMs;
  if (a.errorMs === undefined || b.errorMs === undefined) return { offsetMs };
  return { offsetMs, errorMs: a.errorMs + b.errorMs };
}

/**
 * Picks two sets to join. It prefers sets that agree, then a measured offset, and lastly a guess.
 */
function bestJoin(sets: readonly ClockSet[], crossings: readonly Crossing[]): Join | undefined {
  let measured: Join | undefined;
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

    if (isSure) measured ??= { known, other, shift };
    guess ??= { known, other, shift: { offsetMs: shift.offsetMs } };
  }

  return measured ?? guess;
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

/** Restates a sign between two clocks as evidence of how far `other` is ahead of `known`. */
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

  // Effects follow their causes, which bounds the offset from both sides.
  const low = offsetsOf("at-least").at(-1) ?? -Infinity;
  const high = offsetsOf("at-most")[0] ?? Infinity;
  const isPossible = (ms: number): boolean => ms >= low - errorMs && ms <= high + errorMs;
  const mayBeChance = isPossible(0) && offsetsOf("deposed").length < MANY_ELECTIONS;

  const together = signs.filter(({ type, offsets: [ms = 0] }) => {
    // Ignore a difference of some seconds if the clock may be right: an election takes that long.
    const isDelay = mayBeChance && Math.abs(ms) > errorMs && Math.abs(ms) <= NOTICE_MS;
    return type === "together" || (type === "deposed" && !isDelay);
  });

  // Tight bounds are the best evidence. Next come shared events, and then a logged drift.
  if (!isPossible(0) && Math.abs(high - low) <= 2 * errorMs) {
    return { offsetMs: (low + high) / 2, errorMs };
  }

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
