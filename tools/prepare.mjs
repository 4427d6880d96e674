/**
 * Builds the page and the program: after `npm ci`, and where npm installs this project from a git
 * address. `npm start` passes `--if-changed`, which builds only if a source has changed since then.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const VITE = "node_modules/vite/bin/vite.js";
/** The files and folders that a build reads. */
const SOURCES = [
  "src",
  "server",
  "clients",
  "public",
  "tools",
  "index.html",
  "package.json",
  "package-lock.json",
  "tsconfig.base.json",
  "vite.config.ts",
];
const OUTPUTS = ["dist/page/index.html", "dist/server/cli.js"];
/** Holds the fingerprint of the sources of the last build that succeeded. */
const STAMP = `${ROOT}dist/sources.sha256`;

/** The path, size and time of each file there. An edit, a checkout or a deletion changes the list. */
function listed(path) {
  const stats = statSync(`${ROOT}${path}`, { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return [`${path} ${stats.size} ${stats.mtimeMs}`];
  return readdirSync(`${ROOT}${path}`).flatMap((name) => listed(`${path}/${name}`));
}

const fingerprint = createHash("sha256").update(SOURCES.flatMap(listed).join("\n")).digest("hex");
const isCurrent =
  OUTPUTS.every((path) => existsSync(`${ROOT}${path}`)) &&
  existsSync(STAMP) &&
  readFileSync(STAMP, "utf8") === fingerprint;
// After `sudo npm install -g .`, a needless build would leave files that only root can replace.
const isGlobalInstall = process.env.npm_config_global === "true";
if (isCurrent && (isGlobalInstall || process.argv.includes("--if-changed"))) process.exit(0);

if (Number(process.versions.node.split(".")[0]) < 26) {
  console.error(
    `Building Raftglass needs Node 26 or newer. This is Node ${process.versions.node}. ` +
      "Change it, then run: npm ci",
  );
  process.exit(1);
}

// npm 11 installs no packages to build with after `npm install --global git+…`.
if (!existsSync(`${ROOT}${VITE}`)) {
  console.error("Raftglass can't be built: the packages for it are not installed. Clone the");
  console.error("repository and run in it: npm ci && npm install --global .");
  process.exit(1);
}
// A build that is interrupted leaves no stamp.
rmSync(STAMP, { force: true });
const args = [VITE, "build", "--logLevel", "warn"];
const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: "inherit" });
if (status !== 0) process.exit(status ?? 1);
mkdirSync(`${ROOT}dist`, { recursive: true });
writeFileSync(STAMP, fingerprint);
