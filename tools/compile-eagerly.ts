/**
 * Has Chromium compile the page's first script in the background, all at once. Otherwise the
 * main thread compiles each function at its first call, which on a phone makes the start's tasks long.
 */
import type { Plugin } from "vite";

const HINT = "//# allFunctionsCalledOnLoad";

export const compileEagerly: Plugin = {
  name: "raftglass-compile-eagerly",
  apply: "build",
  applyToEnvironment: ({ name }) => name === "client",
  // As a banner, the line is counted in source maps.
  outputOptions: (options) => ({
    ...options,
    postBanner: ({ name }) => (name === "index" ? HINT : ""),
  }),
  generateBundle: {
    // The hint counts only before the first code, and Vite puts its list of style sheets there.
    order: "post",
    handler(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type !== "chunk" || file.name !== "index") continue;
        file.code = `${HINT}\n${file.code.replace(`${HINT}\n`, "")}`;
      }
    },
  },
};
