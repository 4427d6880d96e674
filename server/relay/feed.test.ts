import { expect, it } from "vitest";
import { NOON, carriedBy, problem, stateWith } from "#tests/support/core/problem-fixture.ts";
import { RelayFeed } from "./feed.ts";

const UP = "leader follower follower";

it("a viewer who missed frames learns which problems last, ended or were taken back", () => {
  const feed = new RelayFeed({ name: "r", exporter: () => ({ connected: true }) });
  const quota = problem("quota", "", 0);
  const behind = problem("behind", "c", 10, 900);
  const wrong = problem("crash", "b", 20);
  feed.addFrame(Buffer.from(stateWith(1_000, UP, quota, behind, wrong)), 50);
  const withdrawn = { type: "state", data: {}, ts: NOON + 2_000, problems: [{ id: wrong.id }] };
  feed.addFrame(Buffer.from(JSON.stringify(withdrawn)), 1_050);

  expect(carriedBy(feed.state(4_050))).toEqual({
    ts: NOON + 5_000,
    problems: [{ id: wrong.id }, quota, behind],
  });

  expect(carriedBy(feed.state(3_600_050)).problems).toEqual([{ id: wrong.id }, quota]);
  feed.startNewEpoch();
  expect(carriedBy(feed.state(3_600_050))).toEqual({});
});
