/**
 * Finds where a member's clock jumped forward. In its own log that looks like any pause, but the
 * votes before and after the jump imply different offsets from the other clocks.
 *
 * For example, a wins two elections, and b and c vote for it at the same times. In seconds:
 *
 *     term  a asks  b votes  a gets the vote  so b's clock minus a's is
 *     2     10.00   10.01    10.02            between -0.01 and 0.01
 *     3     110.00  50.01    110.02           between -60.01 and -59.99
 *
 * No offset fits both terms, so the clocks of a and b *conflict*: one of them has jumped. The clock
 * of a also conflicts with that of c, so a gets the blame. If a has facts at 10.02, 20, 105 and
 * 110, the jump is put in their longest pause, and a new clock run begins with the fact at 105.
 */
import type { ClockRun } from "./clock-runs.ts";
import { boundsOf, type Bounds } from "./clocks.ts";
import { type Exchanges, eachExchange } from "./exchanges.ts";
import type { MemberFact, LogMembers } from "../members/members.ts";
import { CLOCK_ERROR_MS } from "../../read/times.ts";
import { entryOf } from "#viewer/core/base/index.ts";

/** The most jumps that are looked for, because each takes another pass over all messages. */
const JUMPS_LIMIT = 20;

/** A message between two clocks, with the bound that it puts on how far `b` is ahead of `a`. */
interface Message extends Bounds {
  /** The index of the message's fact on clock `a`, among all facts. `indexOnB` is that on `b`. */
  readonly indexOnA: number;
  readonly indexOnB: number;
}

/** Two clocks, with all messages between them in either direction. */
interface ClockPair {
  readonly a: ClockRun;
  readonly b: ClockRun;
  readonly messages: Message[];
}

/** Two clocks for which no single offset fits all messages. */
interface Conflict extends Pick<ClockPair, "a" | "b"> {
  /** The last message up to which one offset fits. `firstMisfit` is the message after it. */
  readonly lastFit: Message;
  readonly firstMisfit: Message;
}

/** A clock that jumped somewhere between two of its facts, given by their indexes. */
interface Jump {
  readonly run: ClockRun;
  readonly after: number;
  readonly until: number;
}

/**
 * Begins a new clock run at each forward jump. `runs` has the run of each fact, as does the result.
 * If it is unclear which of two clocks jumped, neither is split.
 */
export function splitAtForwardJumps(
  { facts }: LogMembers,
  exchanges: Exchanges,
  runs: readonly ClockRun[],
): readonly ClockRun[] {
  // Most logs have no conflict, which is much faster to see from the overall bounds.
  const bounds = [...boundsOf(exchanges, runs).values()].flatMap((own) => [...own.values()]);
  if (bounds.every(leavesAnOffset)) return runs;

  let split = runs;
  for (let count = 0; count < JUMPS_LIMIT; count += 1) {
    const jump = findJump(groupByClocks(exchanges, split));
    if (jump === undefined) break;
    split = splitAtLongestPause(facts, split, jump);
  }

  return split;
}

/** Whether some offset lies within the bounds, allowing for the usual error of clocks. */
function leavesAnOffset({ from, to }: Bounds): boolean {
  return from - to <= CLOCK_ERROR_MS;
}

/** Groups the messages by their two clocks. The clock whose facts come first is `a`. */
function groupByClocks(exchanges: Exchanges, runs: readonly ClockRun[]): readonly ClockPair[] {
  const numbers = new Map([...new Set(runs)].map((run, number) => [run, number]));
  const pairs = new Map<string, ClockPair>();

  eachExchange(exchanges, runs, (sender, receiver, mostMs, sent, received) => {
    const isFromA = (numbers.get(sender) ?? 0) < (numbers.get(receiver) ?? 0);
    const [a, b] = isFromA ? [sender, receiver] : [receiver, sender];

    // The receiver is ahead by at most `mostMs`: an upper bound if it is b, and else a lower one.
    const message = isFromA
      ? { indexOnA: sent, indexOnB: received, from: -Infinity, to: mostMs }
      : { indexOnA: received, indexOnB: sent, from: -mostMs, to: Infinity };

    const key = `${numbers.get(a)} ${numbers.get(b)}`;
    entryOf(pairs, key, () => ({ a, b, messages: [] })).messages.push(message);
  });

  return [...pairs.values()];
}

/** Finds the first conflict in which one of the two clocks fits the other clocks worse. */
function findJump(pairs: readonly ClockPair[]): Jump | undefined {
  const conflicts = pairs.flatMap((pair) => findConflict(pair) ?? []);

  for (const { a, b, lastFit, firstMisfit } of conflicts) {
    const scoreOfA = scoreClock(a, pairs, conflicts);
    const scoreOfB = scoreClock(b, pairs, conflicts);
    if (scoreOfA === scoreOfB) continue;

    return scoreOfA < scoreOfB
      ? { run: a, after: lastFit.indexOnA, until: firstMisfit.indexOnA }
      : { run: b, after: lastFit.indexOnB, until: firstMisfit.indexOnB };
  }

  return undefined;
}

/** Narrows the bounds message by message, in the order of a's log, until no offset is left. */
function findConflict({ a, b, messages }: ClockPair): Conflict | undefined {
  const bounds: Bounds = { from: -Infinity, to: Infinity };
  let lastFit: Message | undefined;

  for (const message of messages.toSorted((one, next) => one.indexOnA - next.indexOnA)) {
    bounds.from = Math.max(bounds.from, message.from);
    bounds.to = Math.min(bounds.to, message.to);
    if (lastFit !== undefined && !leavesAnOffset(bounds)) {
      return { a, b, lastFit, firstMisfit: message };
    }
    lastFit = message;
  }

  return undefined;
}

/**
 * The number of clocks that agree with this one, minus the number that conflict with it. In the
 * example above, a scores -2, while b and c score -1 each.
 */
function scoreClock(
  run: ClockRun,
  pairs: readonly ClockPair[],
  conflicts: readonly Conflict[],
): number {
  const involvesRun = ({ a, b }: ClockPair | Conflict): boolean => a === run || b === run;
  const conflicting = conflicts.filter(involvesRun).length;
  const agreeing = pairs.filter(involvesRun).length - conflicting;
  return agreeing - conflicting;
}

/** Splits a run at its longest pause between the jump's two facts, as a jump looks like a pause. */
function splitAtLongestPause(
  facts: readonly MemberFact[],
  runs: readonly ClockRun[],
  { run, after, until }: Jump,
): readonly ClockRun[] {
  const begin = facts[after]?.time.at ?? 0;
  const end = facts[until]?.time.at ?? 0;
  const between = facts
    .filter(({ time }, index) => runs[index] === run && time.at >= begin && time.at <= end)
    .toSorted((a, b) => a.time.at - b.time.at);

  const pauses = between.map(({ time }, index) => time.at - (between[index - 1]?.time.at ?? begin));
  const first = between[pauses.indexOf(Math.max(...pauses))];
  if (first === undefined) return runs;

  // The size of the jump is left at 0, since `alignClocks` takes the new offset from the messages.
  const place = { file: first.file, line: first.line };
  const next: ClockRun = { member: run.member, jump: { before: run, byMs: 0, place, first } };
  return runs.map((each, index) =>
    each === run && (facts[index]?.time.at ?? 0) >= first.time.at ? next : each,
  );
}
