/**
 * Builds the page and the program: after `npm ci`, before `npm start`, and where npm installs this
 * project from a git address.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const VITE = "node_modules/vite/bin/vite.js";

// The built program runs on any Node from 20.19 on. Vite's native parts ask for more, and npm
// leaves them out without a word where they don't fit.
const [major, minor] = process.versions.node.split(".").map(Number);
if (!(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19))) {
  console.error(
    "Building Raftglass needs Node 22.12 or newer, or Node 20 from 20.19 on. " +
      `This is Node ${process.versions.node}. Change it, then run: npm ci`,
  );
  process.exit(1);
}

// npm 11 and older install no packages to build with after `npm install --global git+…`.
if (!existsSync(`${ROOT}${VITE}`)) {
  console.error("Raftglass can't be built: the packages for it are not installed. Clone the");
  console.error("repository and run in it: npm ci && npm install --global .");
  process.exit(1);
}
const args = [VITE, "build", "--logLevel", "warn"];
const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: "inherit" });
process.exit(status ?? 1);
