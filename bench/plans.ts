/**
 * The two ways to run a benchmark: beside its peers, or against another commit. Each run has a
 * process of its own, so that one that crashes takes its browsers with it and the others still run.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { alternate } from "./alternate.ts";
import { COMPARISON_HEAD } from "./comparison.ts";
import { FORM } from "./form.ts";
import { buildBenchmarks, buildCommit, copyBenchmarks } from "./other-commit.ts";
import { closeWithUs } from "./processes.ts";
import type { Result } from "./targets.ts";
import { type Outcome, RESULT_HEAD, formatResults, listedRows } from "./verdicts.ts";

export interface Plan {
  readonly title: string;
  /** The file that gets the table. */
  readonly report: string;
  readonly columns: readonly string[];
  readonly failsByFigures: boolean;
  /** Each outcome replaces the one before. */
  run(name: string): AsyncIterable<Outcome>;
}

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

async function runInChild(
  root: string,
  name: string,
  form: typeof FORM,
  stdout: "inherit" | "ignore",
): Promise<readonly Result[] | "crashed"> {
  const child = fork(join(root, "dist/bench/runner/run.js"), [name, `--${form}`], {
    cwd: root,
    env: { ...process.env, RAFTGLASS_BENCH_ROOT: ROOT },
    stdio: ["inherit", stdout, "inherit", "ipc"],
    // JSON would turn NaN and Infinity into null.
    serialization: "advanced",
  });

  closeWithUs(child);
  const received: Result[] = [];
  child.on("message", (all: Result[]) => received.push(...all));
  const [code] = (await once(child, "close")) as [number | null];

  return code === 0 && received.length > 0 ? received : "crashed";
}

export const BESIDE_PEERS: Plan = {
  title: `The ${FORM} form`,
  report: join(ROOT, `dist/bench-${FORM}.md`),
  columns: RESULT_HEAD,
  // The other forms have too few runs.
  failsByFigures: FORM === "full",
  async *run(name) {
    const results = await runInChild(ROOT, name, FORM, "inherit");
    yield results === "crashed" ? results : listedRows(results);
  },
};

export function againstCommit(hash: string, bundlesSources: boolean): Plan {
  const roots = { ours: ROOT, theirs: buildCommit(hash) };
  if (bundlesSources) {
    buildBenchmarks(roots.theirs);
  } else {
    copyBenchmarks(roots.theirs);
  }

  const form = FORM === "full" ? "round" : FORM;
  return {
    title: `Against ${hash}`,
    report: join(ROOT, "dist/bench-against.md"),
    columns: COMPARISON_HEAD,
    failsByFigures: FORM !== "tiny",
    async *run(name) {
      const outcomes = alternate((side) => runInChild(roots[side], name, form, "ignore"));
      for await (const outcome of outcomes) {
        console.log(`\n${formatResults(COMPARISON_HEAD, new Map([[name, outcome]]))}`);
        yield outcome;
      }
    },
  };
}
