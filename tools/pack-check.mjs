/**
 * The published package, tried as a stranger would: packed, installed into an empty folder without
 * a registry, and run with `npx`. `npm run verify -- package`, after the build.
 */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { WebSocket } from "ws";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
/** What may be in the package. */
const PACKED = [
  /^package\.json$|^LICENSE$|^(README|CHANGELOG|SECURITY|bench\/README)\.md$/,
  /^(clients|docs|deploy|samples|dist\/(server|page|exporter))\/[^.]/,
];
/** What npm runs on the machine of whoever installs the package. */
const INSTALL_SCRIPTS = new Set(["preinstall", "install", "postinstall"]);
/** Every licence that we bundle, except Zlib, has these words. A mere name or link doesn't. */
const DISCLAIMER = /\bAS\s+IS\b/;
const ZLIB_DISCLAIMER = "provided 'as-is'";
/** The file that a relative link or an image in Markdown leads to. */
const LINKED_FILE = /(?<=\]\()(?!\w+:)[^)#]+/g;
const WAIT_MS = 180_000;

if (!existsSync(join(ROOT, "dist/server/cli.js")) || !existsSync(join(ROOT, "dist/page"))) {
  console.error("There is nothing to pack. Run `npm run build` first.");
  process.exit(1);
}

const folder = mkdtempSync(join(tmpdir(), "raftglass-pack-"));
process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
const late = setTimeout(() => {
  console.error(`The package did not come to an end within ${WAIT_MS / 1_000} s.`);
  process.exit(1);
}, WAIT_MS);

/** Nothing answers there: whatever wants a registry fails at once. */
const NOWHERE = "http://127.0.0.1:9/";
const env = { ...process.env, npm_config_registry: NOWHERE, npm_config_offline: "true" };
const IS_WINDOWS = process.platform === "win32";
/** On Windows, npm and npx are batch files, which only a shell can start. */
const withoutShell = (program, words) => [
  process.execPath,
  [join(dirname(process.env.npm_execpath), `${program}-cli.js`), ...words],
];
const run = (program, words, cwd) =>
  execFileSync(...withoutShell(program, words), {
    cwd,
    env,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "pipe"],
  });

const packing = ["pack", "--ignore-scripts", "--json", "--pack-destination", folder];
// npm 12 prints an object with the package's name as its key, and older versions print a list.
const [packed] = Object.values(JSON.parse(run("npm", packing, ROOT)));
const strange = packed.files
  .map(({ path }) => path)
  .filter((path) => !PACKED.some((known) => known.test(path)));
assert.deepEqual(strange, [], "the package holds what is served, and nothing else");
for (const file of ["pfsd/export.go", "pfsd/exportapi/page_files.go", "hashicorp/transport.go"]) {
  const isPacked = packed.files.some(({ path }) => path === `dist/exporter/${file}`);
  assert.ok(isPacked, `the package has the exporter's ${file}`);
}

const home = join(folder, "empty");
const installed = join(home, "node_modules/raftglass");
mkdirSync(home);
writeFileSync(join(home, "package.json"), "{}\n");
run("npm", ["install", "--no-audit", "--no-fund", join(folder, packed.filename)], home);
const beside = readdirSync(join(home, "node_modules")).filter((name) => !name.startsWith("."));
assert.deepEqual(beside, ["raftglass"], "it installs nothing else");
const about = JSON.parse(readFileSync(join(installed, "package.json"), "utf8"));
for (const kind of ["dependencies", "optionalDependencies", "peerDependencies"]) {
  assert.deepEqual(about[kind] ?? {}, {}, `it has no ${kind}`);
}
for (const file of [about.types, "clients/export-api/schema.json", "samples/exporter.mjs"]) {
  assert.ok(existsSync(join(installed, file)), `the authors of exporters get ${file}`);
}
// Links to headings are checked in the checkout, by docs-links.test.ts.
const deadLinks = packed.files
  .filter(({ path }) => path.endsWith(".md"))
  .flatMap(({ path }) => {
    const targets = readFileSync(join(installed, path), "utf8").match(LINKED_FILE) ?? [];
    return targets
      .filter((target) => !existsSync(join(installed, dirname(path), target)))
      .map((target) => `${path}: ${target}`);
  });
