#!/usr/bin/env node
/** The entry point of `raftglass`. It checks Node's version before it imports the rest. */
import { fileURLToPath } from "node:url";
import { engines, version } from "../package.json";
import { nodeProblem } from "./shared/node-version.ts";

const problem = nodeProblem(process.versions.node, engines.node);
if (problem === undefined) {
  const { start } = await import("./cli/start.ts");
  // The bundle is dist/server/cli.js, the page is dist/page.
  const pageFolder = fileURLToPath(new URL("../page", import.meta.url));
  const threadScript = new URL(/* @vite-ignore */ "reading-thread.js", import.meta.url);
  await start({ version, pageFolder, script: process.argv[1] ?? "" }, threadScript);
} else {
  process.stderr.write(`${problem}\n`);
  process.exitCode = 1;
}
