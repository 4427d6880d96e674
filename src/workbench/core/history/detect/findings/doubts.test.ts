import { expect, it } from "vitest";
import { wordDoubt } from "./doubt-text.ts";
import { type Doubt, DoubtHistory } from "./doubts.ts";

it("hides a new doubt for a second, but only if the cluster had been healthy for as long", () => {
  const isShown = (at: number, healthySince: number): boolean => {
    const doubts = new DoubtHistory();
    doubts.set({ reason: "unanswered", member: "b" }, 0, healthySince);
    return doubts.shownAt(at) !== undefined;
  };
  expect(isShown(500, -1_000)).toBe(false);
  expect(isShown(1_500, -1_000)).toBe(true);
  expect(isShown(500, -10)).toBe(true);
});

function unheard(members: string, voters: number | undefined): Doubt {
  return { reason: "unheard", member: "b", silent: { members: members.split(""), voters } };
}

it.each([
  ["b", 3, "b"],
  ["bc", 5, "b or c"],
  ["bc", 4, "b or c (2 of 4 voters, so the rest are too few to commit)"],
  ["bcd", 5, "b, c or d (3 of 5 voters, a majority)"],
  ["bcd", undefined, "b, c or d"],
  ["bcdefghijk", 13, "b, c, d, e, f, g, h, i or 2 others (10 of 13 voters, a majority)"],
])("names the silent members %s of %s voters", (members, voters, who) => {
  const { clause } = wordDoubt(unheard(members, voters), (uuid) => uuid);
  expect(clause).toBe(`no answer is heard from ${who}`);
});

it("keeps who was silent at each instant", () => {
  const doubts = new DoubtHistory();
  doubts.set(unheard("b", 5), 0, Infinity);
  expect(doubts.set(unheard("b", 5), 500, Infinity)).toBe(false);
  expect(doubts.set(unheard("bc", 5), 1_000, Infinity)).toBe(true);
  expect(doubts.shownAt(900)?.silent?.members).toEqual(["b"]);
});
