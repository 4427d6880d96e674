/** The header of a source that reports problems. */
import { expect, it } from "vitest";
import { LIVE, fakePage } from "#tests/support/app/fake-session.ts";
import { problem, stateWith } from "#tests/support/core/problem-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import { connectionOf } from "./connection.ts";
import { buildStatusLine } from "./status-line.ts";
import type { SourceName } from "../../store/index.ts";

const UP = "leader follower follower";
const ALONE = "inactive pre-candidate|leaderless unknown|unreachable";
const BLIND = {
  ...problem("unreachable", "abc", 900),
  effect: "risk",
  brief: "no member answers",
  title: "No member answers",
} as const;

function page(name: SourceName = LIVE) {
  const { store, ...rest } = fakePage(name);
  const header = (at: number): string => {
    const state = store.getState();
    const now = instant(at);
    const line = buildStatusLine(state, now, connectionOf(state, now));
    const bold = line.problem && `*${line.problem}*`;
    const parts = [line.headline, bold, line.cause, line.sentence, line.warning];
    return `${line.isAlarm ? "! " : ""}${parts.filter(Boolean).join(" | ")}`;
  };

  return { ...rest, header };
}

it.each([
  ["a leads | 3 of 3 voters up · tolerates 1 failure", UP, [problem("quota", "", 0, 900)]],
  ["! a leads, but writes fail | The database is over its quota.", UP, [problem("quota", "", 0)]],
  [
    "a leads | *c can't join* | 2 of 3 voters · tolerates no more failures",
    UP,
    [problem("certificate", "c", 0)],
  ],
  [
    "a leads | *c is unreachable* | 2 of 3 voters up · tolerates no more failures",
    "leader follower inactive",
    [problem("unreachable", "c", 0), problem("churn", "", 0)],
  ],
  [
    "a leads | *Leaders keep changing* | 3 of 3 voters up · tolerates 1 failure",
    UP,
    [problem("churn", "", 0)],
  ],
  [
    "! a leads, but writes fail | b can't join; c is unreachable.",
    UP,
    [problem("unreachable", "c", 0), problem("certificate", "b", 500)],
  ],
  [
    "! No leader for 2 s or longer | a's disk is full; c is unreachable.",
    ALONE,
    [problem("no-majority", "", 0), problem("unreachable", "c", 0), problem("disk-full", "a", 9)],
  ],
  [
    "! No leader for 2 s or longer | b's disk is full, and 2 more problems.",
    ALONE,
    [problem("unreachable", "c", 0), problem("crash", "a", 0), problem("disk-full", "b", 9)],
  ],
  [
    "! No leader for 2 s or longer | a and c are unreachable.",
    ALONE,
    [problem("unreachable", "c", 0), problem("unreachable", "a", 9)],
  ],
  [
    "! a leads, but writes fail | 2 of 9 streams have no leader; c is unreachable.",
    "leader follower inactive",
    [
      problem("unreachable", "c", 0),
      { ...problem("no-majority", "", 0), brief: "2 of 9 streams have no leader" },
    ],
  ],
  ["! No leader for 2 s or longer | There is no majority.", ALONE, [problem("no-majority", "", 0)]],
  [
    "! Two leaders: a, c | Both may be taking writes.",
    "leader follower leader",
    [problem("forced-cluster", "c", 0, 0), problem("split-brain", "ac", 0)],
  ],
  [
    "c is unreachable | *c is unreachable* | leader not known · 1 of 3 voters known to work",
    "follower unknown unknown",
    [problem("unreachable", "c", 0)],
  ],
  [
    "No member answers | *No member answers* | leader not known · 0 of 3 reachable, 3 not known",
    "unknown unknown unknown",
    [problem("no-majority", "", 0), problem("unreachable", "c", 0), BLIND],
  ],
])("%s", (expected, states, problems) => {
  const { advance, header } = page();
  for (const at of [1_000, 3_000]) advance(at, stateWith(at, states, ...problems));
  expect(header(3_000)).toBe(expected);
});

it("of filtered logs, a known cause comes before the unknown leader", () => {
  const { advance, header } = page();
  const frame = stateWith(1_000, "unknown unknown unknown", problem("unreachable", "c", 0));
  advance(1_000, frame.replace('"madeBy":"bridge"', '"madeBy":"logs","inconclusive":true'));
  expect(header(1_000)).toMatch(/^Last reported: c is unreachable .* leader not known/);
});

it("without a connection, that writes failed is only last known", () => {
  const { advance, header } = page();
  advance(1_000, stateWith(1_000, UP, problem("quota", "", 0)));
  advance(2_000, "lost");
  for (const at of [2_000, 60_000]) {
    advance(at);
    expect(header(at)).toMatch(/^Last known: a led, but writes failed/);
  }
});

it("a recording is tinted only at its end", () => {
  const { advance, header, inbox } = page({ type: "recording", title: "r" });
  advance(1_000, stateWith(1_000, UP, problem("quota", "", 0)));
  expect(header(1_000)).toMatch(/^a leads, but/);
  inbox.onStatus({ type: "ended", at: instant(1_000) });
  advance(1_000);
  expect([header(990), header(1_000)].map((text) => text.startsWith("!"))).toEqual([false, true]);
});

it("quiet logs are not called normal while a problem lasts", () => {
  const { advance, header } = page();
  advance(1_000, stateWith(1_000, UP, problem("certificate", "c", 0)).replace("bridge", "logs"));
  expect(header(661_000)).toBe("Last known: a led | c's certificate is rejected");
});
