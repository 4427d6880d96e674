import { expect, test } from "vitest";
import {
  type Step,
  createSources,
  named,
  secondOf,
} from "#tests/support/core/log-facts-fixture.ts";

const SEALED = { type: "trouble", trouble: "sealed" } as const;
const SHUTDOWN = { type: "trouble", trouble: "shutdown" } as const;
const LOSES_A = {
  type: "trouble",
  trouble: "lost-connection",
  other: "a",
  loss: "closed",
} as const;
const FOLLOWER = { type: "role", role: "follower" } as const;

function downtimesOfA(...steps: readonly Step[]): readonly unknown[] {
  const { lives } = createSources(steps, { leadersOnly: ["added"] });
  return lives
    .downtimes(named("a"))
    .map(({ at, until, how }) => [how, secondOf(at), secondOf(until)]);
}

test("a sealed server is back once it does a leader's work", () => {
  const downtimes = downtimesOfA([0, "a", SEALED], [6, "a", { type: "added", other: "b" }]);
  expect(downtimes).toEqual([["sealed", 0, 6]]);
});

test("a leader's work just after the seal doesn't end it", () => {
  const downtimes = downtimesOfA([0, "a", SEALED], [5, "a", { type: "added", other: "b" }]);
  expect(downtimes).toEqual([["sealed", 0, Infinity]]);
});

test("a port that closes just before its member logs a shutdown is part of the shutdown", () => {
  const downtimes = downtimesOfA([0, "a", FOLLOWER], [10, "b", LOSES_A], [10.25, "a", SHUTDOWN]);
  expect(downtimes).toEqual([["shutdown", 10, Infinity]]);
});

test("a shutdown doesn't replace the seal that the member logged just before", () => {
  expect(downtimesOfA([0, "a", SEALED], [0.25, "a", SHUTDOWN])).toEqual([["sealed", 0, Infinity]]);
});

test("a silent member that is connected again within 5 s has never stopped", () => {
  const downtimes = downtimesOfA(
    [0, "a", FOLLOWER],
    [10, "b", LOSES_A],
    [15, "b", { type: "reconnected", other: "a" }],
  );
  expect(downtimes).toEqual([]);
});
