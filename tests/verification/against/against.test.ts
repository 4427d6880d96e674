/** The comparison with another commit can fail, and no entry of `accepted.json` excuses a false claim. */
import { describe, expect, it } from "vitest";
import { verdictAt } from "../../support/verdicts.ts";
import { type Answer, answerOf } from "./answer.ts";
import { differencesOf } from "./differences.ts";
import type { Truth } from "./mistakes.ts";
import { plainStreams } from "./plain-streams.ts";
import { type Acceptance, reportOf } from "./report.ts";
import { outdatedIn } from "./stored.ts";

const INPUT = "a story | a wording";
const ELECTION = { winner: "b", at: "01-01T10:00:00.000Z", candidates: ["b"], votes: ["c for b"] };
const HEALTHY: Answer = {
  exits: { status: 0, history: 0 },
  state: "healthy",
  leaders: ["b"],
  leaderships: [{ name: "b" }],
  elections: [ELECTION],
  problems: [],
};
const DOUBTING: Answer = { ...HEALTHY, exits: { status: 3, history: 0 }, state: "unknown" };
const ALARMED: Answer = {
  ...HEALTHY,
  exits: { status: 4, history: 0 },
  state: "degraded",
  problems: [{ kind: "unreachable", members: ["a"] }],
};
const SOUND: Truth = {
  voters: 3,
  failed: [],
  leader: "b",
  leaders: ["b"],
  candidates: ["b"],
  votes: ["c for b", "a against b"],
  areRepliesUnsure: false,
};
const FAULTY: Truth = { ...SOUND, failed: ["a"] };

function withElection(changes: object): Answer {
  return { ...HEALTHY, elections: [{ ...ELECTION, ...changes }] };
}

function kindsOf(before: Answer, after: Answer, truth?: Truth): readonly string[] {
  return differencesOf(before, after, truth).map(({ kind }) => kind);
}

/** Whether the change passes with an entry that lists all its kinds, and has these other fields. */
function passes(before: Answer, after: Answer, truth: Truth, entry: Partial<Acceptance> = {}) {
  const found = differencesOf(before, after, truth).map((each) => ({ ...each, input: INPUT }));
  const kinds = found.map(({ kind }) => kind);
  return reportOf(found, [{ reason: "Why.", kinds, inputs: [INPUT], ...entry }], 3).passes;
}

describe("the differences between two answers", () => {
  it.each<[string[], Answer]>([
    [[], HEALTHY],
    [["exit code of status 0 → 3", "state healthy → unknown"], DOUBTING],
    [["exit code of history 0 → crash"], { ...HEALTHY, exits: { status: 0, history: "crash" } }],
    [["status: leaders replaced"], { ...HEALTHY, leaders: ["a"] }],
    [["leadership: until added"], { ...HEALTHY, leaderships: [{ name: "b", until: 5 }] }],
    [["election dropped", "election added"], withElection({ winner: "a" })],
    [["election: votes dropped"], withElection({ votes: [] })],
    [["election: at under a second later"], withElection({ at: "01-01T10:00:00.900Z" })],
    [["election: at earlier"], withElection({ at: "01-01T09:59:00.000Z" })],
    [["problem unreachable added"], { ...HEALTHY, problems: ALARMED.problems }],
  ])("have the kinds %j", (kinds, after) => {
    expect(kindsOf(HEALTHY, after)).toEqual(kinds);
  });

  it("are none if both builds make the same mistake", () => {
    expect(kindsOf(ALARMED, ALARMED, SOUND)).toEqual([]);
  });

  it("include an unrelated change beside a correction", () => {
    expect(kindsOf(HEALTHY, { ...ALARMED, elections: [] }, FAULTY)).toEqual([
      "corrected: missed fault",
      "corrected: fault called healthy",
      "election dropped",
    ]);
  });

  it("are read from what the commands print", () => {
    const election = { atMs: 7, winner: "b", votes: [{ from: "a", for: "b", granted: false }] };
    const answer = answerOf({
      status: { code: 4, output: '{"status":{"state":"degraded","leaders":["b"]}}' },
      history: { code: 0, output: JSON.stringify({ elections: [election] }) },
      check: { crash: "TypeError" },
    });

    expect(answer).toMatchObject({
      exits: { status: 4, history: 0, check: "crash" },
      state: "degraded",
      elections: [{ at: 7, winner: "b", votes: ["a against b"] }],
    });
  });
});

