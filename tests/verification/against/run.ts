/** `npm run verify -- against`: lists the inputs for which another commit gives another answer. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { findCommit } from "../../../bench/other-commit.ts";
import type { Launcher } from "../../support/launcher.ts";
import { askBuild, askCommit } from "./ask.ts";
import { differencesOf } from "./differences.ts";
import { fixtureInputs, isInShare, streamInputs } from "./inputs.ts";
import { reportOf } from "./report.ts";

const USAGE = `Usage, after a build: npm run verify -- against COMMIT [OPTIONS]

  --share       about a fifth of the inputs
  --only TEXT   only the inputs with this text in their names
  --seed N      other sizes, rates and members' names for the streams (default: 1)
  --examples N  how many inputs to show for each kind of difference (default: 3)
  --out FOLDER  keep the streams there`;

const OPTIONS = {
  share: { type: "boolean", default: false },
  only: { type: "string", default: "" },
  seed: { type: "string", default: "1" },
  examples: { type: "string", default: "3" },
  out: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

/** Returns the exit code. This is a report, so it is 0 whatever differs. */
export async function main(args: readonly string[], { scratch }: Launcher): Promise<number> {
  const parsed = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const { values, positionals } = parsed;
  const seed = Number(values.seed);
  const examples = Number(values.examples);
  const areNumbers = [seed, examples].every((count) => Number.isInteger(count) && count > 0);
  if (values.help || !areNumbers || positionals.length !== 1) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const name = positionals[0]!;
  const commit = findCommit(name);
  if (commit === undefined) {
    return refuse(
      `This checkout has no commit "${name}". A shallow one needs git fetch --unshallow.`,
    );
  }

  const isWanted = (input: string): boolean =>
    input.includes(values.only) && (!values.share || isInShare(input));
  const fixtures = fixtureInputs().filter((input) => isWanted(input.name));
  const streams = streamInputs(seed, isWanted, values.out ?? join(scratch, "streams"));
  const inputs = [...fixtures, ...streams];
  if (inputs.length === 0) return refuse(`No input has "${values.only}" in its name.`);

  const theirs = await askCommit(commit, inputs, scratch);
  const ours = await askBuild(resolve("."), inputs, scratch);
  const found = inputs.flatMap(({ name: input, digest, truth }) =>
    differencesOf(theirs[digest]!, ours[digest]!, truth).map((each) => ({ ...each, input })),
  );

  for (const line of reportOf(found, examples)) console.log(line);
  const differing = new Set(found.map(({ input }) => input)).size;
  console.log(
    `${fixtures.length} fixtures and ${streams.length} streams against ${commit}: ${differing} differ.`,
  );

  return 0;
}

function refuse(why: string): number {
  console.error(why);
  return 2;
}
