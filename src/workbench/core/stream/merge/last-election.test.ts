/** A viewer comes after a real partition, in which hosts 2, 3 and 4 elected host-2 without 1 and 5. */
import { expect, it } from "vitest";
import { mergeRun } from "#tests/support/pfsd-runs.ts";

const HEALED_AT = 45_000;

function openLate(hosts: number[], faults: { diesAt?: number }[] = []) {
  const { past, dialled, frames } = mergeRun("partition-a", { hosts, faults, opensAt: HEALED_AT });
  expect(frames[0]?.at).toBeLessThan(HEALED_AT + 100);
  return {
    hasVotes: past?.frames.some(({ wire }) => wire.includes("request-vote")),
    dialled: dialled.map((url) => Number(/(\d):/.exec(url)?.[1])),
  };
}

it.each([1, 5])("takes the election that host %i missed from the winner", (first) => {
  expect(openLate([first, 4, 3, 2])).toEqual({ hasVotes: true, dialled: [first, 2] });
});

it("asks nobody else if the watched exporter saw the election", () => {
  expect(openLate([3, 2, 5])).toEqual({ hasVotes: true, dialled: [3] });
});

it("begins with the watched exporter's past if the winner's exporter is gone", () => {
  expect(openLate([5, 2], [{}, { diesAt: 0 }])).toEqual({ hasVotes: false, dialled: [5, 2] });
});
