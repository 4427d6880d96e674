/**
 * Installing as people do it: the package and a git address, each watched in a browser; on a Node
 * that is too old; in a checkout with Windows' settings, and globally from there.
 * `npm run verify -- install`, after the build; it needs the npm registry.
 */
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { nodeOf } from "./fetch-node.mjs";
import { watchInstalled } from "./watch-installed.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "raftglass-install-"));
process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
const run = (program, args, cwd, env = process.env) =>
  execFileSync(program, args, { cwd, env, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });

async function installsAndShows(name, address) {
  const home = join(folder, name);
  mkdirSync(home);
  writeFileSync(join(home, "package.json"), "{}\n");
  run("npm", ["install", "--no-audit", "--no-fund", "--allow-git=all", address], home);
  assert.match(run("npx", ["raftglass", "--version"], home), /^\d+\.\d+\.\d+\n$/);
  await watchInstalled(home);
}

function packedFile() {
  const words = ["pack", "--ignore-scripts", "--json", "--pack-destination", folder];
  const [{ filename }] = Object.values(JSON.parse(run("npm", words, ROOT)));
  return join(folder, filename);
}

function refusesOldNode() {
  const { program, problem } = nodeOf(18, folder);
  assert.ok(program !== undefined, problem);

  for (const [script, sentence] of [
    ["dist/server/cli.js", /^Raftglass needs Node [\d.]+ or newer\. This is Node 18\.[\d.]+\n$/],
    ["tools/prepare.mjs", /^Building Raftglass needs Node .* This is Node 18\..*\n$/],
  ]) {
    const { status, stderr } = spawnSync(program, [join(ROOT, script)], { encoding: "utf8" });
    assert.equal(status, 1, script);
    assert.match(stderr, sentence);
  }
}

/** Where git writes Windows' line ends, the checks of the source pass all the same. */
async function windowsCheckoutRuns(checkout) {
  run("git", ["clone", "--quiet", "--config", "core.autocrlf=true", ROOT, checkout], folder);
  cpSync(join(ROOT, "node_modules"), join(checkout, "node_modules"), {
    recursive: true,
    verbatimSymlinks: true,
  });

  run("npm", ["run", "format", "--", "--check"], checkout);
  const begun = performance.now();
  const args = ["start", "--", "--port", "0", "--export-port", "0"];
  const start = spawn("npm", args, { cwd: checkout, detached: true });

  // npm, a shell and the program are one group of processes.
  const group = -(start.pid ?? 0);
  const ended = once(start, "close");
  const stop = () => process.kill(group, "SIGKILL");
  process.once("exit", stop);
  let said = "";
  for await (const text of start.stdout.setEncoding("utf8")) {
    said += text;
    if (/http:\/\/\S+/.test(said)) break;
  }

  assert.match(said, /http:\/\/\S+/, "npm start prints the page's address");
  // `npm install -g .` links to this file, which `npm start` has just built again.
  run(join(checkout, "dist/server/cli.js"), ["--version"], checkout);
  const seconds = ((performance.now() - begun) / 1_000).toFixed(1);
  process.kill(group, "SIGINT");
  await ended;
  process.off("exit", stop);

  return seconds;
}

/** Into a folder of one's own, which needs no root. */
function installsGlobally(checkout) {
  const prefix = join(folder, "global");
  run("npm", ["install", "--no-audit", "--no-fund", "-g", "--prefix", prefix, "."], checkout);
  assert.match(run(join(prefix, "bin/raftglass"), ["--version"], folder), /^\d+\.\d+\.\d+\n$/);
}

await installsAndShows("packed", packedFile());
await installsAndShows("from-git", `git+${pathToFileURL(ROOT).href.replace(/\/$/, "")}`);
refusesOldNode();
const windowsCheckout = join(folder, "windows");
const seconds = await windowsCheckoutRuns(windowsCheckout);
installsGlobally(windowsCheckout);
const npm = run("npm", ["--version"], folder).trim();
console.log(`Installs from git and globally with npm ${npm} on Node ${process.versions.node}.`);
console.log(`Refuses Node 18 in a sentence, and starts in ${seconds} s.`);
