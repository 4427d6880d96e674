/** A mistake in an optional field costs that field, and not the rest of the report. */
import { expect, it } from "vitest";
import { clientRequests } from "./client-request.ts";
import { readExplanation } from "./explanation.ts";
import { readOrigin } from "./origin.ts";
import { readProblem } from "./problem.ts";
import { raftFacts } from "./raft-facts.ts";

const PROBLEM = { id: "p", kind: "crash", sentence: "a crashed.", from: 5 };
const ELECTION = { id: "e", type: "election", at: 5 };

it.each(Object.keys(PROBLEM))("a problem needs its %s", (name) => {
  expect(readProblem({ ...PROBLEM, [name]: null })).toBeUndefined();
});

it("a problem keeps what is valid, and claims the least about the rest", () => {
  const problem = readProblem({
    ...PROBLEM,
    until: 1,
    effect: "fatal",
    confidence: "sure",
    count: Infinity,
    title: "Crash",
    label: null,
    members: ["a", null, 2],
    next: "Restart it.",
    evidence: [{ file: "a.log", text: "panic" }, "panic", []],
    links: [{ from: "a" }, { from: "b", to: "a", fault: "odd" }],
    sides: [["a"], []],
  });

  expect(problem).toStrictEqual({
    ...PROBLEM,
    until: 5,
    effect: "risk",
    confidence: "probable",
    count: 1,
    title: "Crash",
    brief: "Crash",
    label: "crash",
    members: ["a", "2"],
    next: { check: "" },
    evidence: [{ text: "panic" }],
    links: [{ from: "b", to: "a" }],
    lastSigns: [],
  });
});

it.each([
  { until: 4 },
  { tries: { all: 1, failed: 2 } },
  { tries: [] },
  { term: "3", node: null, voters: null },
  { warnings: [{ text: "slow" }] },
])("an explanation ignores %j", (fields) => {
  expect(readExplanation({ ...ELECTION, ...fields })).toStrictEqual({
    ...ELECTION,
    candidates: [],
    voters: [],
    confidence: "unknown",
    evidence: [],
  });
});

it("an origin tells an empty list of cuts or exporters from none", () => {
  const empty = { cuts: [], exporters: [] };
  expect(readOrigin({ ...empty, notes: [], reach: [] })).toStrictEqual(empty);
  expect(readOrigin({ cuts: null, exporters: null, status: "fine" })).toBeUndefined();
});

it("an origin shortens its texts, and drops addresses that may hold a secret", () => {
  const exporters = ["ws://a", "ws://user:word@b", "ws://c/?token=1"];
  expect(readOrigin({ name: "x".repeat(300), exporters })).toStrictEqual({
    name: "x".repeat(256),
    exporters: ["ws://a"],
  });
});

it("a request survives a neighbour that is no object", () => {
  const request = { id: 1, kind: "read", key: "x" };
  expect(clientRequests([null, request])).toStrictEqual([request]);
});

it.each([0, -1])("a vote for %i is no vote", (votedFor) => {
  expect(raftFacts({ term: 2, votedFor })).toStrictEqual({ term: 2 });
});
