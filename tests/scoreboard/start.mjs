/** Starts the scoreboard or its laws. They and each build are bundled anew, so none is stale. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";

const scratch = mkdtempSync(join(tmpdir(), "raftglass-builds-"));

async function bundled(root, entry) {
  const { output } = await build({
    root: resolve(root),
    configFile: false,
    logLevel: "error",
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      write: false,
      target: "node20",
      rolldownOptions: { external: ["@grpc/proto-loader"], output: { codeSplitting: false } },
    },
  });
  const file = join(mkdtempSync(join(scratch, "bundle-")), "bundle.mjs");
  // The corpus is found from this folder.
  writeFileSync(
    file,
    output[0].code.replaceAll("import.meta.url", JSON.stringify(import.meta.url)),
  );
  return import(pathToFileURL(file).href);
}

function checkOut(commit) {
  const folder = mkdtempSync(join(scratch, "commit-"));
  execFileSync("git", ["archive", "-o", `${folder}.tar`, "--end-of-options", commit]);
  execFileSync("tar", ["-xf", `${folder}.tar`, "-C", folder]);
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  return folder;
}

async function load(where) {
  const root = existsSync(where) ? where : checkOut(where);
  return (await bundled(root, "server/commands/history.ts")).history;
}

try {
  const isOfLaws = process.argv[2] === "--laws";
  const { main } = await bundled(".", `tests/scoreboard/${isOfLaws ? "laws/" : ""}run.ts`);
  process.exitCode = await main(process.argv.slice(isOfLaws ? 3 : 2), load);
} catch (error) {
  console.error(error.message, error.cause ?? "");
  process.exitCode = 2;
} finally {
  rmSync(scratch, { recursive: true });
}
