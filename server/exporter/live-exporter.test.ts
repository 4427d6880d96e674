import { expect, it } from "vitest";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { paceUpdates } from "./live-exporter.ts";

/** When the update after one of 5 s begins, while so many lines come every 10 ms. */
function nextUpdateWith(linesPerStep: number): number | undefined {
  const clock = createManualClock();
  const lines = { lineCount: 0 };
  const updates: number[] = [];
  const stop = paceUpdates(lines, clock, () => {
    if (updates.push(clock.now()) === 1) clock.sleep(5_000);
  });
  for (let step = 0; step < 1_000; step += 1) {
    lines.lineCount += linesPerStep;
    clock.advance(10);
  }

  stop();
  expect(clock.waiting).toBe(0);
  return updates[1];
}

it("a new line does not wait because the logs before it took long", () => {
  expect(nextUpdateWith(1)).toBe(5_100);
});

it("a backlog gets half of the time to come in", () => {
  expect(nextUpdateWith(1_000)).toBe(10_000);
});
