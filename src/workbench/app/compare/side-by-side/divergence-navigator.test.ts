import { expect, it } from "vitest";
import { DivergenceFinder } from "./divergence-navigator.ts";
import {
  FakeScheduler,
  NOON,
  type RolesAt,
  recording,
  createPaneFixture,
} from "#tests/support/app/pair-fixture.ts";

async function journalOf(roles: readonly RolesAt[]) {
  const session = await createPaneFixture().open(recording(NOON, roles));
  return { journal: session.journal, from: 0, to: session.liveTime() };
}

const STATES = Array.from({ length: 100 }, (_, n): RolesAt => [
  n,
  n % 2 === 0 ? "leader" : "follower",
]);

async function slicesOf(lookMs: number): Promise<number> {
  const slices = new FakeScheduler(lookMs);
  let looked = 0;
  const both = [await journalOf(STATES), await journalOf(STATES)] as const;
  const finder = new DivergenceFinder(both, 0, slices, () => {
    looked += 1;
  });
  while (!finder.isDone) slices.pass();
  return looked;
}

it("ends a slice after a single thing that took as long as a slice may", async () => {
  const things = 2 * STATES.length;
  expect(await slicesOf(10)).toBeGreaterThan(things - 2);
  // And takes many of them that are short.
  expect(await slicesOf(1)).toBeLessThan(things / 6);
});
