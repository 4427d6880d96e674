/** One seed decides everything: the page in Chromium has the same traces as the command in Node. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { openGroup } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { runText } from "#classroom/app/simulation.text.ts";

const PROGRAM = fileURLToPath(new URL("../../dist/server/cli.js", import.meta.url));
const WORLDS = JSON.parse(
  readFileSync(new URL("../support/worlds.json", import.meta.url), "utf8"),
) as readonly string[];
/** The exit code of `raftglass sim` where a property fell, as it may with a broken rule. */
const FELL = 4;

interface Simulated {
  readonly hash: string;
  /** As in a link to it. */
  readonly run: string;
}

async function simulate(world: string): Promise<Simulated> {
  const words = [PROGRAM, "sim", "--json", ...world.split(" ")];
  const { stdout } = await promisify(execFile)(process.execPath, words).catch(
    (error: { readonly code: unknown; readonly stdout: string }) => {
      if (error.code === FELL) return error;
      throw error;
    },
  );
  return JSON.parse(stdout) as Simulated;
}

test("raftglass sim has the same traces as the page", async ({ page, raftglass }) => {
  test.slow();
  for (const world of WORLDS) {
    const { run, hash } = await simulate(world);
    await page.goto("about:blank");
    await raftglass.visit(`#run=${run}`);
    await openGroup(page, "run");
    await page.getByRole("button", { name: runText.computeHash }).click();
    await expect(page.getByRole("code"), world).toHaveText(hash);
  }
});
