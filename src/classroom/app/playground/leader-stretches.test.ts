import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import type { TimedExplanation } from "../simulation-view.ts";
import { stretchesOf } from "./leader-stretches.ts";

const won = (at: number, uuid: string, term: number): TimedExplanation => ({
  at: instant(at),
  kind: "election-won",
  uuid,
  text: "",
  term,
});
const ended = (at: number, uuid: string, kind: "stopped" | "stepped-down"): TimedExplanation => ({
  at: instant(at),
  kind,
  uuid,
  text: "",
});

function band(explanations: readonly TimedExplanation[], played: number): readonly string[] {
  return stretchesOf(explanations, played).map(
    ({ from, to, leaders }) =>
      `${from}-${to}: ${leaders.map(({ uuid, term }) => uuid + term).join(" ")}`,
  );
}

test("two lead until the older one steps down, and nobody after the run has been played", () => {
  const all = [won(1, "a", 1), won(9, "b", 2), ended(11, "a", "stepped-down")];
  expect(band(all, 4)).toEqual(["1-4: a1"]);
  expect(band(all, 20)).toEqual(["1-9: a1", "9-11: a1 b2", "11-20: b2"]);
});

test("nobody leads after the leader's crash, and a follower's changes nothing", () => {
  const all = [won(1, "a", 1), ended(2, "c", "stopped"), ended(5, "a", "stopped"), won(8, "b", 2)];
  expect(band(all, 9)).toEqual(["1-5: a1", "5-8: ", "8-9: b2"]);
});

test("a leader that goes on into another term is still one leader", () => {
  expect(band([won(1, "a", 1), won(3, "a", 2)], 5)).toEqual(["1-3: a1", "3-5: a2"]);
});
