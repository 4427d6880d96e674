import { expect, it } from "vitest";
import { type JudgedLecture, aimText, aimsOf } from "./aims.ts";

const FLAWLESS: JudgedLecture = {
  source: "demo",
  isApart: false,
  mistakes: [],
  claims: 100,
  cards: 10,
  faults: 10,
  coverage: { staged: 10, told: 10 },
  splits: { watched: 1, told: 1 },
};
const WRONG = { kind: "wrong", viewer: "late", text: "" } as const;

it.each<[string, number, Partial<JudgedLecture>, Partial<JudgedLecture>]>([
  [
    "10 s apart",
    0,
    { isApart: true, mistakes: [WRONG] },
    { mistakes: [{ ...WRONG, viewer: "first" }] },
  ],
  ["winners", 0, {}, { mistakes: [{ ...WRONG, kind: "winners" }] }],
  ["splits", 6, {}, { splits: { watched: 1, told: 0 } }],
  ["the demo", 3, {}, { mistakes: [WRONG] }],
  ["other sources", 20, { source: "pfsd" }, { mistakes: [WRONG] }],
  ["requests", 0, {}, { mistakes: [{ ...WRONG, kind: "clients" }] }],
  ["cards", 20, {}, { cards: 20 }],
])("lets the aim for %s bear %i flaws in 100 lectures, and no more", (name, most, all, flaw) => {
  const missedWith = (count: number): readonly string[] =>
    aimsOf(
      Array.from({ length: 100 }, (_, index) => ({
        ...FLAWLESS,
        ...all,
        ...(index < count && flaw),
      })),
    )
      .filter(({ isMissed }) => isMissed)
      .map(({ what }) => what);
  expect(missedWith(most)).toEqual([]);
  expect(missedWith(most + 1)).toEqual([expect.stringContaining(name)]);
});

it("says which aims a run can't measure", () => {
  expect(aimText(aimsOf([FLAWLESS])[0]!)).toMatch(/10 s apart.*not measured +aim: 0$/);
});
