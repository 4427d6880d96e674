import { expect, test } from "vitest";
import { type Step, createSources, secondOf } from "#tests/support/core/log-facts-fixture.ts";
import type { Habits } from "../read/log-fact.ts";
import { tidyFacts } from "./tidy-facts.ts";

const RESTART: readonly Step[] = [
  [0, "a", { type: "trouble", trouble: "shutdown" }],
  [1, "a", { type: "mentions", other: "b" }],
  [2, "a", { type: "members", names: ["b", "c"] }],
  [9, "a", { type: "started" }],
  [10, "a", { type: "mentions", other: "b" }],
];

function tidy(steps: readonly Step[], habits: Habits = {}): string {
  const { facts, members } = createSources(steps);
  const tidied = tidyFacts(facts, members, habits, new Map());
  return tidied.map(({ at, fact }) => `${secondOf(at)} ${fact.type}`).join(", ");
}

test("the peers that a system names on exit are dropped until the next start", () => {
  expect(tidy(RESTART, { namesPeersOnExit: true })).toBe("0 trouble, 9 started, 10 mentions");
});

test("other systems keep the peers that they name after a shutdown", () => {
  expect(tidy(RESTART)).toBe("0 trouble, 1 mentions, 2 members, 9 started, 10 mentions");
});

test("a start that is announced late and twice counts once, before the process's first fact", () => {
  const tidied = tidy([
    [10, "a", { type: "role", role: "follower" }],
    [10.5, "a", { type: "started" }],
    [11, "a", { type: "started" }],
  ]);
  expect(tidied).toBe("10 started, 10 role");
});
