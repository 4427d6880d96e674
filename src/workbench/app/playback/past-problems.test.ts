import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { problem, stateWith } from "#tests/support/core/problem-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import { appStateAt } from "./app-state-at.ts";
import { allProblems, ongoingProblems } from "../store/index.ts";

const UP = "leader follower follower";

function page() {
  const { store, ...rest } = fakePage();
  const kinds = (at?: number): string[] => {
    const state = store.getState();
    const shown = at === undefined ? state : appStateAt(state, instant(at));
    return ongoingProblems(shown).map(({ kind }) => kind);
  };
  return { ...rest, store, kinds };
}

it("a problem lasts from its beginning to its end, however late they are reported", () => {
  const { advance, kinds } = page();
  advance(0, stateWith(0, UP));
  advance(2_000, stateWith(2_000, UP, problem("quota", "", 1_000)));
  expect([kinds(), kinds(999), kinds(1_000)]).toEqual([["quota"], [], ["quota"]]);
  advance(4_000, stateWith(4_000, UP, problem("quota", "", 1_000, 3_000)));
  expect([kinds(), kinds(2_999), kinds(3_000)]).toEqual([[], ["quota"], []]);
});

it("a repeated problem keeps its beginning, and the same problems are the same list", () => {
  const { advance, store } = page();
  advance(1_003, stateWith(1_000, UP, problem("quota", "", 500)));
  advance(2_040, stateWith(2_000, UP, problem("quota", "", 500)));
  expect(allProblems(store.getState())).toMatchObject([{ from: 503 }]);
  expect(ongoingProblems(store.getState())).toBe(ongoingProblems(store.getState()));
});

it("without a connection problems are last known, and a new one must repeat them", () => {
  const { advance, store, kinds, inbox } = page();
  const quota = problem("quota", "", 0);
  const behind = problem("behind", "c", 500);
  advance(1_000, stateWith(1_000, UP, quota, behind));
  advance(2_000, "lost");
  advance(9_000);
  expect(kinds()).toEqual(["quota", "behind"]);
  inbox.onStatus({ type: "open", at: instant(9_000) });
  advance(9_100, stateWith(9_100, UP, behind));
  expect([kinds(), kinds(5_000)]).toEqual([["behind"], ["quota", "behind"]]);
  expect(allProblems(store.getState())[0]).toMatchObject({ until: 2_000, cutOff: true });
});

it("a recording that is played in a loop does not begin with the problems of its end", () => {
  const { advance, kinds } = page();
  advance(5_000, stateWith(5_000, UP, problem("quota", "", 4_000)));
  advance(6_000, stateWith(0, UP));
  advance(6_001);
  expect(kinds()).toEqual([]);
});
