/** `npm run verify -- stories`: holds the answers to the written streams against their truth. */
import { join, resolve } from "node:path";
import type { Launcher } from "../../support/launcher.ts";
import { breaksLimit, printFigures } from "../limits.ts";
import { askBuild } from "./ask.ts";
import { streamInputs } from "./inputs.ts";
import { failuresIn, figuresOf } from "./marks.ts";
import { reportOf } from "./report.ts";

const EXAMPLES = 10;

/** Returns the exit code: 1 if a limit is broken. */
export async function main(args: readonly string[], { scratch }: Launcher): Promise<number> {
  if (args.length > 0) {
    console.log("Usage, after a build: npm run verify -- stories");
    return args.includes("--help") ? 0 : 2;
  }

  const inputs = streamInputs(1, () => true, join(scratch, "streams"));
  const answers = await askBuild(resolve("."), inputs, scratch);
  const all = inputs.map(({ name, digest, truth }) => ({ name, truth, answer: answers[digest]! }));

  const figures = figuresOf(all);
  for (const line of reportOf(all.flatMap(failuresIn), EXAMPLES)) console.log(line);
  printFigures(figures);
  return figures.some(breaksLimit) ? 1 : 0;
}
