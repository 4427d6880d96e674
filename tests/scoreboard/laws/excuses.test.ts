/** A gap excuses only a claim that held before it, and that no remaining line contradicts. */
import { expect, test } from "vitest";
import type { Cut } from "../judge-timeline.ts";
import type { Claim } from "../marks.ts";
import { isExcused } from "./excuses.ts";

const at = (minute: number): number => Date.UTC(2026, 2, 10, 9, minute);
const iso = (minute: number): string => new Date(at(minute)).toISOString();
const CUT: Cut = {
  truth: {
    system: "consul",
    folder: "",
    members: {
      a: { file: "a.log", away: [] },
      b: { file: "b.log", away: [] },
      c: { file: "c.log", away: [{ how: "killed", from: iso(1), until: iso(3) }] },
    },
    leaders: [{ name: "a", term: 2, from: iso(1), until: iso(3) }],
  },
  aliases: new Map([
    ["10.0.0.1:8300", "a"],
    ["10.0.0.3:8300", "c"],
  ]),
  lines: [],
};
const LEADS: Claim = { members: ["a"], term: 2, from: at(1), until: Infinity };
const IS_DOWN: Claim = { members: ["c"], ways: ["killed"], from: at(1), until: Infinity };

function excuses(
  claim: Claim | undefined,
  file = "b.log",
  text = "synced",
  gapFrom = at(2),
): boolean {
  const lines = [{ file, text, at: at(5) }];
  return isExcused(["details", "false", "", claim], CUT, { lines, what: "", gapFrom });
}

test.each([LEADS, IS_DOWN])("excuses only what was true up to the gap: $members", (claim) => {
  expect(excuses(claim)).toBe(true);
  expect(excuses({ ...claim, members: ["b"] })).toBe(false);
  expect(excuses({ ...claim, from: at(0) })).toBe(false);
  expect(excuses({ ...claim, from: at(5) })).toBe(false);
  expect(excuses(claim, "b.log", "synced", at(4))).toBe(false);
});

test("excuses no other statement, and nothing under another law", () => {
  expect(excuses(undefined)).toBe(false);
  expect(isExcused(["leader", "false", "", LEADS], CUT, { lines: [], what: "" })).toBe(false);
});

test.each([
  ['Coordinate update error: error="No cluster leader"', "b.log", LEADS],
  ["entering leader state", "b.log", LEADS],
  ["New leader elected: payload=c", "b.log", LEADS],
  ["dial tcp 10.0.0.1:8300: connection refused", "b.log", LEADS],
  ["entering follower state", "a.log", LEADS],
  ["entering candidate state: term=4", "b.log", { ...LEADS, until: at(5) }],
  ["pipelining replication: peer=10.0.0.3:8300", "b.log", IS_DOWN],
  ["entering follower state", "c.log", IS_DOWN],
])("%s in %s contradicts the claim", (text, file, claim) => {
  expect(excuses(claim, file, text)).toBe(false);
});
