/** Scenes that were once told falsely, and false words that the oracle must notice. */
import { expect, it } from "vitest";
import type { Habits } from "./habits.ts";
import { findLookTimes, judgeScene } from "./oracle.ts";
import { buildScene } from "./scene.ts";
import { type Told, watch } from "./watch.ts";

const WAKES: Habits = {
  story: "leader freezes",
  traffic: "all",
  current: "n1",
  exporter: "beside",
  end: "never",
  viewer: "during",
  candidate: "listed",
  votes: "omitted",
  replies: "none",
  spelling: "words",
  beat: 1_500,
  size: 9,
  timeout: "long",
  wakes: "calling",
  noise: "writes",
};
const STAYS_SILENT: Habits = { ...WAKES, story: "leader dies", wakes: "quietly", size: 3 };
const NO_TRAFFIC: Habits = {
  ...STAYS_SILENT,
  traffic: "none",
  end: "inactive at timeout",
  viewer: "before",
  votes: "reported",
};

function play(habits: Habits) {
  const scene = buildScene(habits, 1);
  const told = watch(scene.frames, findLookTimes(scene));
  const mistakesWith = (other: Partial<Told>) =>
    judgeScene(scene, { ...told, ...other }).mistakes.map(({ what }) => what);
  return { scene, told, mistakesWith };
}

it("says that the old leader came back, and that it is silent again", () => {
  const { told, mistakesWith } = play(WAKES);
  expect(told.cards.join()).toContain("n0 came back and still claimed to lead, though n1 led");
  expect(told.cards.join()).toContain("n0 is still silent, although it is listed as leader");
  expect(mistakesWith({})).toEqual([]);
});

it("gives a lower bound for an outage that only a report dates", () => {
  const { told, mistakesWith } = play(NO_TRAFFIC);
  expect(told.cards).toEqual([expect.stringMatching(/^No leader for \d+\sms or longer: n0 went/)]);
  expect(mistakesWith({})).toEqual([]);
  expect(mistakesWith({ outages: [{ ms: 34, bound: "", text: "" }] })).toEqual([
    "an outage that is dated from a report is no lower bound",
  ]);
});

it("notices a listed leader whose silence no card tells", () => {
  const { mistakesWith } = play(STAYS_SILENT);
  expect(mistakesWith({})).toEqual([]);
  expect(mistakesWith({ cards: [] })).toEqual(["a listed leader's silence is not told"]);
});

it.each([
  ["n0 became leader while it was unreachable.", "the old leader is taken for the new one"],
  ["n1 still claims to lead", "the new leader is taken for the old one"],
  ["n2 went down", "a member went down without a report"],
  ["after n0 stopped answering.", "a member stops answering after it was reported down"],
])("notices the words %j", (text, mistake) => {
  const { scene, mistakesWith } = play(NO_TRAFFIC);
  expect(mistakesWith({ said: new Map([[text, scene.endAt]]) })).toEqual([mistake]);
});

it.each(["reports no member as down", 'reports n2 in the unknown state "down"'])(
  "notices that status %j beside a member in the state “down”",
  (withUnknownState) => {
    const { mistakesWith } = play(NO_TRAFFIC);
    expect(mistakesWith({ withUnknownState })).toEqual(["an unknown state is misread"]);
  },
);
