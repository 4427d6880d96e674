import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  PACES,
  advance,
  ClusterReporter,
  createWorld,
  seconds,
  setupOf,
} from "../simulation/index.ts";
import { autopilotFor } from "../simulation/inputs/setup.ts";
import { frameInLine } from "../printed/printed-line.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { type Violation, evidenceText } from "#workbench/core/history/detect/violation.ts";
import { RaftRules } from "./raft-rules.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

type Line = Readonly<Record<string, unknown>>;

/** Checks lines that come every 10 ms, or at their `at`. */
function violationsIn(...lines: readonly Line[]): readonly Violation[] {
  const violations: Violation[] = [];
  const rules = new RaftRules(
    (violation) => violations.push(violation),
    () => violations.splice(0),
  );

  let now = 0;
  for (const { at, ...line } of [{ members: ["S1", "S2", "S3"] }, ...lines]) {
    now = typeof at === "number" ? at : now + 10;
    for (const read of decode(frameInLine(JSON.stringify(line)) ?? "")) {
      if (read.ok) rules.add(read.value, instant(now));
    }
  }

  return violations;
}

const asks = (from: string, term: number, lastLogIndex = 0, lastLogTerm = 0): Line => {
  return {
    from,
    to: from === "S2" ? "S1" : "S2",
    kind: "request-vote",
    term,
    lastLogIndex,
    lastLogTerm,
  };
};
const asksWithoutLog = (from: string): Line => {
  return { from, to: "S2", kind: "request-vote", term: 2, candidateId: from };
};
const answers = (from: string, to: string, term: number, granted: boolean): Line => {
  return { from, to, kind: "request-vote-reply", term, granted };
};
const appends = (
  from: string,
  term: number,
  [prevLogIndex, prevLogTerm]: readonly number[],
  ...terms: readonly number[]
): Line => {
  const entries = terms.map((each) => ({ term: each }));
  return { from, to: "S2", kind: "append-entries", term, prevLogIndex, prevLogTerm, entries };
};
const says = (
  node: string,
  role: string,
  term: number,
  [lastLogIndex, lastLogTerm]: readonly [number, number],
  commitIndex = 0,
): Line => ({ node, role, term, lastLogIndex, lastLogTerm, commitIndex });

const failedElection = (term: number): readonly Line[] => [
  ...["S1", "S2", "S3"].map((node) => asks(node, term)),
  answers("S2", "S1", term, false),
];

describe("a broken rule", () => {
  it.each<[string, string, readonly Line[]]>([
    ["two-leaders", "§5.2", [says("S1", "leader", 2, [0, 0]), appends("S2", 2, [0, 0])]],
    [
      "two-votes",
      "§5.2",
      [asks("S1", 2), asks("S3", 2), answers("S2", "S1", 2, true), answers("S2", "S3", 2, true)],
    ],
    ["two-votes", "§5.2", [asks("S1", 2), asks("S3", 2), answers("S1", "S3", 2, true)]],
    // Nodes that have no log yet don't say where it ends.
    [
      "two-votes",
      "§5.2",
      [asksWithoutLog("S1"), asksWithoutLog("S3"), answers("S1", "S3", 2, true)],
    ],
    [
      "stale-vote",
      "§5.4.1",
      [
        asks("S1", 3, 4, 1),
        answers("S2", "S1", 3, true),
        says("S2", "follower", 3, [3, 2]),
        appends("S1", 3, [4, 1]),
      ],
    ],
    [
      "stale-vote",
      "§5.4.1",
      [
        says("S2", "follower", 2, [3, 2]),
        asks("S1", 3, 4, 1),
        answers("S2", "S1", 3, true),
        { ...says("S2", "follower", 3, [3, 2]), votedFor: "S1" },
      ],
    ],
    [
      "missing-entry",
      "§5.4",
      [says("S1", "leader", 2, [5, 2], 5), asks("S3", 3, 4, 2), says("S3", "leader", 3, [4, 2])],
    ],
    [
      "log-mismatch",
      "§5.3",
      [asks("S1", 3, 5, 2), appends("S1", 3, [5, 2], 3), says("S2", "follower", 3, [4, 3])],
    ],
    ["log-mismatch", "§5.3", [appends("S1", 3, [5, 2], 3), appends("S3", 4, [5, 1], 3)]],
    [
      "replaced-entry",
      "§5.4.3",
      [says("S1", "follower", 2, [3, 2], 3), says("S2", "follower", 3, [3, 1], 3)],
    ],
    [
      "replaced-entry",
      "§5.4.3",
      [
        says("S2", "follower", 2, [5, 2], 4),
        says("S2", "follower", 2, [3, 2], 4),
        says("S2", "follower", 2, [5, 2], 4),
      ],
    ],
    [
      "old-term-commit",
      "§5.4.2",
      [says("S1", "leader", 3, [5, 2], 2), says("S1", "leader", 3, [5, 2], 4)],
    ],
    [
      "endless-elections",
      "§5.2",
      Array.from({ length: 10 }, (_, n) => failedElection(n + 1)).flat(),
    ],
    [
      "restarted-timer",
      "§5.2",
      [
        asks("S1", 1),
        ...Array.from({ length: 15 }, () => answers("S2", "S1", 1, true)),
        { at: 1_000, node: "S2", role: "follower", term: 1, electionTimeoutMs: 300 },
        { ...answers("S2", "S1", 2, false), at: 1_250 },
        { ...answers("S2", "S1", 3, false), at: 1_500 },
        { ...asks("S2", 4), at: 1_750 },
      ],
    ],
    [
      "silent-leader",
      "§5.2",
      [
        { ...appends("S3", 1, [0, 0]), outcome: "dropped" },
        ...Array.from({ length: 12 }, () => appends("S1", 2, [0, 0])),
        { ...says("S1", "leader", 2, [1, 2]), at: 200 },
        { ...asks("S2", 3), to: "S1", at: 300 },
      ],
    ],
    [
      "ignored-term",
      "§5.1",
      [
        { ...appends("S1", 2, [0, 0]), outcome: "dropped" },
        { from: "S2", to: "S1", kind: "append-entries-reply", term: 3, success: false },
        { ...appends("S1", 2, [0, 0]), at: 2_000 },
      ],
    ],
  ])("of the kind %s names its section, %s", (kind, section, lines) => {
    const [violation, ...others] = violationsIn(...lines);
    expect(violation).toMatchObject({ kind, section });
    expect(violation?.proof.length).toBeGreaterThan(0);
    expect(others).toEqual([]);
  });

  it("is not found in the first commit index that a leader gives", () => {
    const { commitIndex: _, ...withoutCommit } = says("S1", "leader", 3, [5, 2]);
    expect(violationsIn(withoutCommit, says("S1", "leader", 3, [5, 2], 4))).toEqual([]);
  });

  it("comes with a sentence, and the messages that prove it", () => {
    const [violation] = violationsIn(
      asks("S1", 3, 4, 1),
      answers("S2", "S1", 3, true),
      says("S2", "follower", 3, [3, 2]),
      says("S1", "leader", 3, [4, 1]),
    );

    expect(violation?.sentence).toBe(
      "S2 voted for S1 in term 3, whose log ended with entry 4 of term 1: " +
        "its own had entry 3 of term 2.",
    );

    expect(violation?.proof.map((evidence) => evidenceText(evidence))).toEqual([
      "S1 → S2: request-vote, term 3, lastLogIndex 4, lastLogTerm 1",
      "S2 → S1: request-vote-reply, term 3, granted true",
      "S2: follower, term 3, commitIndex 0, lastLogIndex 3, lastLogTerm 2",
    ]);
  });
});

