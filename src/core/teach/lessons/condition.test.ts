import { expect, test } from "vitest";
import { act, advance, createWorld, seconds, setupOf } from "../simulation/index.ts";
import { type LessonCondition, isMet } from "./condition.ts";
import { after, all, committed, leads, logEnd, logTerms, role } from "./builders.ts";

const begun = createWorld(setupOf({ pace: "classroom", voters: 3 }));
const elected = advance(act(begun, { type: "time-out-now", node: 2 }).world, seconds(5.5)).world;
const TIME = { since: seconds(2), now: seconds(5) };

const TRUE_THEN: readonly (readonly [string, LessonCondition])[] = [
  ["so much time has passed since the last act", after(3)],
  ["a node leads in that term", leads(2, 1)],
  ["some node follows", { type: "some-role", role: "follower" }],
  ["a node's term is at least so high", { type: "term", node: 3, least: 1 }],
  ["an entry is known as committed", committed(1, 2)],
  ["a log holds just these terms", logTerms(1, 1)],
  ["a log is so long", logEnd(1, 1, 2, 3)],
  ["nobody waits for an answer", { type: "all-answered" }],
  ["the voters are these", { type: "voters", node: 1, voters: [1, 2, 3] }],
  ["a node runs", { type: "status", node: 1, status: "running" }],
  ["the membership is not joint", { type: "joint", node: 1, is: false }],
  ["the snapshot is the empty one", { type: "snapshot", node: 1, index: 0 }],
];

test.each(TRUE_THEN)("a condition is met when %s, and not before", (_what, condition) => {
  expect(isMet(condition, elected, TIME)).toBe(true);
  expect(isMet(all(condition, role(2, "leader")), elected, TIME)).toBe(true);
  expect(isMet(all(condition, role(1, "leader")), elected, TIME)).toBe(false);
});

test("a condition is not met for a node that does not exist", () => {
  for (const condition of [leads(2), committed(1, 2), logTerms(1, 1), after(4)]) {
    expect(isMet(condition, begun, TIME)).toBe(false);
  }
  expect(isMet(leads(9), elected, TIME)).toBe(false);
  const sent: LessonCondition = { type: "in-flight", kind: "install-snapshot", to: 1 };
  expect(isMet(sent, elected, TIME)).toBe(false);
  expect(isMet({ type: "value", node: 1, key: "x", value: "1" }, elected, TIME)).toBe(false);
});
