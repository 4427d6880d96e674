/**
 * `npm run verify -- trace`, after the build: runs the same worlds on Node 20, 22 and 24, and
 * compares the SHA-256 of all that happened in them. The other versions of Node are fetched from
 * npm. If one can't be fetched, the check fails with exit code 1, unless `--allow-missing` is given
 * for a machine without a network.
 */
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { nodeOf } from "./fetch-node.mjs";

const VERSIONS = [20, 22, 24];
const PROGRAM = fileURLToPath(new URL("../dist/server/cli.js", import.meta.url));
const WORLDS = JSON.parse(
  readFileSync(new URL("../e2e/support/worlds.json", import.meta.url), "utf8"),
);
const RUN_MS = 600_000;
/** The exit code of `raftglass sim` when a property was violated, as it should with a broken rule. */
const VIOLATED = 4;

async function hashOf(program, world) {
  const args = [PROGRAM, "sim", ...world.split(" ")];
  const run = promisify(execFile)(program, args, { timeout: RUN_MS });
  const { stdout } = await run.catch((error) => {
    if (error.code === VIOLATED) return error;
    throw error;
  });
  const hash = stdout.trim();
  if (!/^[0-9a-f]{64}$/.test(hash)) throw new Error(`raftglass sim ${world} printed no hash.`);
  return hash;
}

async function hashesOf(program) {
  const hashes = [];
  for (const world of WORLDS) hashes.push(await hashOf(program, world));
  return hashes;
}

const args = process.argv.slice(2);
const allowMissing = args.includes("--allow-missing");
if (args.some((arg) => arg !== "--allow-missing")) {
  console.error("Usage: npm run verify -- trace [--allow-missing]");
  process.exit(2);
}
if (!existsSync(PROGRAM)) {
  console.error("There is no built program in dist/server. Run `npm run build` first.");
  process.exit(1);
}
const folder = mkdtempSync(join(tmpdir(), "raftglass-nodes-"));
process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
for (const [signal, code] of Object.entries({ SIGINT: 130, SIGTERM: 143 })) {
  process.once(signal, () => process.exit(code));
}

const nodes = [];
let missing = 0;
for (const version of VERSIONS) {
  const { program, exact, problem } = nodeOf(version, folder);
  if (program === undefined) {
    missing += 1;
    console.error(`Node ${version} is left out: ${problem}.`);
    continue;
  }
  nodes.push({ program, exact });
}
const all = await Promise.all(
  nodes.map(async ({ program, exact }) => ({ exact, hashes: await hashesOf(program) })),
);
for (const { exact, hashes } of all) {
  console.log(`Node ${exact}: ${hashes.length} worlds, the first with ${hashes[0]}`);
}

const [first, ...others] = all;
let differences = 0;
for (const { exact, hashes } of others) {
  for (const [place, world] of WORLDS.entries()) {
    if (hashes[place] === first.hashes[place]) continue;
    differences += 1;
    console.error(`raftglass sim ${world} differs: ${first.hashes[place]} on Node ${first.exact},`);
    console.error(`  but ${hashes[place]} on Node ${exact}.`);
  }
}
if (differences > 0) {
  process.exitCode = 1;
} else if (others.length === 0) {
  console.log("Nothing was compared: it takes two versions of Node.");
} else {
  console.log(`The same seeds gave the same traces on ${all.length} versions of Node.`);
}
if (missing > 0 && !allowMissing) {
  console.error(
    `${missing} of ${VERSIONS.length} versions of Node are missing, so this fails. Get`,
  );
  console.error("them, or leave them out with `npm run verify -- trace --allow-missing`.");
  process.exitCode = 1;
}
