import { expect, it } from "vitest";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { decodeRun, encodeRun, seconds } from "#classroom/core/simulation/index.ts";
import { SETUP, opened } from "#tests/support/app/simulation-opened-fixture.ts";

const CAPTIONS = [
  { at: 2_000_333, text: "one" },
  { at: 5_000_777, text: "two" },
];
const CRASH = { type: "crash", node: 1 } as const;
const RUN = encodeRun({
  setup: SETUP,
  actions: [{ at: seconds(4), action: CRASH }],
  until: seconds(6),
  captions: CAPTIONS,
});

function atFirstCaption() {
  const simulation = opened();
  simulation.controls.openRun(RUN);
  simulation.environment.pass(10_000);
  return simulation;
}

it("stops at exactly each caption, at any speed, and keeps the whole run in its link", () => {
  const { environment, controls, view } = atFirstCaption();
  expect([view().playing, view().state.at, view().runText]).toEqual([false, 2_000.333, RUN]);
  controls.setSpeed(100);
  controls.play();
  environment.pass(10_000);
  expect([view().playing, view().state.at, view().runText]).toEqual([false, 5_000.777, RUN]);
});

it("acts after the caption in view, and saves the run whose later captions that drops", () => {
  const { environment, controls, view } = atFirstCaption();
  controls.act(CRASH);
  environment.pass(100);
  expect(decodeRun(view().runText ?? "")).toMatchObject({
    value: { actions: [{ at: 2_000_334 }], captions: [CAPTIONS[0]] },
  });
  controls.openSavedRun(requireValue(view().savedRuns[0], "it was saved").id);
  environment.pass(100);
  expect(view().runText).toBe(RUN);
});

it("takes captions while its past is in view", () => {
  const { environment, controls, view } = atFirstCaption();
  controls.viewPast({ at: instant(1_000), playing: false });
  environment.pass(100);
  const captions = [{ at: seconds(1), text: "earlier" }, ...CAPTIONS];
  controls.setCaptions(captions);
  environment.pass(100);
  expect(view().state.at).toBe(1_000);
  expect(decodeRun(view().runText ?? "")).toMatchObject({ value: { captions, until: seconds(6) } });
});
