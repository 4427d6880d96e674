import { expect, it } from "vitest";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { runAddress } from "./run-address.ts";

function written() {
  const environment = new FakeEnvironment();
  const runs: string[] = [];
  return {
    environment,
    addresses: runs,
    address: runAddress(environment, (text) => void runs.push(text)),
  };
}

it("shows a few changes at once, and of a long series the last one soon", () => {
  const { environment, addresses: runs, address } = written();
  for (const text of ["a", "b", "c"]) address.update(text);
  expect(runs).toEqual(["a", "b", "c"]);

  for (let n = 0; n <= 30_000; n += 10) {
    address.update(`${n}`);
    environment.pass(10);
  }
  environment.pass(400);
  expect(runs.at(-1)).toBe("30000");
  expect(runs.length).toBeLessThan(90);
});

it("writes nothing for an unchanged run, one that is too long, or after closing", () => {
  const { environment, addresses: runs, address } = written();
  address.update("a");
  environment.pass(1_000);
  address.update("a");
  address.update(undefined);
  environment.pass(1_000);
  expect(runs).toEqual(["a"]);

  for (let n = 0; n < 20; n += 1) address.update(`${n}`);
  address.close();
  environment.pass(1_000);
  expect(runs.at(-1)).toBe("9");
  expect(environment.timers.size).toBe(0);
});

it("lets a playing run's time wait, but neither an action nor a pause", () => {
  const { environment, addresses: runs, address } = written();
  const updates = [
    ["1", true],
    ["2", true],
    ["crash,3", true],
    ["crash,4", true],
    ["crash,5", false],
  ] as const;
  for (const [text, isPlaying] of updates) {
    address.update(text, isPlaying);
    environment.pass(1_000);
  }

  expect(runs).toEqual(["1", "crash,3", "crash,5"]);
});
