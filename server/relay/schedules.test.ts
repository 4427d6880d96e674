import { expect, test } from "vitest";
import { runSchedule } from "#tests/support/relay/schedule.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const SCHEDULES = shortOrLong(50, 10_000);

test(`what the relay promises holds through ${SCHEDULES} random schedules`, async ({
  annotate,
}) => {
  const sums = { slow: 0, resumed: 0, lost: 0, epochs: 0, frames: 0 };
  for (let seed = 1; seed <= SCHEDULES; seed += 1) {
    const outcome = runSchedule(seed);
    expect(outcome.breaches, `seed ${seed}`).toEqual([]);
    for (const name of Object.keys(sums) as (keyof typeof sums)[]) sums[name] += outcome[name];
  }

  // Otherwise nothing was tried.
  for (const [name, sum] of Object.entries(sums)) {
    expect(sum, `${name} in ${SCHEDULES} schedules`).toBeGreaterThan(SCHEDULES / 4);
  }

  await annotate(JSON.stringify(sums));
}, 600_000);
