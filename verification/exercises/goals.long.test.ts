import { expect, test } from "vitest";
import { EXERCISES, Judge } from "../../src/core/teach/exercises/index.ts";
import { encodeRun } from "../../src/core/teach/simulation/index.ts";
import { shortOrLong } from "../../testing/core/long.ts";
import { studentsOf } from "./random-presses.ts";
import { STATEMENTS } from "./statements.ts";

const RUNS = shortOrLong(30, 2_000);

test.each(EXERCISES)("$id is done exactly when its task is fulfilled", (exercise) => {
  const play = studentsOf(exercise);
  const disagreements: string[] = [];
  let done = 0;
  for (let seed = 1; seed <= RUNS; seed++) {
    const played = play(seed);
    const judgement = new Judge(exercise).follow(played.run);
    const judged = judgement?.type === "done" ? judgement.at : judgement?.type;
    const stated = STATEMENTS[exercise.id]?.(played) ?? "open";
    if (judgement?.type === "done") done++;
    if (judgement?.type === "open") expect(judgement.missing, `seed ${seed}`).toMatch(/^\S.*\.$/);
    if (judged === stated) continue;
    const link = `#exercise=${exercise.id}/${encodeRun(played.run)}`;
    disagreements.push(`seed ${seed}: judged ${judged}, stated ${stated}: ${link}`);
  }
  expect(disagreements).toEqual([]);
  // Agreement proves little unless both verdicts are common.
  expect(Math.min(done, RUNS - done)).toBeGreaterThanOrEqual(RUNS / 20);
});
