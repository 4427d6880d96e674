import { expect, it } from "vitest";
import {
  type DetailedWin,
  handoverText,
  longWin,
  othersElected,
  shortWin,
  winSentence,
  winTitle,
} from "./win-text.ts";

type Example = readonly [words: string, facts: Omit<DetailedWin, "winner">];

it.each<Example>([
  ["b leads", {}],
  ["b leads term 3", { term: 3 }],
  ["b leads again", { shownBy: "change", isAgain: true }],
  ["b becomes leader", { shownBy: "change" }],
  ["b becomes leader, with the vote of c", { shownBy: "change", voters: ["b", "c"] }],
  ["b is seen to lead", { shownBy: "sight" }],
  ["b is seen to lead term 3", { shownBy: "sight", term: 3 }],
])("has the short form “%s”", (words, facts) => {
  expect(shortWin({ winner: "b", ...facts })).toBe(words);
});

it.each<Example>([
  ["b was elected", {}],
  ["b was elected", { rounds: 1, voters: ["b"] }],
  ["b was elected", { took: "" }],
  ["b asked for votes and was elected", { hasAsked: true }],
  ["b asked for votes and was elected again", { hasAsked: true, isAgain: true }],
  ["b was elected again, after at least 2 rounds", { hasAsked: true, isAgain: true, rounds: 2 }],
  ["b won after at least 2 rounds", { hasAsked: true, rounds: 2 }],
  ["b won after 8.2 s", { took: "8.2 s" }],
  ["b won in term 3", { term: 3 }],
  ["b won in term 3, with the vote of c", { term: 3, voters: ["c"] }],
  ["b won in term 3, with the vote of c", { term: 3, voters: ["b", "c"] }],
  [
    "b won in term 3, after at least 2 rounds, with the votes of c and a",
    { term: 3, rounds: 2, voters: ["c", "b", "a"] },
  ],
  ["b won, with the votes of c, d, e, f and 2 more", { voters: ["c", "d", "e", "f", "g", "h"] }],
  ["b became leader", { shownBy: "change" }],
  ["b was seen to lead", { shownBy: "sight" }],
])("has the long form “%s”", (words, facts) => {
  expect(longWin({ winner: "b", ...facts })).toBe(words);
});

it("says in a sentence that a leader which was only seen may have won earlier", () => {
  expect(winSentence({ winner: "b", term: 3 })).toBe("b won in term 3.");
  expect(winSentence({ winner: "b", term: 3, shownBy: "sight" })).toBe(
    "b was seen to lead in term 3; it won then or earlier.",
  );
});

it("names the previous leader in a title", () => {
  expect(winTitle({ winner: "b" })).toBe("b elected");
  expect(winTitle({ winner: "b" }, "b")).toBe("b elected again");
  expect(winTitle({ winner: "b" }, "a")).toBe("b replaced a");
  expect(winTitle({ winner: "b", shownBy: "sight" }, "a")).toBe("b seen to lead");
});

it("says what part the old leader had", () => {
  expect(handoverText("a", "b")).toBe("a handed the lead to b");
  expect(othersElected("b")).toBe("The others elected b.");
});
