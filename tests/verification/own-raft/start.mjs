/**
 * Starts the command `npm run verify -- own-raft`: bundles it and runs it, so that it is never
 * older than its sources.
 */
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "vite";

const root = fileURLToPath(new URL("../../../", import.meta.url));
await build({
  root,
  configFile: false,
  logLevel: "error",
  ssr: { noExternal: true },
  build: {
    ssr: "tests/verification/own-raft/run.ts",
    outDir: "dist/own-raft",
    copyPublicDir: false,
    target: "node20",
  },
});
const { main } = await import(pathToFileURL(`${root}dist/own-raft/run.js`).href);
process.exitCode = await main(process.argv.slice(2), root);
