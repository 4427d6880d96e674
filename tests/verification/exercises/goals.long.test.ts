import { expect, test } from "vitest";
import { EXERCISES, type Exercise, Judge, allows } from "#classroom/core/exercises/index.ts";
import { type Action, encodeRun } from "#classroom/core/simulation/index.ts";
import { shortOrLong } from "../../support/core/long.ts";
import { type PlayedRun, WEIGHTS, studentsOf } from "./random-presses.ts";
import { STATEMENTS } from "./statements.ts";

const RUNS = shortOrLong(60, 2_000);

/** A goal must be right with any action under which Raft keeps its promises. */
const SAFE = (Object.keys(WEIGHTS) as Action["type"][]).filter(
  (type) => type !== "wipe-disk" && type !== "break-rules",
);

/** When the first action happened that was not allowed, or was the autopilot's. */
function spoiledAt(exercise: Exercise, { run, facts }: PlayedRun): number | undefined {
  const own = new Set(run.actions.map(({ action }) => action));
  return facts.find(
    (fact) =>
      fact.type === "acted" && !(own.has(fact.action) && allows(exercise, fact.action.type)),
  )?.at;
}

test.each(EXERCISES)("$id is done exactly when its task is fulfilled", (exercise) => {
  const play = studentsOf(exercise);
  const disagreements: string[] = [];
  const lenient = { ...exercise, alsoAllows: SAFE };
  const counts = { done: 0, open: 0, refused: 0 };
  for (let seed = 1; seed <= RUNS; seed++) {
    const played = play(seed);
    const fulfilled = STATEMENTS[exercise.id]?.(played);
    for (const variant of [exercise, lenient]) {
      const judgement = new Judge(variant).follow(played.run);
      const judged = judgement?.type === "done" ? judgement.at : judgement?.type;
      const spoiled = spoiledAt(variant, played);
      const isRefused = spoiled !== undefined && spoiled <= (fulfilled ?? Infinity);
      const stated = isRefused ? "refused" : (fulfilled ?? "open");
      if (judgement !== undefined) counts[judgement.type]++;
      if (judgement?.type === "open") expect(judgement.missing, `seed ${seed}`).toMatch(/^\S.*\.$/);
      if (judged === stated) continue;

      const link = `#exercise=${exercise.id}/${encodeRun(played.run)}`;
      disagreements.push(`seed ${seed}: judged ${judged}, stated ${stated}: ${link}`);
    }
  }

  expect(disagreements).toEqual([]);
  // Agreement proves little unless all verdicts are common.
  expect(Math.min(...Object.values(counts))).toBeGreaterThanOrEqual((2 * RUNS) / 20);
});
