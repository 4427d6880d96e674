import { expect, test } from "vitest";
import { instant } from "../../../../core/base/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";
import { NO_FILTER, filterExplanations } from "./explanation-filter.ts";

const explanation = (
  at: number,
  kind: TimedExplanation["kind"],
  uuid: string,
): TimedExplanation => ({
  at: instant(at),
  kind,
  uuid,
  text: `${kind} of ${uuid}`,
});
const EXPLANATIONS = [
  explanation(1, "election-started", "a"),
  explanation(2, "vote-refused", "b"),
  explanation(3, "election-won", "a"),
];

test("the newest explanation comes first", () => {
  expect(filterExplanations(EXPLANATIONS, NO_FILTER).map(({ at }) => at)).toEqual([3, 2, 1]);
});

test("kind and node are chosen together", () => {
  expect(
    filterExplanations(EXPLANATIONS, { kind: undefined, uuid: "a" }).map(({ at }) => at),
  ).toEqual([3, 1]);
  expect(
    filterExplanations(EXPLANATIONS, { kind: "election-won", uuid: "a" }).map(({ at }) => at),
  ).toEqual([3]);
  expect(filterExplanations(EXPLANATIONS, { kind: "vote-refused", uuid: "a" })).toEqual([]);
});

test("the same sentence of the same instant is listed once", () => {
  expect(filterExplanations([...EXPLANATIONS, ...EXPLANATIONS], NO_FILTER)).toHaveLength(3);
});
