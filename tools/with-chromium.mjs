/**
 * `node tools/with-chromium.mjs COMMAND…` runs the command with RAFTGLASS_CHROMIUM naming a
 * Chromium. Where the machine has none, one is installed: Debian's package when we are root on
 * Debian, else Playwright's own; where that fails, one sentence says how to get one.
 */
import { spawn, spawnSync } from "node:child_process";
import { accessSync, constants, existsSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";

/** Without windows: it starts in half the time, but has no notifications. */
const SHELL = "chromium-headless-shell";
const NAMES = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
const MAC = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
const WINDOWS = "C:/Program Files/Google/Chrome/Application/chrome.exe";

/** On Windows, npm's commands are batch files, which only a shell can start. */
function withoutShell([command, ...args]) {
  if (command !== "playwright") return [command, args];
  const script = createRequire(import.meta.url).resolve("@playwright/test/cli");
  return [process.execPath, [script, ...args]];
}

function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** The one that somebody chose; a wrong choice is refused, never passed over. */
function chosen() {
  for (const name of ["RAFTGLASS_CHROMIUM", "CHROMIUM_PATH"]) {
    const path = process.env[name];
    if (path === undefined || path === "") continue;
    if (isProgram(path)) return path;
    console.error(`${name} names ${path}, which is no program. Correct it, or unset it.`);
    process.exit(1);
  }
  return undefined;
}

async function playwrights() {
  try {
    const { chromium } = await import("@playwright/test");
    const path = chromium.executablePath();
    return isProgram(path) ? path : undefined;
  } catch {
    return undefined;
  }
}

function installed(names) {
  const folders = [...(process.env.PATH ?? "").split(delimiter), "/usr/bin"];
  const paths = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return [...paths, MAC, WINDOWS].find((path) => isProgram(path));
}

async function found() {
  return chosen() ?? (await playwrights()) ?? installed([SHELL, ...NAMES]);
}

function isDebian() {
  if (!existsSync("/etc/os-release")) return false;
  return /^ID(_LIKE)?=.*debian/m.test(readFileSync("/etc/os-release", "utf8"));
}

/** Talk goes to stderr: stdout belongs to the command. */
function run(command, ...args) {
  console.error(`$ ${[command, ...args].join(" ")}`);
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const { status } = spawnSync(...withoutShell([command, ...args]), {
    stdio: ["ignore", 2, 2],
    env,
  });
  return status === 0;
}

function install() {
  console.error("No Chromium was found; installing one.");
  const packaged =
    isDebian() &&
    process.getuid?.() === 0 &&
    run("apt-get", "update", "-q") &&
    [SHELL, "chromium"].some((name) =>
      run("apt-get", "install", "-y", "-q", "--no-install-recommends", name),
    );
  return packaged || run("playwright", "install", "chromium");
}

const [command, ...args] = process.argv.slice(2);
if (command === undefined) {
  console.error("Say what to run: node tools/with-chromium.mjs COMMAND…");
  process.exit(2);
}
const chromium = (await found()) ?? (install() ? await found() : undefined);
if (chromium === undefined) {
  console.error(
    "The browser tests need a Chromium: install the package chromium or Google Chrome, " +
      'run "npx playwright install --with-deps chromium", or set RAFTGLASS_CHROMIUM to one.',
  );
  process.exit(1);
}

const child = spawn(...withoutShell([command, ...args]), {
  stdio: "inherit",
  env: {
    ...process.env,
    RAFTGLASS_CHROMIUM: chromium,
    RAFTGLASS_CHROMIUM_WITH_WINDOWS: chosen() ?? installed(NAMES) ?? chromium,
  },
});
// Ctrl-C reaches the child by itself; it decides how to end, and we end as it does.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => child.kill(signal));
child.on("error", (error) => {
  console.error(`${command} can't be run: ${error.message}`);
  process.exit(127);
});
child.on("exit", (code, signal) => process.exit(code ?? (signal === "SIGINT" ? 130 : 143)));
