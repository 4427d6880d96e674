/** `npm run verify -- against`: lists the inputs for which another commit gives another answer. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { findCommit } from "../../../bench/other-commit.ts";
import type { Launcher } from "../../support/launcher.ts";
import { type Answers, askBuild, askCommit } from "./ask.ts";
import { differencesOf } from "./differences.ts";
import { type Input, inputsOf, isInShare } from "./inputs.ts";
import { type Acceptance, reportOf } from "./report.ts";
import { outdatedIn, readStored, store } from "./stored.ts";

const USAGE = `Usage, after a build: npm run verify -- against [COMMIT] [OPTIONS]

  COMMIT        the commit to compare with (default: the last release)
  --share       about a fifth of the inputs; without a commit, against the stored answers, as in CI
  --store       store the commit's answers to the share, as those of the last release
  --only TEXT   only the inputs with this text in their names
  --seed N      other sizes, rates and members' names for the streams (default: 1)
  --examples N  how many inputs to show for each kind of difference (default: 3)
  --out FOLDER  keep the streams there`;

const OPTIONS = {
  share: { type: "boolean", default: false },
  store: { type: "boolean", default: false },
  only: { type: "string", default: "" },
  seed: { type: "string", default: "1" },
  examples: { type: "string", default: "3" },
  out: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

const ACCEPTED = new URL("accepted.json", import.meta.url);

/** Returns the exit code: 1 if a difference is not accepted, or can't be. */
export async function main(args: readonly string[], { scratch }: Launcher): Promise<number> {
  const parsed = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const { values, positionals } = parsed;
  const seed = Number(values.seed);
  const examples = Number(values.examples);
  const isWhole = values.only === "" && seed === 1;
  const areNumbers = [seed, examples].every((count) => Number.isInteger(count) && count > 0);
  if (values.help || !areNumbers || positionals.length > 1 || (values.store && !isWhole)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const isShare = values.share || values.store;
  const isWanted = (name: string): boolean =>
    name.includes(values.only) && (!isShare || isInShare(name));
  const inputs = inputsOf(seed, isWanted, values.out ?? join(scratch, "streams"));
  if (inputs.length === 0) return refuse(`No input has "${values.only}" in its name.`);

  if (values.share && !values.store && positionals.length === 0) {
    const stored = readStored();
    const [outdated] = outdatedIn(stored, inputs);
    if (outdated !== undefined) {
      return refuse(`"${outdated.name}" has changed. Run: npm run verify -- against --store`);
    }
    const known = inputs.filter(({ digest }) => Object.hasOwn(stored.answers, digest));
    return compare(stored.commit, stored.answers, known, { scratch, examples, isWhole: false });
  }

  const name = positionals[0] ?? readStored().commit;
  const commit = findCommit(name);
  if (commit === undefined) {
    return refuse(
      `This checkout has no commit "${name}". A shallow one needs git fetch --unshallow.`,
    );
  }

  const theirs = await askCommit(commit, inputs, scratch);
  if (!values.store) {
    return compare(commit, theirs, inputs, { scratch, examples, isWhole: isWhole && !isShare });
  }

  store(commit, inputs, theirs);
  console.log(`Stored the answers of ${commit} to ${inputs.length} inputs.`);
  return 0;
}

function refuse(why: string): number {
  console.error(why);
  return 2;
}

async function compare(
  commit: string,
  theirs: Answers,
  inputs: readonly Input[],
  { scratch, examples, isWhole }: { scratch: string; examples: number; isWhole: boolean },
): Promise<number> {
  const ours = await askBuild(resolve("."), inputs, scratch);
  const found = inputs.flatMap(({ name, digest, truth }) =>
    differencesOf(theirs[digest]!, ours[digest]!, truth).map((each) => ({ ...each, input: name })),
  );
  const releases = JSON.parse(readFileSync(ACCEPTED, "utf8")) as Record<string, Acceptance[]>;
  const accepted = Object.entries(releases).find(([hash]) => commit.startsWith(hash))?.[1] ?? [];
  const { passes, lines, unused } = reportOf(found, accepted, examples);
  for (const line of lines) console.log(line);
  if (isWhole) for (const { reason } of unused) console.log(`No longer needed: ${reason}`);
  const differing = new Set(found.map(({ input }) => input)).size;
  const streams = inputs.filter(({ truth }) => truth !== undefined).length;

  console.log(
    `${inputs.length - streams} fixtures and ${streams} streams against ${commit}: ` +
      `${differing} differ. ${passes ? "Passed" : "Failed; see tests/verification/against/README.md"}.`,
  );

  return passes ? 0 : 1;
}
