/**
 * `node tools/run-ts.mjs FILE [ARGUMENTS]` runs a check that is written in TypeScript. It bundles
 * the file at every start, since many checks import the page's JSX and styles, which Node can't load.
 *
 * The file exports `main(args, launcher)`, which returns the exit code. The second argument is
 * described in tests/support/launcher.ts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";

const scratch = mkdtempSync(join(tmpdir(), "raftglass-check-"));
process.once("exit", () => rmSync(scratch, { recursive: true, force: true }));

/** Keeps `import.meta.url` pointing at each source file, so that it finds the data beside it. */
const sourceUrls = {
  name: "raftglass-source-urls",
  transform: {
    filter: { id: /\.ts$/, code: "import.meta.url" },
    handler: (code, path) =>
      code.replaceAll("import.meta.url", () => JSON.stringify(pathToFileURL(path).href)),
  },
};

async function bundle(root, entry) {
  const outDir = mkdtempSync(join(scratch, "bundle-"));
  await build({
    root: resolve(root),
    configFile: false,
    logLevel: "error",
    plugins: [sourceUrls],
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      outDir,
      copyPublicDir: false,
      target: "node26",
      rolldownOptions: {
        external: ["@grpc/proto-loader"],
        output: { codeSplitting: false, entryFileNames: "bundle.mjs" },
      },
    },
  });

  return pathToFileURL(join(outDir, "bundle.mjs")).href;
}

const [file, ...args] = process.argv.slice(2);
if (file === undefined) {
  console.error("Usage: node tools/run-ts.mjs FILE [ARGUMENTS]");
  process.exit(2);
}
const ownUrl = await bundle(".", file);
const { main } = await import(ownUrl);
process.exitCode = await main(args, { ownUrl, scratch, bundle });
