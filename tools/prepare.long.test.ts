import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { folderOf } from "#tests/support/server/temporary.ts";

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");

it.each([
  ["25.9.0", false],
  ["26.0.0", true],
])("Node %s may build: %s", async (version, mayBuild) => {
  const folder = await folderOf({
    "tools/prepare.mjs": read("prepare.mjs"),
    "node_modules/vite/bin/vite.js": "",
    "version.cjs": `Object.defineProperty(process.versions, "node", { value: "${version}" });`,
  });
  const args = ["--require", join(folder, "version.cjs"), join(folder, "tools/prepare.mjs")];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect([status, stderr.includes(`This is Node ${version}.`)]).toEqual([+!mayBuild, !mayBuild]);
});

it("builds for npm start only if a source has changed, or the last build is gone or failed", async () => {
  const folder = await folderOf({
    "tools/prepare.mjs": read("prepare.mjs"),
    "node_modules/vite/bin/vite.js": `console.log("built"); process.exit(Number(process.env.FAIL));`,
    "src/main.ts": "",
    "src/app/other.ts": "",
    "dist/page/index.html": "",
    "dist/server/cli.js": "",
  });

  const builds = (args = ["--if-changed"], FAIL = "0"): boolean =>
    spawnSync(process.execPath, [join(folder, "tools/prepare.mjs"), ...args], {
      encoding: "utf8",
      env: { ...process.env, FAIL },
    }).stdout.includes("built");

  expect([builds([]), builds(), builds([])]).toEqual([true, false, true]);
  writeFileSync(join(folder, "src/main.ts"), "// edited");
  expect([builds(undefined, "1"), builds(), builds()]).toEqual([true, true, false]);
  rmSync(join(folder, "src/app/other.ts"));
  expect([builds(), builds()]).toEqual([true, false]);
  rmSync(join(folder, "dist/server/cli.js"));
  expect(builds()).toBe(true);
});

it("builds nothing for a global install of a built checkout, but always for packing", async () => {
  const folder = await folderOf({
    "tools/prepare.mjs": read("prepare.mjs"),
    "node_modules/vite/bin/vite.js": `console.log("built");`,
    "dist/page/index.html": "",
    "dist/server/cli.js": "",
  });

  const builds = (settings: NodeJS.ProcessEnv): boolean =>
    spawnSync(process.execPath, [join(folder, "tools/prepare.mjs")], {
      env: { ...process.env, ...settings },
    }).stdout.includes("built");

  expect(builds({ npm_config_global: "true" })).toBe(true);
  expect(builds({ npm_config_global: "true" })).toBe(false);
  expect(builds({ npm_command: "pack" })).toBe(true);
});