describe("accepting a difference", () => {
  const leaderless = { ...ALARMED, state: "no-leader", leaders: [] };

  it.each<[string, Answer, Answer, Truth]>([
    ["false alarm", HEALTHY, ALARMED, SOUND],
    ["false alarm", HEALTHY, ALARMED, { ...SOUND, areRepliesUnsure: true }],
    ["false outage", ALARMED, { ...ALARMED, state: "no-writes" }, FAULTY],
    ["false blame", HEALTHY, ALARMED, { ...SOUND, failed: ["c"] }],
    ["false leader", HEALTHY, { ...HEALTHY, leaders: ["a"] }, SOUND],
    ["false leadership", HEALTHY, withElection({ winner: "a" }), SOUND],
    [
      "false candidate",
      withElection({ candidates: ["a"] }),
      withElection({ candidates: ["c"] }),
      SOUND,
    ],
    ["false vote", HEALTHY, withElection({ votes: ["a for b"] }), SOUND],
    ["missed fault", ALARMED, DOUBTING, FAULTY],
    ["fault called healthy", DOUBTING, HEALTHY, FAULTY],
    [
      "missed loss of the leader",
      leaderless,
      { ...leaderless, state: "unknown" },
      { ...FAULTY, leader: undefined },
    ],
  ])("is impossible for a new %s", (kind, before, after, truth) => {
    expect(kindsOf(before, after, truth)).toContain(`new: ${kind}`);
    expect(passes(before, after, truth)).toBe(false);
  });

  it("is needed and possible for a missed fault with sampled or guessed replies", () => {
    const truth = { ...FAULTY, areRepliesUnsure: true };
    expect(passes(ALARMED, DOUBTING, truth)).toBe(true);
    expect(passes(ALARMED, DOUBTING, truth, { kinds: [] })).toBe(false);
  });

  it.each<[Partial<Acceptance>, boolean]>([
    [{}, true],
    [{ inputs: ["a story | *"] }, true],
    [{ inputs: ["* | a wording"] }, true],
    [{ inputs: ["* | *"] }, false],
    [{ inputs: ["another story | *"] }, false],
    [{ kinds: ["exit code of status 0 → 3"] }, false],
    [{ reason: " " }, false],
  ])("in which less is said, with %j: %s", (entry, expected) => {
    expect(passes(HEALTHY, DOUBTING, SOUND, entry)).toBe(expected);
  });

  it("may cover all streams for a correction", () => {
    expect(passes(ALARMED, HEALTHY, SOUND, { inputs: ["* | *"] })).toBe(true);
  });
});

describe("the stored answers", () => {
  it("must be renewed for a changed input or a new stream, but not for a new fixture", () => {
    const stored = { commit: "c", names: ["same", "changed"], answers: { same: HEALTHY } };
    const inputs = ["same", "changed", "fixture", "stream"].map((name) => ({
      name,
      files: [],
      commands: [],
      digest: name,
      ...(name === "stream" && { truth: SOUND }),
    }));
    expect(outdatedIn(stored, inputs).map(({ name }) => name)).toEqual(["changed", "stream"]);
  });
});

describe("a written stream", () => {
  const write = (name: string) =>
    plainStreams(1)
      .find((each) => each.name === name)!
      .write();

  it("has its wording, no extension, and the truth of its story", () => {
    const { recording, truth } = write("a candidate is refused | an argument");
    expect(recording).toContain("VoteGranted(false)");
    expect(recording).not.toMatch(/vote-refused|raft\\"|payload|outcome/);
    expect(truth.leader).toBeUndefined();
    expect(truth.candidates).toHaveLength(1);
    expect(truth.votes.filter((vote) => vote.includes("against"))).toHaveLength(truth.voters - 2);
    expect(verdictAt(recording)).toMatchObject({ code: 4, state: "no-leader" });
  });
});
