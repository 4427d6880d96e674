/** Real worker threads, with a script in place of a check's bundle. */
import { expect, it } from "vitest";
import { Workers } from "./workers.ts";

/** A task may wait until another opens the gate, which takes a second worker. */
const SCRIPT = `
  import { parentPort } from "node:worker_threads";
  parentPort.on("message", ({ name, gate }) => {
    if (name === "throws") throw new Error("broken");
    if (name === "waits") Atomics.wait(gate, 0, 0);
    if (name === "opens") {
      Atomics.store(gate, 0, 1);
      Atomics.notify(gate, 0);
    }
    parentPort.postMessage(name.toUpperCase());
  });`;

async function resultsOf(...names: readonly string[]): Promise<readonly string[]> {
  const gate = new Int32Array(new SharedArrayBuffer(4));
  const tasks = names.map((name) => ({ name, gate }));
  const results: string[] = [];
  await new Workers((task: { name: string }) => task.name).run(
    `data:text/javascript,${encodeURIComponent(SCRIPT)}`,
    tasks,
    (result, { name }) => results.push(`${name} ${result}`),
  );
  return results;
}

it("gives the results in the order of the tasks, although the first finishes late", async () => {
  const results = await resultsOf("waits", "passes", "opens");
  expect(results).toEqual(["waits WAITS", "passes PASSES", "opens OPENS"]);
});

it("fails if a task throws", async () => {
  await expect(resultsOf("passes", "throws", "passes")).rejects.toThrow("broken");
});