describe("no rule is broken", () => {
  it.each<[string, readonly Line[]]>([
    [
      "if a vote is repeated",
      [asks("S1", 2), answers("S2", "S1", 2, true), answers("S2", "S1", 2, true)],
    ],
    [
      "if the term of a reply was not set",
      [answers("S2", "S1", 0, true), answers("S2", "S3", 0, true)],
    ],
    [
      "if the voter's log grew after its vote",
      [asks("S1", 3, 4, 1), answers("S2", "S1", 3, true), says("S2", "follower", 3, [9, 3])],
    ],
    [
      "if another candidate won, and sent the voter its entries",
      [
        asks("S1", 3, 4, 1),
        answers("S2", "S1", 3, true),
        appends("S3", 3, [4, 1]),
        { ...says("S2", "follower", 3, [5, 2]), votedFor: "S1" },
      ],
    ],
    [
      "if another cluster has the same names",
      [
        says("S1", "leader", 2, [5, 2], 5),
        { members: ["S1", "S2"] },
        says("S2", "leader", 2, [0, 0]),
      ],
    ],
    [
      "if a leader learned before its election what is committed",
      [says("S1", "follower", 3, [5, 2], 2), says("S1", "leader", 3, [5, 2], 4)],
    ],
    [
      "if a log begins again with a snapshot",
      [says("S2", "follower", 2, [9, 2], 9), says("S2", "follower", 2, [1, 2], 9)],
    ],
    [
      "if a node's role and term are reported apart",
      [says("S1", "leader", 2, [0, 0]), { node: "S2", role: "leader" }, { node: "S2", term: 2 }],
    ],
  ])("%s", (_what, lines) => {
    expect(violationsIn(...lines)).toEqual([]);
  });

  it.each(shortOrLong([1], [1, 2, 3]))(
    "in a simulated cluster with failures, seed %i",
    { tags: "long" },
    (seed) => {
      const violations: Violation[] = [];
      const rules = new RaftRules(
        (violation) => violations.push(violation),
        () => violations.splice(0),
      );

      const reporter = new ClusterReporter({});
      const world = createWorld(setupOf({ seed, autopilot: autopilotFor(PACES.paper) }));
      rules.add(reporter.state(world), instant(0));
      let events = 0;
      let now = world;
      for (let second = 1; second <= 60; second += 1) {
        ({ world: now } = advance(now, seconds(second), { onFact: reporter.onFact }));
        for (const message of reporter.takeMessages(now)) {
          events += 1;
          rules.add(message, instant(second * 1_000));
        }
      }

      expect(violations).toEqual([]);
      expect(events).toBeGreaterThan(1_000);
    },
  );
});
