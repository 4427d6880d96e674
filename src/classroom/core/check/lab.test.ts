import { describe, expect, it } from "vitest";
import {
  FAILED,
  type Step,
  TEST,
  appends,
  applies,
  asks,
  checked,
  times,
} from "#tests/support/core/lab-script.ts";
import { PrintedLineReader } from "../printed/index.ts";

const found = (...steps: Step[]): string[] =>
  checked(...steps).findings.map(({ level, kind }) => `${level} ${kind}`);

const restart = (node: string): Step => [{ stop: node }, { start: node }];
const AGAIN = { instance: 2 };
/** A leads term 1. */
const ELECTED = [asks("AB", 1, [0, 0], true), appends("AB", 1, [0, 0], [], true)];
/** A and B have three entries of term 1, and A has gone on from there. */
const WRITTEN = [ELECTED, appends("AB", 1, [0, 0], [1, 1, 1], true), appends("AB", 1, [3, 1], [])];
const beats = (term: number, last: [number, number], commit: number): Step =>
  times(12, () => [100, ["AB", "AC"].map((pair) => appends(pair, term, last, [], true, commit))]);

describe("a test with a tap", () => {
  it.each<[string, Step, string[]]>([
    ["a vote is forgotten", [ELECTED, asks("BC", 1, [0, 0])], ["wrong two-votes"]],
    [
      "a log is lost",
      [WRITTEN, restart("B"), asks("BC", 2, [0, 0], false, AGAIN)],
      ["wrong lost-entry"],
    ],
    [
      "two leaders of a term have different logs",
      [appends("AB", 5, [2, 3], []), appends("CB", 5, [4, 1], [])],
      ["wrong two-leaders"],
    ],
    ["a log is cut", [WRITTEN, appends("AB", 1, [3, 1], [], false)], ["noted lost-entry"]],
    ["a voter's log is ahead", [WRITTEN, asks("CB", 2, [1, 1], true)], ["wrong stale-vote"]],
    [
      "a term is lost",
      [ELECTED, asks("CB", 5, [0, 0], true), restart("B"), asks("BC", 2, [0, 0], undefined, AGAIN)],
      ["noted forgotten-term"],
    ],
    [
      "an old leader is accepted",
      [ELECTED, asks("CB", 2, [0, 0], true), appends("AB", 1, [0, 0], [], true)],
      ["noted old-term-accepted"],
    ],
    ["a reply is behind", [ELECTED, asks("CB", 3, [0, 0], { term: 1 })], ["noted old-term-reply"]],
    [
      "an entry is too new",
      [ELECTED, appends("AB", 1, [2, 4], [])],
      ["wrong contradictory-message"],
    ],
    ["terms go back", [appends("AB", 3, [2, 2], [1])], ["wrong contradictory-message"]],
    [
      "a leader commits alone",
      [ELECTED, appends("AB", 1, [0, 0], [1], undefined, 1)],
      ["noted early-commit"],
    ],
    [
      "an old term's entry is committed",
      [
        WRITTEN,
        asks("AB", 2, [3, 1], true),
        appends("AB", 2, [3, 1], [], true),
        appends("AB", 2, [3, 1], [], true, 3),
      ],
      ["noted old-term-commit"],
    ],
    ["nothing is committed", [WRITTEN, beats(1, [3, 1], 0)], ["noted stuck-commit"]],
    [
      "commands differ",
      [ELECTED, applies("A", 1, "x"), applies("B", 1, "y")],
      ["wrong different-commands"],
    ],
    [
      "one is skipped",
      [ELECTED, times(3, (n) => applies("A", n)), applies("B", 1), applies("B", 3)],
      ["wrong applied-out-of-order"],
    ],
    [
      "one comes twice",
      [ELECTED, { start: "A" }, applies("A", 1), applies("A", 1)],
      ["wrong applied-out-of-order"],
    ],
  ])("has a finding if %s", (_what, steps, findings) => {
    expect(found(TEST, steps, { passed: true })).toEqual(findings);
  });

  it.each<[string, Step]>([
    ["a stopped instance stands", [ELECTED, { stop: "B" }, asks("BC", 1, [0, 0])]],
    [
      "it does so after the restart",
      [ELECTED, restart("B"), asks("BC", 2, [0, 0], true, AGAIN), asks("BC", 1, [0, 0])],
    ],
    [
      "a newer leader overwrites entries",
      [WRITTEN, asks("CA", 2, [0, 0]), appends("CB", 2, [0, 0], []), asks("BA", 3, [0, 0], false)],
    ],
    ["votes count entries from 0", [WRITTEN, asks("BC", 2, [2, 1], true)]],
    ["a pre-vote comes before the vote", [asks("CB", 1, [0, 0], true, { PreVote: true }), ELECTED]],
    ["a restarted node applies again", [ELECTED, applies("A", 1), restart("A"), applies("A", 1)]],
    [
      "a snapshot is taken",
      [ELECTED, applies("B", 1), { node: "B", applied: 9, snapshot: true }, applies("B", 10)],
    ],
    [
      "a stopped instance applies",
      [ELECTED, applies("A", 1), restart("A"), applies("A", 2), applies("A", 1)],
    ],
    [
      "one of an earlier test does",
      [ELECTED, applies("A", 1), TEST, ELECTED, applies("B", 2, "x"), applies("A", 2, "y")],
    ],
    [
      "a leader never gets the replies with a newer term",
      [
        ELECTED,
        { from: "A", call: 0, received: false },
        times(20, () => [100, appends("AB", 1, [0, 0], [], { term: 2, success: false })]),
      ],
    ],
    [
      "a leader is cut off",
      [
        ELECTED,
        { network: [["A"], ["B", "C"]] },
        asks("BC", 2, [0, 0], true),
        times(9, () => [100, appends("BC", 2, [0, 0], [], true), appends("AC", 1, [0, 0], [])]),
      ],
    ],
  ])("has none if %s", (_what, steps) => {
    expect(found(TEST, steps, { passed: true })).toEqual([]);
  });

  it.each<[string, Step, RegExp]>([
    ["nobody stands", [2_000], /^In the last 2\.0 s none of A, B and C sent a heartbeat or began/],
    [
      "a node is blocked",
      [ELECTED, times(12, () => [100, appends("AB", 1, [0, 0], [])])],
      /^B answered none of the 12 requests/,
    ],
    [
      "votes are split",
      times(3, (term) => [
        asks("AB", term, [0, 0], false),
        asks("BC", term, [0, 0], false),
        asks("CA", term, [0, 0], false),
      ]),
      /^Nobody won the last 3 elections, in terms 1 to 3\. A, B and C each voted for itself/,
    ],
    [
      "a winner does not lead",
      times(3, (term) => asks("AB", term, [0, 0], true)),
      /A had 2 of 3 votes in term 1, but did not lead/,
    ],
    [
      "a free vote is refused",
      [asks("BA", 1, [0, 0]), asks("AB", 2, [0, 0], false)],
      /B refused A in term 2, though it voted for nobody else and its log was not ahead/,
    ],
    [
      "only an outdated node stands",
      [WRITTEN, 2_000, times(3, (n) => asks("CB", n + 1, [0, 0], false))],
      /C, whose log ends with no entry, was refused by B, who never stood/,
    ],
    [
      "a voter keeps its old term",
      [WRITTEN, 2_000, times(3, (n) => asks("CB", n + 1, [0, 0], { term: 1, voteGranted: false }))],
      /B refused a request of term 2, and later was still in term 1\.$/,
    ],
    [
      "a voter's replies only lag",
      [WRITTEN, 2_000, times(3, (n) => asks("CB", n + 1, [0, 0], { term: n, voteGranted: false }))],
      /was refused by B, who never stood/,
    ],
    [
      "a leader sends without a pause",
      [ELECTED, times(30, () => appends("AB", 1, [0, 0], [], true))],
      /It sent each follower a message every 19 ms\.$/,
    ],
    [
      "leaders change",
      times(4, (term) => appends(term % 2 ? "AB" : "BA", term, [0, 0], [], true)),
      /^4 leaders followed each other/,
    ],
    [
      "nextIndex stays",
      [WRITTEN, times(5, () => appends("AC", 1, [3, 1], [], false))],
      /^C refused the last 5 messages of A, while prevLogIndex stayed at 3/,
    ],
    [
      "a follower applies nothing",
      [WRITTEN, applies("A", 3), applies("B", 3), beats(1, [3, 1], 3)],
      /^A committed entry 3, but C applied nothing/,
    ],
  ])("says where progress stopped if %s", (_what, steps, sentence) => {
    const { tests, wrong } = checked(TEST, steps, FAILED);
    expect([wrong, tests[0]?.cause?.sentence]).toEqual([0, expect.stringMatching(sentence)]);
  });

  it("names the request at which a recording without a verdict ends", () => {
    const { tests } = checked(TEST, WRITTEN);
    expect(tests[0]?.cause?.sentence).toBe(
      "The recording ends before the test does, " +
        "with no answer yet from B to the last append-entries.",
    );
  });
});

