/**
 * Pins the order of the steps in the replays of the recorded fixtures. Old links give a step's
 * number (`?election=…&step=3`), so a step that is added, dropped or moved sends them to
 * another one. Steps are described by their messages and roles, so their words may change freely.
 *
 * After adding a fixture, run this file with `-u`, which must only add lines. If it changes a line,
 * restore the order, or say in the changelog which links now open at another step.
 */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { linkedReplays, numberedSteps } from "#tests/support/app/linked-replays.ts";

const FIXTURES = new URL("../../../../tests/fixtures/exporter-runs/", import.meta.url);
const SUFFIX = ".ndjson.gz";

test("links to a step of a recorded election or write keep their step", async () => {
  const files = readdirSync(FIXTURES).filter((file) => file.endsWith(SUFFIX));
  const lines = files.toSorted().flatMap((file) => {
    const name = file.slice(0, -SUFFIX.length);
    const { live } = watchRun(name);
    return linkedReplays(live, name).map(numberedSteps);
  });
  await expect(lines.join("")).toMatchFileSnapshot("step-order.txt");
});
