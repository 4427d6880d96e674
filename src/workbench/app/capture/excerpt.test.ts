import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { NOON, carriedBy, problem, stateWith } from "#tests/support/core/problem-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import { excerptOf } from "./excerpt.ts";
import { RecentFrames, liveKeyframe } from "./recorded-line.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

const UP = "leader follower follower";

it("an excerpt and a capture keep problems that were reported outside of them", async () => {
  const { store, live, advance } = fakePage();
  const quota = problem("quota", "", 500);
  const behind = problem("behind", "c", 2_500, 4_500);
  advance(1_000, stateWith(1_000, UP, problem("crash", "b", 0, 900), quota));
  advance(5_000, stateWith(5_000, UP, behind));
  const timeRange = { from: instant(2_000), to: instant(3_000) };
  const excerpt = await excerptOf(store.getState(), new RecentFrames(false), timeRange);
  const read = parseRecording(excerpt?.text ?? "");

  expect(read.ok && carriedBy(read.value.frames[0]?.wire)).toEqual({
    ts: NOON + 2_000,
    problems: [quota, { ...behind, until: undefined }],
  });

  expect(carriedBy(liveKeyframe(live))).toEqual({ ts: NOON + 5_000, problems: [quota] });
});
