import { expect, it } from "vitest";
import { breaksLimit, missesAim } from "../../limits.ts";
import { type JudgedLecture, figuresOf } from "./figures.ts";

const FLAWLESS: JudgedLecture = {
  source: "demo",
  isApart: false,
  mistakes: [],
  claims: 100,
  cards: 10,
  finalCards: { shown: 10, wrong: 0 },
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
    figuresOf(
      Array.from({ length: 100 }, (_, index) => ({
        ...FLAWLESS,
        ...all,
        ...(index < count && flaw),
      })),
    )
      .filter(missesAim)
      .map(({ what }) => what);

  expect(missedWith(most)).toEqual([]);
  expect(missedWith(most + 1)).toEqual([expect.stringContaining(name)]);
});

it.each<[string, number, JudgedLecture["source"], Partial<JudgedLecture>]>([
  ["overlapping: final cards", 57, "pfsd", { finalCards: { shown: 10, wrong: 1 } }],
  ["the demo: final cards", 23, "demo", { finalCards: { shown: 10, wrong: 1 } }],
  ["the demo: without", 57, "demo", { mistakes: [WRONG] }],
  ["other sources", 103, "pfsd", { mistakes: [WRONG] }],
  ["winners", 3, "demo", { mistakes: [{ ...WRONG, kind: "winners" }] }],
  ["splits", 23, "demo", { splits: { watched: 1, told: 0 } }],
  ["faults that", 207, "demo", { coverage: { staged: 10, told: 9 } }],
  ["requests", 0, "demo", { mistakes: [{ ...WRONG, kind: "clients" }] }],
  ["cards for", 46, "demo", { cards: 20 }],
])(
  "lets the limit for %s bear %i flaws in 230 lectures, and no more",
  (name, most, source, flaw) => {
    const brokenWith = (count: number): readonly string[] =>
      figuresOf(
        Array.from({ length: 230 }, (_, index) => ({
          ...FLAWLESS,
          source,
          ...(index < count && flaw),
        })),
      )
        .filter(breaksLimit)
        .map(({ what }) => what);

    expect(brokenWith(most)).toEqual([]);
    expect(brokenWith(most + 1)).toEqual([expect.stringContaining(name)]);
  },
);
