import { expect, it } from "vitest";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { createQueueLeadership, createLastKnownLeader } from "./leadership.ts";
import type { ReadFigures } from "./node-metrics.ts";

it("shows a record as old that names one in whose term another has led", () => {
  const clock = createManualClock();
  const leadership = createQueueLeadership("a", clock);

  const take = (leader: string | undefined, terms: Readonly<Record<string, number>>): boolean => {
    const words = Object.entries(terms).map(([node, term]): [string, ReadFigures] => {
      const at = clock.now();
      return [node, { term, commitIndex: 3, askedAt: at, answeredAt: at }];
    });
    leadership.update(leader, new Map(words));
    return leadership.isOld();
  };

  clock.advance(6_000);
  expect(take("a", { a: 1, b: 1 })).toBe(false);

  // It was cut off from the others, who elected another.
  expect(take(undefined, { a: 1, b: 1 })).toBe(false);
  expect(take("b", { a: 1, b: 1 })).toBe(false);
  clock.advance(5_000);
  expect(take("b", { a: 1, b: 2 })).toBe(false);

  // It is back, and names itself: its term so far is its own.
  expect(take("a", { a: 1, b: 2 })).toBe(false);
  clock.advance(6_000);
  expect(take("a", { a: 2, b: 2 })).toBe(true);
  expect(leadership.leaderTerm()?.leader).toBe("a");
  expect(take("a", { a: 3, b: 2 })).toBe(false);
  leadership.reset();
  expect(take("b", { a: 3, b: 3 })).toBe(false);
});

it("tells a leader of the past by the term in which another leads", () => {
  const lastLeader = createLastKnownLeader();
  expect(lastLeader.hasOtherLeader("a", 1)).toBe(false);
  lastLeader.setLeader("a", 1);
  lastLeader.setLeader("b", 2);
  lastLeader.setLeader("a", 2);
  expect(lastLeader.hasOtherLeader("a", 2)).toBe(true);
  expect(lastLeader.hasOtherLeader("b", 2)).toBe(false);
  // It leads again, in a term of its own.
  expect(lastLeader.hasOtherLeader("a", 3)).toBe(false);
});

it("begins anew with a queue that was declared anew, whose terms begin at 1", () => {
  const lastLeader = createLastKnownLeader();
  lastLeader.checkIndexes(new Map([["b", { term: 1, commitIndex: 9 }]]));
  lastLeader.setLeader("a", 1);
  lastLeader.checkIndexes(new Map([["b", { term: 1, commitIndex: 10 }]]));
  expect(lastLeader.hasOtherLeader("b", 1)).toBe(true);
  lastLeader.checkIndexes(new Map([["b", { term: 1, commitIndex: 2 }]]));
  expect(lastLeader.hasOtherLeader("b", 1)).toBe(false);
  lastLeader.setLeader("a", 1);
  lastLeader.forget();
  expect(lastLeader.hasOtherLeader("b", 1)).toBe(false);
});
