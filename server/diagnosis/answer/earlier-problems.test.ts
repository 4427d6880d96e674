import { expect, test } from "vitest";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { earlierText } from "./earlier-problems.ts";

function problem(kind: string, effect: Problem["effect"], from: number, until: number): Problem {
  const sentence = `${kind} at ${from}.`;
  return { kind, effect, from, until, sentence } as Problem;
}

const outage = (from: number, until: number) => problem("no-majority", "risk", from, until);
const absence = (from: number, until: number) => problem("unreachable", "no-vote", from, until);

test("names the worst of the problems that came together", () => {
  expect(earlierText([outage(4, 66), absence(10, 65), absence(11, 65)])).toBe(
    "The worst of 3 earlier problems: no-majority at 4.",
  );
});

test("names the latest of equals", () => {
  expect(earlierText([absence(10, 65), absence(11, 65)])).toBe(
    "The last of 2 earlier problems: unreachable at 11.",
  );
});

test("doesn't let an old outage hide a recent restart", () => {
  expect(earlierText([outage(4, 66), absence(900, 930)])).toBe(
    "The last of 2 earlier problems: unreachable at 900.",
  );
});

test("doesn't call a problem the worst if an older one was worse", () => {
  const ended = [outage(4, 66), absence(900, 930), problem("slow-disk", "risk", 910, 920)];
  expect(earlierText(ended)).toBe("One of 3 earlier problems: unreachable at 900.");
});
