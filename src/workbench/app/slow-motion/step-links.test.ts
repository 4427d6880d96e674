/** Links to a step, by name and by number, in the page's samples and in released recordings. */
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { linkedReplays, numberedSteps } from "#tests/support/app/linked-replays.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { type StepLink, readAddress } from "../browser/index.ts";
import { findStep, hasReached, linkClock, nameSteps } from "./step-links.ts";

const REPLAYS = [
  "src/workbench/app/slow-motion/pfsd-election.ndjson",
  "src/workbench/app/slow-motion/pfsd-partition.ndjson",
  "samples/pfsd.ndjson.gz",
  "tests/fixtures/released/0.1.0-a/demo.ndjson",
  "tests/fixtures/released/0.1.0-a/pfsd-go.ndjson",
  "tests/fixtures/released/0.1.0-a/simulation.ndjson",
  "tests/fixtures/released/0.4.0/demo-etcd.ndjson.gz",
  "tests/fixtures/released/0.4.0/reconnected-leader.ndjson",
].flatMap((path) => {
  const { live } = watchRun(new URL(`../../../../${path}`, import.meta.url));
  return linkedReplays(live, path.replace(/.*\//, ""));
});
const ELECTION = requireValue(REPLAYS[0], "the sample election").steps;
const clock = linkClock(undefined);

function read(value: string): StepLink {
  return requireValue(readAddress(`http://page/?step=${value}`).step, "a step");
}

test("a number opens the step that it opened in the last release", async () => {
  await expect(REPLAYS.map(numberedSteps).join("")).toMatchFileSnapshot("step-links.txt");
});

test("a name opens its step, also after the steps before it have changed", () => {
  for (const { title, steps } of REPLAYS) {
    const links = nameSteps(steps, clock).slice(1).map(read);
    const found = links.map((link) => findStep(steps.slice(1), link, clock));
    expect([title, found]).toEqual([title, [...links.keys()]]);
  }
});

test("a name opens its step in another order, and by a clock that is seconds off", () => {
  const links = nameSteps(ELECTION, clock).map(read);
  const found = links.map((link) =>
    findStep(ELECTION.toReversed(), link, linkClock(undefined, 4_000)),
  );
  expect(found.toReversed()).toEqual([...ELECTION.keys()]);
});

test("names are stored data", () => {
  const write = requireValue(
    REPLAYS.find(({ title }) => title.endsWith("write 13-1")),
    "a write",
  );
  const steps = [...ELECTION.slice(0, 4), ...write.steps.slice(0, 2)];
  expect(nameSteps(steps, clock).join(" ")).toMatchInlineSnapshot(
    `"12176-bt3iy4 14425-vhev5d 14426-pbi8vk 14633-3kzya7 25149-yr31rc 25149-1vjuh94"`,
  );
});

test("a name whose step is gone opens the nearest in time", () => {
  const step = requireValue(ELECTION[3], "a step");
  const found = ELECTION[findStep(ELECTION, read(`${clock(step.at)}-gone`), clock)];
  expect(found && clock(found.at)).toBe(clock(step.at));
});

test("a link waits for a step that is still to come", () => {
  // The timer's step comes second, and has no number.
  const name = nameSteps(ELECTION, clock)[2] ?? "";
  for (const link of [read(name), read("2")]) {
    expect(hasReached(ELECTION.slice(0, 2), link, clock)).toBe(false);
    expect(hasReached(ELECTION.slice(0, 3), link, clock)).toBe(true);
  }
});

test.each(["0", "-1", "1-", "x-1", `${"9".repeat(400)}-a`])("ignores bad step %#", (value) => {
  expect(readAddress(`http://page/?step=${value}`).step).toBeUndefined();
});
