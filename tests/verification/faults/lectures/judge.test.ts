/** Shows that the judge of lectures accepts a true account, and finds each kind of mistake. */
import { expect, it } from "vitest";
import { type Claim, isSpell } from "./claims.ts";
import { judgeClaim } from "./judge-claims.ts";
import { PictureJudge } from "./judge-pictures.ts";
import { FAULTS, type Lecture, drawLecture, shortestLecture } from "./lecture.ts";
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
    finalCards: { shown: 2, wrong: 0 },
    faults: 2,
    coverage: { staged: 2, told: 2 },
    splits: { watched: 1, told: 1 },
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

it("counts the final cards that tell of faults which never were", () => {
  const { truth, delayMs } = play({ ...LECTURE, faults: [] });
  const { finalCards } = scoreLecture({ truth, delayMs, viewers: played.viewers });
  expect(finalCards).toEqual({ shown: 2, wrong: 2 });
});

it("doesn't let silence win", () => {
  const { viewers } = play({ ...LECTURE, faults: [] });
  const { mistakes, coverage, splits } = scoreLecture({
    truth: played.truth,
    delayMs: played.delayMs,
    viewers,
  });

  const untold = mistakes
    .filter(({ kind }) => kind === "untold")
    .map(({ text }) => text.split(" ")[0]);
  expect(untold).toEqual(expect.arrayContaining(["freeze", "won"]));
  expect(coverage).toEqual({ staged: 2, told: 0 });
  expect(splits).toEqual({ watched: 1, told: 0 });
});

it("finds a step that hides the live graph's cut", () => {
  const viewed = new ViewedPage(played.viewers[0]!.stream);
  const judge = new PictureJudge(viewed.page, played);
  for (const at of [9_000, 10_000, 11_000]) {
    viewed.show(at);
    judge.noteLiveCut(at);
  }

  const { sides = [] } = claims.filter(isSpell).find(({ type }) => type === "split")!;
  const step = { from: 10_000, until: 10_000, sides, arrows: [] };
  expect([...judge.faultsOfStep(step)]).toEqual([]);
  expect([...judge.faultsOfStep({ ...step, sides: [] })]).toEqual([
    "the live graph's cut is missing",
  ]);
});

it("dates a change of members by its proposal or its effect, and by nothing between", () => {
  const faults: Lecture["faults"] = [
    { kind: "freeze", target: "majority", from: 1_000, until: 2_500, choice: 1 },
    { kind: "remove", target: "follower", from: 1_250, until: 9_000, choice: 0 },
  ];

  const { truth } = play({ ...LECTURE, faults, lengthMs: 5_000 });
  const members = [truth.faults[1]!.members[0]!] as const;
  const hearing = { truth, delayMs: 300, now: 5_000, watchedAt: () => undefined };
  expect(
    [1_250, 1_900, 2_750].map((from) => judgeClaim({ type: "removed", members, from }, hearing)),
  ).toEqual([undefined, "mistimed", undefined]);
});

it("draws faults 10 s apart", () => {
  const { faults } = drawLecture(3, { isApart: true });
  const rests = faults.slice(1).map(({ from }, index) => from - faults[index]!.until);
  expect(new Set(rests)).toEqual(new Set([10_000]));
});

it("restarts members during an outage", () => {
  const outage = drawLecture(3).faults.slice(FAULTS);
  const shift = outage[0]!.from - 1_000;

  const faults = outage.map((each) => ({
    ...each,
    from: each.from - shift,
    until: each.until - shift,
  }));

  const { moments } = play({ ...LECTURE, faults, lengthMs: 20_000 }).truth;
  const leaderless = moments.filter(({ at, claimants }) => at > 0 && claimants.length === 0);
  expect([...new Set(leaderless.map(({ running }) => running.length))]).toEqual([1, 2, 3]);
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
