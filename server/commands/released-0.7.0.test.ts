/** Opens the samples in tests/fixtures/released/0.7.0. No sentence or inferred time is compared. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";

const FOLDER = fileURLToPath(new URL("../../tests/fixtures/released/0.7.0/", import.meta.url));

async function answer(command: string, file: string): Promise<{ code: number; json: unknown }> {
  const { code, out } = await runCommand([command, FOLDER + file, "--json"]);
  return { code, json: JSON.parse(out) };
}

test.each(["recorded.ndjson", "base64-frames.ndjson"])("%s has its election", async (file) => {
  expect(await answer("check", file)).toMatchObject({
    code: 0,
    json: { frames: 7, messages: 15, refusals: 0, nodes: 3, leaders: 2, wrong: 0 },
  });

  const history = await answer("history", file);
  expect(history.json).toMatchObject({
    leaders: [
      { name: "node-1", term: 1 },
      { name: "node-2", term: 2, from: expect.stringMatching(/^202[67]-/) as unknown },
    ],
    elections: [
      { term: 2, winner: "node-2", votes: [{ from: "node-3", for: "node-2", granted: true }] },
    ],
  });

  expect(JSON.stringify(history)).not.toContain("MADEUP");
});

test.each([
  ["no-replies", 3, { unchecked: ["majority", "replies", "logs", "commits"] }],
  ["slow-replies", 0, { unchecked: ["logs", "commits"] }],
  ["slow-replies-stop", 4, {}],
  ["object-replies-stop", 4, {}],
])("the status of %s is %i", async (name, code, json) => {
  expect(await answer("status", `${name}.ndjson.gz`)).toMatchObject({ code, json });
});
