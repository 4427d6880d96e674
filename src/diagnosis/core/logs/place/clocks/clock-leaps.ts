/**
 * Finds where a member's clock jumped forward. Its own log doesn't show that, but the votes before
 * and after the jump imply different offsets from the other clocks.
 */
import type { ClockRun } from "./clock-runs.ts";
import { boundsOf, type Bounds } from "./clocks.ts";
import { type Exchanges, eachExchange } from "./exchanges.ts";
import type { MemberFact, LogMembers } from "../members/members.ts";
import { CLOCK_ERROR_MS } from "../../read/times.ts";
import { entryOf } from "../../../../../core/base/index.ts";

const LEAPS_LIMIT = 20;

/** The bound that one message puts on the offset between two clocks. */
interface MessageBound extends Bounds {
  /** The indexes of the message's two facts: the one on clock `a`, and the one on clock `b`. */
  readonly place: readonly [number, number];
}

interface Pair {
  readonly a: ClockRun;
  readonly b: ClockRun;
  readonly messages: MessageBound[];
}

/** Two clocks whose bounds conflict: `agreed` is the last consistent one, and `other` the next. */
interface Contradiction extends Pair {
  readonly agreed: MessageBound;
  readonly other: MessageBound;
}

/** Splits `runs` at each jump. If it is unclear which of two clocks jumped, neither is split. */
export function splitAtLeaps(
  { facts }: LogMembers,
  exchanges: Exchanges,
  runs: readonly ClockRun[],
): readonly ClockRun[] {
  const bounds = [...boundsOf(exchanges, runs).values()].flatMap((own) => [...own.values()]);
  if (bounds.every(({ from, to }) => from - to <= CLOCK_ERROR_MS)) return runs;

  let split = runs;
  for (let count = 0; count < LEAPS_LIMIT; count += 1) {
    const pairs = pairsOf(exchanges, split);
    const contradictions = pairs.flatMap((pair) => contradictionIn(pair) ?? []);
    const agreements = (run: ClockRun): number =>
      pairs.filter(({ a, b }) => a === run || b === run).length -
      2 * contradictions.filter(({ a, b }) => a === run || b === run).length;
    const clear = contradictions.find(({ a, b }) => agreements(a) !== agreements(b));
    if (clear === undefined) return split;

    // The clock that agrees with fewer others is the one that jumped.
    const side = agreements(clear.a) < agreements(clear.b) ? 0 : 1;
    const after = clear.agreed.place[side];
    const until = clear.other.place[side];
    split = splitRun(facts, split, [clear.a, clear.b][side], [after, until]);
  }

  return split;
}

function pairsOf(exchanges: Exchanges, runs: readonly ClockRun[]): readonly Pair[] {
  const numbers = new Map([...new Set(runs)].map((run, number) => [run, number]));
  const pairs = new Map<string, Pair>();

  eachExchange(exchanges, runs, (sender, receiver, mostMs, sent, received) => {
    const isForth = (numbers.get(sender) ?? 0) < (numbers.get(receiver) ?? 0);
    const [a, b] = isForth ? [sender, receiver] : [receiver, sender];
    const key = `${numbers.get(a)} ${numbers.get(b)}`;
    entryOf(pairs, key, () => ({ a, b, messages: [] })).messages.push(
      isForth
        ? { place: [sent, received], from: -Infinity, to: mostMs }
        : { place: [received, sent], from: -mostMs, to: Infinity },
    );
  });

  return [...pairs.values()];
}

function contradictionIn(pair: Pair): Contradiction | undefined {
  let from = -Infinity;
  let to = Infinity;
  let agreed: MessageBound | undefined;
  for (const message of pair.messages.toSorted((one, next) => one.place[0] - next.place[0])) {
    from = Math.max(from, message.from);
    to = Math.min(to, message.to);
    if (agreed !== undefined && from - to > CLOCK_ERROR_MS) {
      return { ...pair, agreed, other: message };
    }
    agreed = message;
  }

  return undefined;
}

/** Splits a run at its longest pause between two given facts, where the clock presumably jumped. */
function splitRun(
  facts: readonly MemberFact[],
  runs: readonly ClockRun[],
  run: ClockRun | undefined,
  [after, until]: readonly [number, number],
): readonly ClockRun[] {
  const begin = facts[after]?.time.at ?? 0;
  const end = facts[until]?.time.at ?? 0;
  const between = facts
    .filter(({ time }, index) => runs[index] === run && time.at >= begin && time.at <= end)
    .toSorted((a, b) => a.time.at - b.time.at);
  const pauses = between.map(({ time }, index) => time.at - (between[index - 1]?.time.at ?? begin));
  const first = between[pauses.indexOf(Math.max(...pauses))];
  if (first === undefined || run === undefined) return runs;

  const place = { file: first.file, line: first.line };
  const next: ClockRun = { member: run.member, jump: { before: run, byMs: 0, place, first } };
  return runs.map((each, index) =>
    each === run && (facts[index]?.time.at ?? 0) >= first.time.at ? next : each,
  );
}
