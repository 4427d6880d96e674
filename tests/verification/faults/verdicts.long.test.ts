/** The aims for verdicts hold on stored runs of real processes, and on simulated runs. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { shortOrLong } from "../../support/core/long.ts";
import { SEED } from "../../support/core/seed.ts";
import { describeMistakes, rowsOf } from "./aims.ts";
import { type Run, readRun } from "./saved-run.ts";
import { drawSchedule } from "./schedule.ts";
import { type Score, scoreRun } from "./score.ts";
import { SIMULATED_KINDS, runSimulated } from "./simulated-run.ts";
import { trueSeconds } from "./truth.ts";
import { visibleNamesIn } from "../../support/server/visible-names.ts";

const STORED = "tests/verification/faults/runs";
const CUTS = "dist/faults/cuts";

function simulated(seed: number): Run {
  const schedule = drawSchedule({ seed, lengthMs: 180_000, kinds: SIMULATED_KINDS });
  const observed = runSimulated(schedule, seed);
  return { ...observed, name: `simulated-${seed}`, seed, seconds: trueSeconds(observed) };
}

async function expectAims(runs: readonly Run[]): Promise<void> {
  const scores: Score[] = [];
  for (const run of runs) scores.push(await scoreRun(run));
  const rows = rowsOf(scores);
  const missed = rows.flatMap(({ kind, isMet }) => (isMet ? [] : kind));
  const texts: string[] = [];
  for (const score of scores) texts.push(...(await describeMistakes(score, missed, CUTS)));
  expect(texts.join("\n\n")).toBe("");

  for (const { kind, total } of rows) {
    if (kind === "calledHealthy" || kind === "falseAlarm") expect(total).toBeGreaterThan(50);
  }
}

describe("the verdicts under random faults", () => {
  it("meet the aims on stored runs of hashicorp/raft", async () => {
    const folders = visibleNamesIn(STORED).filter((name) => name !== "README.md");
    await expectAims(folders.map((name) => readRun(join(STORED, name))));
  });

  it("meet the aims on simulated runs", async () => {
    await expectAims(Array.from({ length: shortOrLong(4, 40) }, (_, run) => simulated(SEED + run)));
  });
});
