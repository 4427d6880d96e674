/** Shows that the judge of lectures accepts a true account, and finds each kind of mistake. */
import { expect, it } from "vitest";
import { type Claim, isSpell } from "./claims.ts";
import { judgeClaim } from "./judge-claims.ts";
import { type Lecture, drawLecture, shortestLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { scoreLecture } from "./score.ts";
import { ViewedPage } from "./surfaces.ts";

/** In the demo, the leader is split off, and its successor is frozen during the split. */
const LECTURE: Lecture = {
  ...drawLecture(3),
  faults: [
    { kind: "split", target: "leader", from: 2_000, until: 22_000, choice: 0 },
    { kind: "freeze", target: "leader", from: 12_000, until: 32_000, choice: 0 },
  ],
  lengthMs: 40_000,
};
const played = play(LECTURE);
const claims = new ViewedPage(played.viewers[0]!.stream)
  .cardsAt(40_000)
  .flatMap((card) => card.claims);

it("finds no mistake in what the page says, and one card for each fault", () => {
  expect(scoreLecture(played)).toMatchObject({
    mistakes: [],
    cards: 2,
    faults: 2,
    coverage: { staged: 2, told: 2 },
  });
});

it.each<[string, Claim["type"], object]>([
  ["wrong", "split", { sides: [["n1"], ["n2", "n3", "n4", "n5"]] }],
  ["mistimed", "split", { from: 12_000 }],
  ["mistimed", "split", { until: 12_000 }],
  ["mistimed", "no leader", { until: 11_000 }],
  ["wrong", "won", { rounds: { count: 5, since: 2_000, begin: 2_000 } }],
  ["wrong", "lost", { lost: { how: "went inactive" } }],
])("calls %s a claim of type %s with %j", (ruling, type, change) => {
  const claim = claims.find((each) => each.type === type)!;
  expect(
    judgeClaim({ ...claim, ...change }, { ...played, now: 40_000, watchedAt: () => undefined }),
  ).toBe(ruling);
});

it.each([
  ["n2", "n3", undefined],
  ["n3", "n2", "wrong"],
  [undefined, "n2", undefined],
  [undefined, "n3", "wrong"],
])("holds `out of reach` of %s, watched at %s, against that link", (other, watched, ruling) => {
  const cuts = new Set(["n1 n2"]);
  const moments = played.truth.moments.map((each) => ({ ...each, running: each.voters, cuts }));
  const split = claims.filter(isSpell).find(({ type }) => type === "split")!;
  const claim: Claim = { ...split, type: "out of reach", members: ["n1"], other };
  const truth = { ...played.truth, moments };
  expect(judgeClaim(claim, { ...played, truth, now: 40_000, watchedAt: () => watched })).toBe(
    ruling,
  );
});

it("doesn't let silence win", () => {
  const { viewers } = play({ ...LECTURE, faults: [] });
  const { mistakes, coverage } = scoreLecture({
    truth: played.truth,
    delayMs: played.delayMs,
    viewers,
  });
  const untold = mistakes
    .filter(({ kind }) => kind === "untold")
    .map(({ text }) => text.split(" ")[0]);
  expect(untold).toEqual(expect.arrayContaining(["freeze", "won"]));
  expect(coverage).toEqual({ staged: 2, told: 0 });
});

it("shrinks a lecture to the faults that it takes", () => {
  const hasFreeze = ({ faults }: Lecture): boolean => faults.some(({ kind }) => kind === "freeze");
  expect(shortestLecture(drawLecture(1), hasFreeze).faults).toMatchObject([{ kind: "freeze" }]);
});

it.each([
  ["a new member that lags is on the larger side", 7_704, 2],
  ["a follower freezes during an election, and its own stream is watched", 7_622, 3],
])("finds no mistake when %s", (_, seed, count) => {
  const lecture = drawLecture(seed);
  const faults = lecture.faults.slice(0, count);
  const lengthMs = Math.max(...faults.map(({ until }) => until)) + 12_000;
  expect(scoreLecture(play({ ...lecture, faults, lengthMs })).mistakes).toEqual([]);
});
