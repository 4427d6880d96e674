import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { frameInLine } from "../printed/printed-line.ts";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import { type CheckReport, StreamCheck } from "./stream-check.ts";

/** A line, or a pause in milliseconds. */
type Step = object | number;

function checked(steps: readonly Step[]): CheckReport {
  const check = new StreamCheck();
  let at = instant(0);
  for (const step of [{ members: ["A", "B", "C"] }, ...steps]) {
    if (typeof step === "number") {
      at = instant(at + step);
    } else {
      check.addFrame({ at, wire: frameInLine(JSON.stringify(step)) ?? "" });
    }
  }

  return check.finish(at);
}

const times = (count: number, each: (n: number) => Step[]): Step[] =>
  Array.from({ length: count }, (_, n) => each(n + 1)).flat();
/** A and B take turns. */
const pair = (term: number): string[] => (term % 2 === 1 ? ["A", "B"] : ["B", "A"]);
const leads = (term: number): Step => ({ node: pair(term)[0], role: "leader", term });

function wins(term: number, vote: object = {}): Step[] {
  const [from, to] = pair(term);
  return [
    { node: from, role: "candidate", term },
    { from, to, kind: "RequestVote", term },
    { node: to, role: "follower", term },
    { from: to, to: from, kind: "RequestVoteReply", term, granted: true, ...vote },
  ];
}

function heartbeats(term: number, count: number, replyTerm = term): Step[] {
  const [from, to] = pair(term);
  return times(count, () => [
    100,
    { from, to, kind: "AppendEntries", term },
    { from: to, to: from, kind: "AppendEntriesReply", term: replyTerm },
  ]);
}

const led = (term: number, count: number): Step[] => [
  ...wins(term),
  leads(term),
  ...heartbeats(term, count),
];
const handsOver = (term: number): Step => ({
  from: pair(term)[0],
  to: pair(term)[1],
  kind: "TimeoutNow",
});

describe("a program that reports what it sends", () => {
  it.each<[string, Step[], string[]]>([
    ["nothing happens", [], ["no-leader"]],
    ["winners never lead", times(12, (n) => wins(n)), ["unused-majority", "no-leader"]],
    ["votes are lost", times(12, (n) => wins(n, { outcome: "dropped" })), ["no-leader"]],
    ["leaders send nothing", times(12, (n) => led(n, 0)), ["silent-leader"]],
    ["heartbeats stop", [...led(1, 12), 700, leads(1), 400, ...wins(2)], ["silent-leader"]],
    ["a leader ignores replies", [...led(1, 1), ...heartbeats(1, 15, 2)], ["ignored-term"]],
    [
      "one reply may be lost",
      [...led(1, 1), ...heartbeats(1, 1, 2), 1_500, ...heartbeats(1, 1, 2)],
      [],
    ],
    ["followers don't wait", times(12, (n) => [...led(n, 4), 30]), ["needless-elections"]],
    ["followers time out", times(12, (n) => [...led(n, 4), 150]), []],
    ["leaders hand over", times(12, (n) => [...led(n, 4), handsOver(n)]), []],
  ])("gets the right notes if %s", (_what, steps, kinds) => {
    const { findings, wrong } = checked(steps);
    expect([wrong, findings.map(({ kind }) => kind)]).toEqual([0, kinds]);
  });

  it("has one leader for each election that was won", () => {
    const paused = [...led(1, 1), { node: "A", role: "down" }, leads(1)];
    expect(checked(paused).leaders).toBe(1);
    expect(checked([...paused, { members: ["A", "B"] }, ...led(1, 1)]).leaders).toBe(2);
    expect(checked([...heartbeats(1, 3), ...heartbeats(2, 3)]).leaders).toBe(2);
  });

  it("keeps its votes when the live view repeats the state", () => {
    const state = {
      type: "state",
      data: { nodes: [], origin: { madeBy: "program", kind: "Raft program" } },
    };
    const origin = JSON.parse(ORIGIN_FRAME) as object;
    const asks = { from: "B", to: "C", kind: "RequestVote", term: 1, outcome: "delivered" };
    expect(checked([origin, ...wins(1), state, asks]).findings).toMatchObject([
      { kind: "two-votes" },
    ]);
  });
});

it("does not count the frame that says that lines were printed", () => {
  // Only the advice differs, because an exporter is asked for other fields.
  const { isExporter: _isExporter, rules: _rules, ...counted } = checked(led(1, 5));
  expect(checked([JSON.parse(ORIGIN_FRAME) as object, ...led(1, 5)])).toMatchObject(counted);
});
