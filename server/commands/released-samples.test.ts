/** Opens the samples of 0.5.0, 0.8.0 and 0.9.0. The counts and hashes are those of each release. */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { inflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { createTrace, decodeRun, replay } from "#classroom/core/simulation/index.ts";
import { runCommand } from "#tests/support/server/run-command.ts";

const FOLDER = "tests/fixtures/released/";

/** What follows the `=` in the link's fragment. */
function valueIn(file: string): string {
  const link = readFileSync(FOLDER + file, "utf8").trim();
  return link.replace(/^.*#\w+=/, "");
}

test.each([
  ["0.5.0/demo-clients.ndjson.gz", 277, 3],
  ["0.8.0/blanks-and-gaps.ndjson", 15, 5],
  ["0.8.0/demo.ndjson.gz", 153, 3],
  ["0.9.0/demo.ndjson.gz", 153, 3],
])("%s has its %i frames, and both leaders", async (file, frames, nodes) => {
  const { out } = await runCommand(["check", FOLDER + file, "--json"]);
  expect(JSON.parse(out)).toMatchObject({ frames, nodes, refusals: 0, leaders: 2 });
});

test.each([
  ["0.5.0/link-election-step.txt", "etcd-2"],
  ["0.5.0/link-write-step.txt", "etcd-1"],
  ["0.8.0/link-recording.txt", "node-2"],
  ["0.9.0/link-recording.txt", "node-2"],
])("%s holds every frame, and %s leads last", async (file, leader) => {
  const text = inflateRawSync(Buffer.from(valueIn(file), "base64url")).toString();
  const ask = async (command: string): Promise<unknown> =>
    JSON.parse((await runCommand([command, "-", "--json"], { input: Readable.from([text]) })).out);

  const frames = text.match(/^\[[\d.]+,"[fk]"/gm)!.length;
  expect(await ask("check")).toMatchObject({ frames, nodes: 3, refusals: 0, wrong: 0 });
  const { leaders } = (await ask("history")) as { leaders: readonly { name: string }[] };
  expect(leaders.at(-1)?.name).toBe(leader);
});

test.each(["0.8.0", "0.9.0"])("the run in a link of %s has each event as it was", (release) => {
  const run = decodeRun(valueIn(`${release}/link-run.txt`));
  if (!run.ok) throw new Error(run.error);
  const trace = createTrace();
  replay(run.value, { onFact: trace.onFact });
  expect(trace.hash()).toBe("6e43fcae353f68633e603282ad306a6bcbb996ee4afabeda88c792a907343e65");
});

test("the exercise that was handed in with 0.5.0 is done", async () => {
  const { code, out } = await runCommand(["sim", "--judge", `${FOLDER}0.5.0/link-late-commit.txt`]);
  expect(code, out).toBe(0);
});
