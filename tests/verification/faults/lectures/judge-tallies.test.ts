import { expect, test } from "vitest";
import { faultsOfTally, hasHappened } from "./judge-tallies.ts";
import type { TrueMoment, TruePast } from "./true-past.ts";

const OVERTAKEN = "a later term has overtaken it";

const TRUTH: TruePast = {
  faults: [],
  // Only the candidate knows that c has been added.
  moments: [
    { at: 5_000, voters: ["a", "b"], voterCounts: new Map([["a", 3]]) } as unknown as TrueMoment,
  ],
  events: [{ type: "stood", at: 0, member: "a", term: 2 }],
  votes: [
    {
      at: 1,
      voter: "b",
      candidate: "a",
      term: 2,
      isPreVote: false,
      isGranted: true,
      isCounted: true,
    },
  ],
};

test.each([
  ["ab", "abc", 2, []],
  ["ac", "abc", 2, ["c never granted"]],
  ["a", "abc", 2, ["a vote is missing"]],
  ["ab", "ab", 2, ["the number of voters is wrong"]],
  ["a", "abc", 3, ["it never stood"]],
])("judges the votes of %s among %s in term %i", (yes, all, term, faults) => {
  const ballots = all
    .split("")
    .map((voter) => ({ voter, ...(yes.includes(voter) && { vote: "granted" as const }) }));

  const tally = {
    candidate: "a",
    term,
    ballots,
    granted: yes.length,
    text: "",
    fraction: `${yes.length}/${all.length}`,
  };

  expect([...faultsOfTally({ tally, isPreVote: false, now: 5_000 }, TRUTH, 1_000)]).toEqual(faults);
});

test.each([
  ["abc", []],
  ["ab", ["the number of voters is wrong"]],
])("judges a winner's voters %s, if c has left since the win", (all, faults) => {
  const moments = [
    ...TRUTH.moments,
    { at: 9_000, voterCounts: new Map([["a", 2]]) } as unknown as TrueMoment,
  ];
  const events = [...TRUTH.events, { type: "won", at: 5_000, member: "a", term: 2 } as const];
  const ballots = all.split("").map((voter) => ({ voter }));
  const tally = { candidate: "a", term: 2, ballots, granted: 2, text: "", fraction: "" };
  const reading = { tally, isPreVote: false, now: 9_000 };
  expect([...faultsOfTally(reading, { ...TRUTH, moments, events }, 1_000)]).toEqual(faults);
});

test.each([
  ["a", 2, []],
  ["ac", 2, ["c never granted"]],
  ["a", 3, ["it never stood"]],
])("judges only the marks of a tally without a total: %s in term %i", (yes, term, faults) => {
  const ballots = yes.split("").map((voter) => ({ voter, vote: "granted" as const }));
  const tally = { candidate: "a", term, ballots, granted: yes.length, text: "" };
  expect([...faultsOfTally({ tally, isPreVote: false, now: 5_000 }, TRUTH, 1_000)]).toEqual(faults);
});

test.each([
  ["just won", [{ type: "won", at: 5, member: "a", term: 2 }], 5_000, []],
  ["won long ago", [{ type: "won", at: 5, member: "a", term: 2 }], 10_000, ["its win is old"]],
  ["stands again", [{ type: "entered term", at: 9, member: "a", term: 3 }], 5_000, [OVERTAKEN]],
  ["has been replaced", [{ type: "won", at: 9, member: "b", term: 3 }], 5_000, [OVERTAKEN]],
  [
    "may not be known to be replaced",
    [{ type: "won", at: 4_500, member: "b", term: 3 }],
    5_000,
    [],
  ],
] as const)("judges the ring of a member that %s", (_, later, now, faults) => {
  const tally = { candidate: "a", term: 2, ballots: [], granted: 1, text: "" };
  const truth = { ...TRUTH, events: [...TRUTH.events, ...later] };
  expect([...faultsOfTally({ tally, isPreVote: false, now }, truth, 1_000)]).toEqual(faults);
});

test.each([
  ["refused", "b", true],
  ["refused", "c", false],
  ["split", "b", false],
] as const)("judges the reason %s by %s, if b has only refused", (hindrance, voter, isTrue) => {
  const votes = (TRUTH.votes ?? []).map((vote) => ({ ...vote, isGranted: false }));
  const failure = {
    hindrance,
    candidate: "a",
    voters: [voter],
    term: 2,
    votes: 1,
    needed: 2,
    isCountFinal: false,
  };
  expect(hasHappened(failure, { ...TRUTH, votes }, 5_000)).toBe(isTrue);
});

test.each([
  ["in that term", [{ type: "stood", at: 1, member: "c", term: 2 }], true],
  ["in another term", [{ type: "stood", at: 1, member: "c", term: 3 }], false],
  [
    "and won",
    [
      { type: "stood", at: 1, member: "c", term: 2 },
      { type: "won", at: 2, member: "c", term: 2 },
    ],
    false,
  ],
] as const)("judges a split vote, if a rival stood %s", (_, later, isTrue) => {
  const counts = { votes: 2, needed: 3, isCountFinal: true };
  const failure = {
    hindrance: "split",
    candidate: "a",
    voters: ["c"],
    term: 2,
    ...counts,
  } as const;
  const truth = { ...TRUTH, events: [...TRUTH.events, ...later] };
  expect(hasHappened(failure, truth, 5_000)).toBe(isTrue);
});
