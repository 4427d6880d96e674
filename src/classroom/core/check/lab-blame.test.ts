import { expect, it } from "vitest";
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

/** A leads term 1, and B has its three entries. */
const ELECTED = [asks("AB", 1, [0, 0], true), appends("AB", 1, [0, 0], [], true)];
const WRITTEN = [ELECTED, appends("AB", 1, [0, 0], [1, 1, 1], true), appends("AB", 1, [3, 1], [])];
const INFERRED =
  "Its own vote is inferred from its request: if C asks itself for that vote, " +
  "print that call and its reply too.";
const SNAPSHOT = { from: "A", to: "B", kind: "InstallSnapshot", term: 1, call: 0, instance: 1 };

it.each<[string, Step, string[]]>([
  [
    "a loser grants the winner's late request",
    [asks("CB", 1, [0, 0]), ELECTED, asks("AC", 1, [0, 0], true)],
    [`noted: C voted for C and for A in term 1, but only after A had won. ${INFERRED}`],
  ],
  [
    "it does so before anybody has won",
    [asks("CB", 1, [0, 0]), asks("AC", 1, [0, 0], true), appends("AB", 1, [0, 0], [])],
    [`wrong: C voted for C and for A in term 1. ${INFERRED}`],
  ],
  [
    "a deposed leader sends in a term that nobody won",
    [ELECTED, asks("CA", 2, [0, 0], false), appends("AB", 2, [0, 0], [])],
    ["noted: A acts as leader of term 2, but was not seen to stand in it."],
  ],
  [
    "it sends in its successor's term",
    [
      ELECTED,
      asks("CB", 2, [0, 0], true),
      appends("CB", 2, [0, 0], []),
      appends("AB", 2, [0, 0], []),
      500,
      appends("CB", 2, [0, 0], []),
    ],
    ["wrong: C and A both lead in term 2. A was not seen to stand in it."],
  ],
  [
    "a leader lacks what was committed before the last leader's commit index lagged",
    [
      [
        asks("AB", 1, [0, 0], true),
        appends("AB", 1, [0, 0], [1, 1, 1], true),
        appends("AB", 1, [3, 1], [], true, 3),
      ],
      [asks("BA", 2, [3, 1], true), appends("BC", 2, [1, 1], [], undefined, 1)],
      [asks("CA", 3, [2, 1]), appends("CA", 3, [2, 1], [])],
    ],
    [
      "wrong: C leads term 3 without a committed entry: its log ended with entry 2 of term 1, " +
        "but A committed entry 3 of term 1 in term 1.",
    ],
  ],
  [
    "a restarted voter may have lost its log",
    [
      WRITTEN,
      { stop: "B" },
      { start: "B" },
      asks("CB", 2, [1, 1], { voteGranted: true, instance: 2 }),
    ],
    [
      "wrong: B voted for C in term 2, whose log ended with entry 1 of term 1: " +
        "its own had entry 3 of term 1 before its restart.",
    ],
  ],
  [
    "a follower refuses what begins inside its snapshot",
    [
      WRITTEN,
      { ...SNAPSHOT, lastIncludedIndex: 9, lastIncludedTerm: 1 },
      appends("AB", 1, [3, 1], [1], false),
    ],
    [],
  ],
  [
    "a follower of a newer term refuses with the request's term",
    [WRITTEN, asks("BC", 2, [3, 1]), appends("AB", 1, [3, 1], [1], false)],
    [],
  ],
  [
    "no heartbeat is ever a success",
    [
      asks("AB", 1, [0, 0], true),
      appends("AB", 1, [0, 0], [1], true),
      appends("AB", 1, [1, 1], [], false),
    ],
    [],
  ],
])("blames no more than is shown if %s", (_what, steps, sentences) => {
  const { findings } = checked(TEST, steps, { passed: true });
  expect(findings.map(({ level, sentence }) => `${level}: ${sentence}`)).toEqual(sentences);
});

const sends = (kind: string, fields: object): Step =>
  times(20, () => [100, ["B", "C"].map((to) => ({ from: "A", to, kind, ...fields }))]);

it.each<[string, Step, RegExp]>([
  ["kinds are unknown", sends("Pulse", { epoch: 1 }), /^It is not known .* not understood\.$/],
  ["terms are", sends("AppendEntries", { epoch: 1 }), /^It is not known .* not understood\.$/],
  [
    "only states are printed",
    [{ node: "A", role: "leader", term: 1 }, 2_000],
    /no message is reported\.$/,
  ],
  [
    "replies are not printed",
    sends("AppendEntries", { term: 1 }),
    /^No checked rule explains .* A led term 1\./,
  ],
])("takes no silence for a stall if %s", (_what, steps, sentence) => {
  expect(checked(TEST, steps, FAILED).tests[0]?.cause?.sentence).toMatch(sentence);
});

it("says where a program crashed, also after a broken rule", () => {
  const { findings } = checked(TEST, ELECTED, asks("BC", 1, [0, 0]));
  expect(findings.map(({ kind }) => kind)).toEqual(["two-votes", "stalled"]);
});

const TWICE = [{ start: "A" }, applies("A", 1), applies("A", 1)];
const reelected = (isAccepted: (term: number) => boolean): Step =>
  times(3, (term) => [
    asks("AB", term + 1, [2, 1], true),
    times(3, () =>
      ["AB", "AC"].map((pair) =>
        appends(pair, term + 1, [2, 1], [], pair === "AB" || isAccepted(term)),
      ),
    ),
  ]);

it.each<[string, Step, string]>([
  [
    "a node hangs after a broken rule",
    [ELECTED, TWICE, times(12, () => [100, appends("AB", 1, [0, 0], [])])],
    "B answered none of the 12 requests",
  ],
  ["an entry is applied twice", [ELECTED, TWICE, FAILED], "A applied entry 1 twice."],
  [
    "the test goes on after that",
    [WRITTEN, TWICE, asks("CB", 2, [1, 1], true), FAILED],
    "B voted for C in term 2",
  ],
  [
    "a follower refuses one leader after the other",
    [reelected(() => false), FAILED],
    "C accepted no message in the last 3 terms with a leader. In term 4 it refused 3 of A, " +
      "while prevLogIndex stayed at 2.",
  ],
  ["it accepts one", [reelected((term) => term === 2), FAILED], "3 leaders followed each other"],
  [
    "the program ends before a follower applies",
    [
      ELECTED,
      appends("AB", 1, [0, 0], [1, 1, 1, 1], true),
      applies("B", 1),
      appends("AB", 1, [4, 1], [], true, 4),
    ],
    "B had been told that entry 4 is committed, but applied nothing after entry 1.",
  ],
])("names what to look at first if %s", (_what, steps, sentence) => {
  expect(checked(TEST, steps).tests[0]?.cause?.sentence).toContain(sentence);
});
