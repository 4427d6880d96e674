import { expect, it } from "vitest";
import { alternate } from "../bench/alternate.ts";
import { MOST_ROUNDS, type Pair, slowdownOf } from "../bench/slowdown.ts";
import { judgeAmount, judgeDelay, judgeRatio, results } from "../bench/targets.ts";
import { type Outcome, isFailure } from "../bench/verdicts.ts";

it.each<[string, number[], string]>([
  ["the same cost", [1, 1.02, 0.97, 1], "ok"],
  ["less than a tenth more", [1.08, 1.09, 1.08, 1.09], "ok"],
  ["over a tenth more", [1.12, 1.13, 1.12, 1.13], "slower"],
  ["a noisy gain", [0.4, 0.6, 0.5, 0.7], "ok"],
  ["too few rounds", [2, 2, 2], "unclear"],
  ["one disturbed round", [1, 1, 3, 1], "unclear"],
  ["noise that could hide a slowdown", [0.7, 1.4, 0.8, 1.3], "unclear"],
  ["a delay without end", [Infinity, Infinity, Infinity, Infinity], "slower"],
  ["a missing figure", [1, NaN], "not measured"],
])("%s, %j, is %s", (_, ratios, expected) => {
  // The machine gets slower with each round.
  const pairs = ratios.map((ratio, round): Pair => [ratio * 2 ** round, 2 ** round]);
  expect(slowdownOf(pairs).verdict).toBe(expected);
});

async function compare(bench: (isOurs: boolean) => void) {
  const sides: string[] = [];
  let last: Outcome = [];
  const outcomes = alternate((side) => {
    sides.push(side);
    bench(side === "ours");
    return Promise.resolve(results.length > 0 ? results.splice(0) : "crashed");
  });
  for await (const outcome of outcomes) last = outcome;
  return { sides, verdict: last === "crashed" ? last : last[0]?.verdict };
}

it.each<[string, string, (value: number) => void]>([
  ["a delay", "slower", (n) => judgeDelay("row", n, 100)],
  ["a cost, and its peer", "slower", (n) => judgeRatio("row", [n, "ms/s"], [n, "peer"])],
  ["a rate", "ok", (n) => judgeRatio("row", [n, "/s"], [1, "peer"])],
  ["a pace", "ok", (n) => judgeRatio("row", [n, "ms/s"], [1, "peer"], ["≥", 1])],
  ["only wall time", "ok", (n) => judgeRatio("row", [n, "ms", 1], [1, "peer"])],
  ["processor time", "slower", (n) => judgeRatio("row", [1, "/s", n], [1, "peer"], ["≥", 1])],
  ["memory within its limit", "ok", (n) => judgeAmount("row", [n, "MB"], ["≤", 2])],
  ["memory beyond its limit", "limit broken", (n) => judgeAmount("row", [n, "MB"], ["<", 2])],
])("doubling %s is %s", async (_, expected, bench) => {
  const { verdict } = await compare((isOurs) => bench(isOurs ? 2 : 1));
  expect(verdict).toBe(expected);
});

it("the sides take turns to go first, and stop when the result is clear", async () => {
  const { sides } = await compare(() => judgeDelay("row", 1, 1));
  expect(sides.join(" ")).toBe("theirs ours ours theirs theirs ours ours theirs");
});

it("a crash ends the comparison", async () => {
  expect(await compare(() => undefined)).toEqual({ sides: ["theirs"], verdict: "crashed" });
});

it("a comparison that stays unclear ends, and only a clear slowdown fails", async () => {
  let runs = 0;
  const { sides, verdict } = await compare(() => {
    runs += 1;
    judgeDelay("row", 1 + (runs % 2), 1);
  });
  expect([sides.length / 2, verdict]).toEqual([MOST_ROUNDS, "unclear"]);
  expect([isFailure("unclear"), isFailure("slower")]).toEqual([false, true]);
});

it.each([
  [1, "ok"],
  [4 / 3, "slower"],
])(
  "if each run is off by up to a fifth, %f times the cost is nearly always %s",
  async (cost, expected) => {
    let state = 1;
    const noise = (): number => {
      state = (state * 48_271) % 2_147_483_647;
      return 0.8 + (0.4 * state) / 2_147_483_647;
    };

    let right = 0;
    for (let trial = 0; trial < 1_000; trial++) {
      const { verdict } = await compare((isOurs) =>
        judgeDelay("row", (isOurs ? cost : 1) * noise(), 1),
      );
      if (verdict === expected) right += 1;
    }

    expect(right).toBeGreaterThanOrEqual(980);
  },
);
