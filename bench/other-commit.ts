/** Builds another commit, and gives it today's benchmarks, so that both sides do the same work. */
import { execFileSync, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";

const BUILDS = "dist/bench/commits";
const LOCK = "package-lock.json";
const VITE = ["node_modules/vite/bin/vite.js", "build", "--logLevel", "warn"];
/** All packages are for development, and npm would omit them under the checks' `NODE_ENV`. */
const INSTALL = ["ci", "--ignore-scripts", "--include=dev"];

/** The hash of the commit, if git knows one by that name. */
export function findCommit(name: string): string | undefined {
  const words = ["rev-parse", "--verify", "--short=12", "--end-of-options", `${name}^{commit}`];
  const { status, stdout } = spawnSync("git", words, { encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

function runIn(folder: string, program: string, ...words: readonly string[]): void {
  execFileSync(program, words, { cwd: folder, stdio: "inherit" });
}

/** Returns the commit's folder, which is kept for the next run. */
export function buildCommit(hash: string): string {
  const lock = execFileSync("git", ["show", `${hash}:${LOCK}`], { maxBuffer: Infinity });
  const sharesPackages = lock.equals(readFileSync(LOCK));
  const folder = resolve(BUILDS, sharesPackages ? hash : `${hash}-own-packages`);

  // A build that is interrupted leaves no stamp.
  const stamp = join(folder, "dist/complete");
  if (existsSync(stamp)) return folder;

  console.log(`Building ${hash} in ${folder}.`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const archive = execFileSync("git", ["archive", hash], { maxBuffer: Infinity });
  execFileSync("tar", ["-xf", "-"], { cwd: folder, input: archive });

  if (sharesPackages) {
    symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  } else {
    runIn(folder, "npm", ...INSTALL);
  }

  runIn(folder, process.execPath, ...VITE);
  writeFileSync(stamp, "");
  return folder;
}

function copyInto(folder: string, path: string): void {
  rmSync(join(folder, path), { recursive: true, force: true });
  cpSync(path, join(folder, path), { recursive: true });
}

/** Enough for benchmarks that only drive the built product, however its sources have moved. */
export function copyBenchmarks(folder: string): void {
  copyInto(folder, "dist/bench/runner");
  copyInto(folder, "dist/bench/pages");
}

/** Bundles them with that commit's sources. It throws if those lack something that they import. */
export function buildBenchmarks(folder: string): void {
  copyInto(folder, "bench");
  runIn(folder, process.execPath, ...VITE, "--config", "bench/vite.config.ts");
}