it("follows the roles of a node that has forgotten its term", () => {
  const reader = new PrintedLineReader();
  const stands = (term: number, instance: number): object => {
    return { from: "A", to: "B", kind: "RequestVote", term, instance };
  };
  const lines = [TEST, stands(5, 1), { stop: "A" }, { start: "A" }, stands(1, 2)];
  const last = lines.flatMap((line) => reader.read(JSON.stringify(line)) ?? []).at(-1);
  expect(last).toContain('"state":"candidate|inferred","raft":{"term":1}');
});

describe("lines that don't say their instance", () => {
  const MEMBERS = { members: TEST.members };
  const stands = (from: string, to: string, term: number): Step => ({
    from,
    to,
    kind: "RequestVote",
    term,
  });

  const votes = (from: string, to: string, term: number): Step => ({
    from,
    to,
    kind: "RequestVoteReply",
    term,
    granted: true,
  });

  const WON = [
    stands("A", "B", 1),
    votes("B", "A", 1),
    { from: "A", to: "B", kind: "AE", term: 1 },
  ];

  const says = (term: number): Step => ({ node: "A", role: "follower", term });
  const STARTED = TEST.members.map((start) => ({ start }));

  it.each<[string, Step, string]>([
    ["nobody answers", [MEMBERS, WON, stands("B", "C", 1)], "noted two-votes"],
    [
      "somebody answers",
      [MEMBERS, WON, stands("B", "C", 1), votes("C", "B", 1)],
      "wrong two-votes",
    ],
    [
      "the answer may be to another request",
      [
        MEMBERS,
        stands("B", "C", 1),
        stands("A", "B", 2),
        votes("B", "A", 2),
        stands("B", "C", 2),
        { ...(votes("C", "B", 2) as object), granted: false },
        { from: "A", to: "B", kind: "AE", term: 2 },
      ],
      "noted two-votes",
    ],
    [
      "the kinds are under other keys, or missing",
      [
        MEMBERS,
        STARTED,
        { from: "A", to: "B", type: "RV", term: 1 },
        { from: "C", to: "B", term: 1, lastLogTerm: 0 },
        { from: "B", to: "A", rpc: "RVReply", term: 1, granted: true },
        { from: "B", to: "C", term: 1, voteGranted: true },
        { from: "B", to: "A", level: "INFO", type: "MsgAppend", term: 1, prevLogTerm: 2 },
      ],
      "wrong two-votes",
    ],
    ["the node never stopped", [MEMBERS, STARTED, WON, stands("B", "C", 1)], "wrong two-votes"],
    ["it did", [MEMBERS, STARTED, WON, restart("B"), stands("B", "C", 1)], "noted two-votes"],
    [
      "it ran in an earlier test",
      [TEST, TEST, STARTED, WON, stands("B", "C", 1)],
      "noted two-votes",
    ],
    ["a term goes back", [MEMBERS, WON, says(5), says(2)], "noted raft-rule"],
    ["it does so in one life", [MEMBERS, STARTED, WON, says(5), says(2)], "wrong raft-rule"],
    [
      "stopped ones say so",
      [MEMBERS, WON, says(5), { node: "A", role: "down" }, says(2)],
      "wrong raft-rule",
    ],
  ])("prove what they can if %s", (_what, steps, finding) => {
    expect(found(steps).filter((each) => each !== "noted stalled")).toEqual([finding]);
  });
});
