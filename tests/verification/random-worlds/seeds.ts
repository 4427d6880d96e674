/** Checks many random worlds on several cores, and prints violations as they are found. */

import { Workers } from "../workers.ts";
import type { CheckOptions } from "./options.ts";
import { type SeedResult, checkSeed } from "./seed.ts";

const PROGRESS_INTERVAL_MS = 10_000;

const WORKERS = new Workers(({ seed, steps }: { seed: number; steps: number }) =>
  checkSeed(seed, steps, false),
);

/** Returns true when no property was violated. */
export async function checkSeeds(
  { seeds, from, steps, workers }: CheckOptions,
  bundle: string,
): Promise<boolean> {
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1_000;
  let done = 0;
  let total = 0;
  let violations = 0;
  let reportedAt = started;

  const take = (checked: SeedResult): void => {
    done++;
    total += checked.steps;
    if (checked.report !== undefined) {
      violations++;
      console.log(checked.report);
    }
    if (performance.now() - reportedAt < PROGRESS_INTERVAL_MS) return;
    reportedAt = performance.now();
    console.error(`${done} of ${seeds} seeds, ${total} steps, ${seconds().toFixed(0)} s`);
  };

  const tasks = Array.from({ length: seeds }, (_, index) => ({ seed: from + index, steps }));
  await WORKERS.run(bundle, tasks, take, workers);
  const each = (seconds() * 1e6) / Math.max(1, total);

  console.log(
    `${done} seeds, ${total} steps in ${seconds().toFixed(0)} s (${each.toFixed(1)} µs each): ` +
      `${violations === 0 ? "nothing fell" : `something fell with ${violations} seeds`}.`,
  );

  return violations === 0;
}
