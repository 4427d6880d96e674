/** The score of the stories can fail, and the comparison with another commit finds differences. */
import { describe, expect, it } from "vitest";
import { verdictAt } from "../../support/verdicts.ts";
import { breaksLimit } from "../limits.ts";
import { type Answer, answerOf } from "./answer.ts";
import { differencesOf } from "./differences.ts";
import { failuresIn, figuresOf } from "./marks.ts";
import type { Truth } from "./mistakes.ts";
import { plainStreams } from "./plain-streams.ts";
import { reportOf } from "./report.ts";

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
};
const FAULTY: Truth = { ...SOUND, failed: ["a"] };

function withElection(changes: object): Answer {
  return { ...HEALTHY, elections: [{ ...ELECTION, ...changes }] };
}

function kindsOf(before: Answer, after: Answer, truth?: Truth): readonly string[] {
  return differencesOf(before, after, truth).map(({ kind }) => kind);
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

describe("the score of the stories", () => {
  const leaderless = { ...ALARMED, state: "no-leader", leaders: [] };

  it.each<[string, Answer, Answer, Truth]>([
    ["false alarm", HEALTHY, ALARMED, SOUND],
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
  ])("fails for a %s, which a comparison calls new", (kind, before, answer, truth) => {
    const answered = { name: "a story | a wording", answer, truth };
    expect(failuresIn(answered).map((failure) => failure.kind)).toContain(kind);
    expect(figuresOf([answered]).some(breaksLimit)).toBe(true);
    expect(kindsOf(before, answer, truth)).toContain(`new: ${kind}`);
  });

  it("passes a right answer, but not one that only says less", () => {
    const fails = (answer: Answer): boolean =>
      figuresOf([{ name: "a story | a wording", answer, truth: SOUND }]).some(breaksLimit);
    const lesser = [DOUBTING, { ...HEALTHY, leaders: [] }, withElection({ votes: [] })];
    expect(fails(HEALTHY)).toBe(false);
    expect(lesser.map(fails)).toEqual([true, true, true]);
  });

  it("excuses a known mistake, but no other in that stream, and not once it is mended", () => {
    const linesFor = (answer: Answer): readonly string[] =>
      reportOf(
        failuresIn({ name: "all stop during writes | sentences", answer, truth: FAULTY }),
        1,
      );
    expect(linesFor(DOUBTING)).toEqual([]);
    expect(linesFor(HEALTHY)[0]).toBe("fault called healthy (1 input)");
    expect(linesFor(ALARMED)[0]).toContain("mended");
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
