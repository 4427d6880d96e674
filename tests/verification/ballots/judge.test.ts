/** The judge of the ballot table notices a cell, a verdict and a reason that are false. */
import { expect, it } from "vitest";
import type { BallotColumn } from "#workbench/app/ballots/ballots-picture.ts";
import { sceneTrial } from "./grid.ts";
import { type Screen, judge } from "./judge.ts";
import { Score } from "./score.ts";

/** n0 dies, and n1 wins with the votes of n2, n3 and n4. */
const TRIAL = sceneTrial(
  {
    story: "leader dies",
    traffic: "none",
    current: "nobody",
    exporter: "beside",
    end: "inactive at once",
    viewer: "during",
    candidate: "listed",
    votes: "reported",
    replies: "none",
    spelling: "ping",
    beat: 50,
    size: 5,
    timeout: "long",
    wakes: "quietly",
    noise: "none",
  },
  1,
);

function mistakesWith(spoil: (screen: Screen) => Screen, trial = TRIAL): readonly string[] {
  return [...new Score().add(judge(trial, spoil)).keys()].toSorted();
}

function withColumns(spoil: (column: BallotColumn) => Partial<BallotColumn>) {
  return ({ table, sentence }: Screen): Screen => ({
    sentence,
    table: table && {
      ...table,
      columns: table.columns.map((each) => ({ ...each, ...spoil(each) })),
    },
  });
}

it("passes the page", () => {
  const score = new Score();
  expect([...score.add(judge(TRIAL))]).toEqual([]);
  expect([...score.read]).toEqual(expect.arrayContaining(["cell: for another", "verdict: wins"]));
});

it("notices a vote for the wrong member", () => {
  const spoil = withColumns(({ cells }) => ({
    cells: cells.map((cell) => (cell.look === "voted" ? { ...cell, word: "n0" } : cell)),
  }));
  expect(mistakesWith(spoil)).toEqual(["cell: for another"]);
});

it("notices votes and a win that are ahead of the picture", () => {
  let last: Screen["table"];
  mistakesWith((screen) => {
    last = screen.table;
    return screen;
  });

  const early = mistakesWith(({ table, sentence }) => ({ table: table && last, sentence }));
  expect(early).toEqual(expect.arrayContaining(["cell: for another", "verdict: wins"]));
});

it("notices a verdict with too many votes, and one that denies the win", () => {
  const miscounted = withColumns(({ rest }) => ({ rest: rest.replace("4 votes,", "5 votes,") }));
  expect(mistakesWith(miscounted)).toEqual(["verdict: the winner's votes"]);

  const denied = withColumns(({ lead }) => ({ lead: lead.replace("Voting", "No winner") }));
  expect(mistakesWith(denied)).toEqual(["verdict: no winner"]);
});

it("notices false reasons", () => {
  const sentence = "n0 stepped down: n1 answered with the newer term 2. n2 refused to vote for n1.";
  expect(mistakesWith((screen) => ({ ...screen, sentence }))).toEqual([
    "reason: a step-down, by a member",
    "reason: refusals",
  ]);
});

it("reads the claims that no run stages", () => {
  const spoil = withColumns(({ cells }) => ({
    cells: cells.map((cell) => (cell.look === "voted" ? { ...cell, before: "lost, for" } : cell)),
    rest: ", until it was deposed by a higher term",
  }));
  const sentence =
    "Unlike in Raft, a pfsd leader refuses to vote, and stays. " +
    "Unlike in Figure 2, etcd ignores candidates while it has a leader.";
  expect(mistakesWith((screen) => ({ ...spoil(screen), sentence }))).toEqual([
    "cell: a lost vote",
    "reason: a leader that stays",
    "reason: candidates that are ignored",
    "verdict: until it was deposed",
  ]);
});

it("fails on words that it can't read", () => {
  const spoil = withColumns(({ rest }) => ({ rest: `${rest}, by a whisker` }));
  expect(
    mistakesWith((screen) => ({ ...spoil(screen), sentence: "n0 stepped down: who knows." })),
  ).toEqual([
    "reason: words that the judge can't read",
    "verdict: words that the judge can't read",
  ]);
});
