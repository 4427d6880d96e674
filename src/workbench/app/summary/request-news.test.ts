import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import { withRequestNews } from "./request-news.ts";
import type { SummarySentence } from "./summary.text.ts";
import { originOf } from "#tests/support/core/origins.ts";
import { anyWin, pattern, toldWin, winSource } from "#tests/support/core/wins.ts";

const TOLD = "The write x = 7 got no answer.";

/** The write times out at 1 s. */
function leadAt(
  now: number,
  {
    kind = "simulation",
    more = {},
    b = "follower",
    pressAt = 0,
    answerMs = 0,
    wins = [] as number[],
    losses = [] as number[],
    isUnconfirmed = false,
  } = {},
) {
  const requests = [
    { id: 1, kind: "write", key: "x", value: "7", answer: "none", ...more },
  ] as const;

  const nodes = [
    { uuid: "a", state: "leader" },
    { uuid: "b", state: "follower" },
  ];

  let cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes, origin: originOf(kind) }, instant(0));
  cluster = reduce(
    cluster,
    { type: "nodechange", action: "update", node: { uuid: "a", requests } },
    instant(1_000),
  );

  cluster = reduce(
    cluster,
    { type: "nodechange", action: "update", node: { uuid: "b", state: b } },
    instant(2_000),
  );

  const demo = {
    possible: [],
    send() {},
    lastPress: {
      at: instant(pressAt),
      answeredAt: instant(pressAt + answerMs),
      sentence: "pressed",
    },
  };

  return withRequestNews(
    { lead: "usual", rest: "" },
    { cluster, demo },
    instant(now),
    {
      isCalm: false,
      isUnconfirmed,
    },
    () => ({ wins, losses, members: b === "inactive" ? [2_000] : [] }),
  ).lead;
}

test.each([
  ["stays while a lecturer talks", 600_000, {}, TOLD],
  ["stays when its leader steps down", 60_000, { losses: [2_000], b: "candidate" }, TOLD],
  ["ends with a new leader", 9_000, { wins: [9_000] }, "usual"],
  ["stays in a recording until that leader comes", 8_000, { wins: [9_000] }, TOLD],
  ["follows the request", 60_000, { more: { outcome: "lost" } }, "The write x = 7 was lost."],
  [
    "gives way to a press that deposes a leader",
    3_000,
    { pressAt: 1_500, losses: [2_000] },
    "usual",
  ],
  [
    "skips a press whose effect came first",
    2_200,
    { pressAt: 1_500, answerMs: 600, b: "inactive" },
    "usual",
  ],
  ["can be read although a member fails", 3_000, { b: "inactive" }, TOLD],
  ["then gives way to the failure", 6_000, { b: "inactive" }, "usual"],
  ["gives way to a press", 3_000, { pressAt: 1_500 }, "pressed"],
  ["gives way to the effect of a press", 3_000, { pressAt: 1_500, b: "inactive" }, "usual"],
  ["is left out for a script", 7_000, { more: { background: true } }, "usual"],
  ["never hides real trouble", 3_000, { kind: "my-raft" }, "usual"],
  ["never hides a lost connection", 3_000, { isUnconfirmed: true }, "usual"],
])("a request's sentence %s", (_, now, options, lead) => {
  expect(leadAt(now, options)).toBe(lead);
});

test("a link that was cut is named until it is mended, or another leader comes", () => {
  const at = instant(1_000);
  const lastPress = { at, answeredAt: at, sentence: "The link is cut.", hasCutLink: true };

  const restOf = (cutLinks: [string, string][], wins: number[]): string =>
    withRequestNews(
      { lead: "usual", rest: "" },
      { cluster: EMPTY_CLUSTER, demo: { possible: [], send() {}, lastPress, cutLinks } },
      instant(60_000),
      { isCalm: true, isUnconfirmed: false },
      () => ({ wins, losses: [], members: [] }),
    ).rest;

  expect(restOf([["a", "b"]], [])).toBe("The link is cut.");
  expect(restOf([["a", "b"]], [9_000])).toBe("");
  expect(restOf([], [])).toBe("");
});

const ELECTED = {
  lead: toldWin("b"),
  rest: "just now.",
  election: "first",
  claims: { election: { winner: "b", at: instant(4_000), wasElected: true, wasSeen: true } },
} as const;

/** A write times out at 1 s, and `later` says what has become of it at `laterAt`. */
function sentenceAfter(usual: SummarySentence, later: Partial<ClientRequest>, laterAt = 5_000) {
  const write = { id: 1, kind: "write", key: "x", value: "7", answer: "none" } as const;
  const nodes = [{ uuid: "a", state: "leader" }];
  const origin = { madeBy: "simulation" as const, kind: "simulation" };

  const report = (cluster: Cluster, request: ClientRequest, at: number): Cluster => {
    const node = { uuid: "a", requests: [request] };
    return reduce(cluster, { type: "nodechange", action: "update", node }, instant(at));
  };

  const first = reduce(EMPTY_CLUSTER, { type: "state", nodes, origin }, instant(0));
  const cluster = report(report(first, write, 1_000), { ...write, ...later }, laterAt);

  return withRequestNews(
    usual,
    { cluster, demo: undefined },
    instant(laterAt),
    { isCalm: true, isUnconfirmed: false },
    () => ({ wins: [], losses: [], members: [] }),
  );
}

const LOST = { index: 8, term: 2, outcome: "lost" } as const;

test("a request without an entry keeps the button of the election that it replaces", () => {
  expect(sentenceAfter(ELECTED, {})).toMatchObject({ lead: TOLD, election: "later" });
});

test("a write with an entry offers that entry", () => {
  expect(sentenceAfter({ lead: "usual", rest: "" }, LOST)).toMatchObject({
    lead: "The write x = 7 was lost.",
    entry: { index: 8, term: 2 },
    isAboutEntry: true,
  });
});

test("a write names the election that has just settled it", () => {
  expect(sentenceAfter(ELECTED, LOST).rest).toMatch(pattern` ${winSource("b")}\.$`);
});

test("a write doesn't name an election that was 5 s before it was settled", () => {
  expect(sentenceAfter(ELECTED, LOST, 9_000).rest).not.toMatch(anyWin());
});
