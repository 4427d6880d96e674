import { expect, it } from "vitest";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { startPolling } from "./polled-cluster.ts";

/** Lets everything happen that waits for a promise. */
async function settled(): Promise<void> {
  for (let tick = 0; tick < 10; tick += 1) await Promise.resolve();
}

it("asks at the same pace however fast the answers are, and waits for no slow one", async () => {
  const clock = createManualClock();
  const askedAt: number[] = [];
  const updatedAt: number[] = [];
  let answer = (): void => {};

  const stop = startPolling({
    everyMs: 100,
    clock,
    poll: () => {
      askedAt.push(clock.now());
      return [
        Promise.resolve(),
        new Promise<void>((resolve) => {
          answer = resolve;
        }),
      ];
    },
    onUpdate: () => void updatedAt.push(clock.now()),
  });
  for (const _ of [1, 2, 3]) {
    clock.advance(10);
    answer();
    await settled();
    clock.advance(90);
    await settled();
  }

  expect(askedAt).toEqual([0, 100, 200, 300]);
  expect(updatedAt).toEqual([10, 110, 210]);

  // Now one does not answer any more.
  for (const _ of [1, 2, 3]) {
    await settled();
    clock.advance(50);
  }

  expect(updatedAt.slice(3)).toEqual([350, 450]);
  clock.advance(10);

  // Its late answer is reported at once.
  answer();
  await settled();
  expect(updatedAt.slice(5)).toEqual([460]);
  stop();
  clock.advance(1_000);
  answer();
  await settled();
  expect(updatedAt).toHaveLength(6);
  expect(clock.waiting).toBe(0);
});
