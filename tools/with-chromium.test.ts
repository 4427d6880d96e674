import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { folderOf } from "#tests/support/server/temporary.ts";

const TOOL = fileURLToPath(new URL("with-chromium.mjs", import.meta.url));
/** A program that is there for certain: the tool asks no more of a Chromium that was chosen. */
const PROGRAM = process.execPath;

function run(script: string, chromium: string) {
  const env = { ...process.env, RAFTGLASS_CHROMIUM: chromium };
  const args = [TOOL, process.execPath, "--eval", script];
  return spawnSync(process.execPath, args, { env, encoding: "utf8" });
}

describe("with-chromium", () => {
  it("runs the command with the path of the Chromium that was chosen", () => {
    const { status, stdout } = run("console.log(process.env.RAFTGLASS_CHROMIUM)", PROGRAM);
    expect([status, stdout]).toEqual([0, `${PROGRAM}\n`]);
  });

  it("ends as the command does", () => {
    expect(run("process.exit(42)", PROGRAM).status).toBe(42);
  });

  it("says so when the chosen path is no program, and runs nothing", () => {
    const { status, stdout, stderr } = run("console.log('ran')", "/nowhere/chromium");
    expect([status, stdout]).toEqual([1, ""]);
    expect(stderr).toMatch(/^RAFTGLASS_CHROMIUM names \/nowhere\/chromium, which is no program\./);
  });
});

/** Runs the tool as a user without root or a browser. `installer` stands for Playwright's command. */
async function runWithoutBrowser(installer: string): Promise<SpawnSyncReturns<string>> {
  const cwd = await folderOf({
    "tool.mjs": readFileSync(TOOL, "utf8"),
    "bare.cjs": `const fs = require("node:fs");
      fs.accessSync = (path) => fs.statSync(path === "downloaded" ? path : "missing");
      process.getuid = () => 1000;`,
    "node_modules/@playwright/test/index.js": `exports.chromium = { executablePath: () => "downloaded" };`,
    "node_modules/@playwright/test/cli.js": installer,
  });

  const env = { ...process.env, RAFTGLASS_CHROMIUM: "", CHROMIUM_PATH: "" };
  const command = [process.execPath, "--print", "process.env.RAFTGLASS_CHROMIUM"];
  const args = ["--require", join(cwd, "bare.cjs"), "tool.mjs", ...command];
  return spawnSync(process.execPath, args, { cwd, env, encoding: "utf8" });
}

describe("without a browser, with-chromium", () => {
  it("has Playwright download one", async () => {
    const { status, stdout } = await runWithoutBrowser(
      `require("node:fs").writeFileSync("downloaded", "");`,
    );
    expect([status, stdout]).toEqual([0, "downloaded\n"]);
  });

  it("says how to get one if the download fails", async () => {
    const { status, stdout, stderr } = await runWithoutBrowser("process.exit(1);");
    expect([status, stdout]).toEqual([1, ""]);
    expect(stderr).toMatch(/need a Chromium: install .*npx playwright install/);
  });
});