assert.deepEqual(deadLinks, [], "its pages link only to files that it has");
const bundled = ["page", "server"].flatMap((part) => {
  const text = readFileSync(join(installed, "dist", part, "licenses.md"), "utf8");
  const withoutTerms = text
    .split(/^## (?=\S+ - \d)/m)
    .slice(1)
    .filter(
      (entry) =>
        !DISCLAIMER.test(entry) || (/^.*\bZlib\b/.test(entry) && !entry.includes(ZLIB_DISCLAIMER)),
    )
    .map((entry) => entry.split("\n")[0]);

  assert.deepEqual(
    withoutTerms,
    [],
    `the ${part} has each licence's text (tools/license-texts.ts)`,
  );

  // A package may have two: "(MIT AND Zlib)".
  return Array.from(text.matchAll(/^## .+? \((.+)\)$/gm), ([, license]) =>
    license.replace(/[()]/g, "").split(" AND "),
  ).flat();
});
assert.deepEqual(
  new Set(about.license.split(" AND ")),
  new Set(["MIT", ...bundled]),
  "package.json names the licences of what is bundled",
);
const scripts = Object.keys(about.scripts ?? {});
assert.deepEqual(
  scripts.filter((name) => INSTALL_SCRIPTS.has(name)),
  [],
  "it runs nothing when it is installed",
);

assert.equal(run("npx", ["raftglass", "--version"], home).trim(), about.version);
assert.match(run("npx", ["raftglass", "--help"], home), /Examples:\n {2}raftglass/);

const sample = join(installed, "samples/election");
const history = run("npx", ["raftglass", "history", sample, "--json"], home);
assert.equal(JSON.parse(history).members.length, 3, "the guides' samples come with it");

const words = ["raftglass", "demo", "--port", "0", "--export-port", "0"];
const stdio = ["ignore", "pipe", "inherit"];
const demo = spawn(...withoutShell("npx", words), { cwd: home, env, stdio, detached: !IS_WINDOWS });
/** Windows has no signals for a group of processes, so Ctrl-C is not tested there. */
const stopDemo = (signal) =>
  IS_WINDOWS
    ? execFileSync("taskkill", ["/pid", `${demo.pid}`, "/t", "/f"])
    : process.kill(-demo.pid, signal);
let running = true;
// The program holds the pipe too: closed is when both are gone.
const ended = once(demo, "close").finally(() => {
  running = false;
});
process.once("exit", () => running && stopDemo("SIGKILL"));
const [line] = await once(demo.stdout.setEncoding("utf8"), "data");
const exporter = /ws:\/\/\S+/.exec(line)?.[0];
const page = /http:\/\/\S+/.exec(line)?.[0];
assert.ok(exporter !== undefined && page !== undefined, `it says where it is: ${line}`);

const html = await (await fetch(page)).text();
const facts = await (await fetch(`${page}?facts`)).json();
assert.equal(facts.exporter, exporter, "the page learns the exporter");
const files = [...html.matchAll(/(?:src|href)="\.\/([^"]+)"/g)].map(([, path]) => path);
assert.ok(files.length >= 3, "the page has a script, a style and an icon");
for (const path of files) assert.equal((await fetch(page + path)).status, 200, path);

const socket = new WebSocket(exporter);
const [data] = await once(socket, "message");
const { type, data: state } = JSON.parse(String(data));
assert.equal(type, "state");
assert.equal(state.nodes.length, 5, "five nodes");
socket.terminate();

// As a terminal does with Ctrl-C: to npx and to the program at once.
stopDemo("SIGINT");
await ended;
await assert.rejects(fetch(page), "the first Ctrl-C ends it");
clearTimeout(late);
console.log(
  `${packed.files.length} files in ${packed.size} bytes, installed alone; npx raftglass runs.`,
);
