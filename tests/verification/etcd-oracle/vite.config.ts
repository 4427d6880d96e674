import { defineConfig } from "vite";

/** Bundles the comparison for Node. It is not published. */
export default defineConfig({
  build: {
    ssr: true,
    outDir: "dist/oracle/runner",
    emptyOutDir: true,
    copyPublicDir: false,
    target: "node20",
    reportCompressedSize: false,
    rolldownOptions: {
      input: { run: "tests/verification/etcd-oracle/run.ts" },
      output: { entryFileNames: "[name].js", chunkFileNames: "[name].js" },
    },
  },
});
