/** Gets the answers of a build, and keeps those of other commits for the next run. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { buildCommit } from "../../../bench/other-commit.ts";
import { type Answer, type Result, answerOf } from "./answer.ts";
import { type Input, digestOf } from "./inputs.ts";

const ASK_BUILD = fileURLToPath(new URL("ask-build.mjs", import.meta.url));
const CACHE = "dist/against";
/** A process gets so many inputs, because it can't free the entry points that it has loaded. */
const BATCH = 300;

/** Answers, by the digests of their inputs. */
type Answers = Readonly<Record<string, Answer>>;

/** Asks the program that is built in the checkout `root`. */
export async function askBuild(
  root: string,
  inputs: readonly Input[],
  scratch: string,
): Promise<Answers> {
  const count = Math.ceil(inputs.length / BATCH);
  const batches = Array.from({ length: count }, (_, batch) =>
    inputs.filter((_input, index) => index % count === batch),
  );
  const answers: Record<string, Answer> = {};

  const work = async (): Promise<void> => {
    for (let batch = batches.pop(); batch !== undefined; batch = batches.pop()) {
      Object.assign(answers, await askBatch(root, batch, scratch));
    }
  };

  await Promise.all(Array.from({ length: availableParallelism() }, work));
  return answers;
}

async function askBatch(root: string, inputs: readonly Input[], scratch: string): Promise<Answers> {
  const folder = mkdtempSync(join(scratch, "batch-"));
  const commandsFile = join(folder, "commands.json");
  const resultsFile = join(folder, "results.json");
  const commands = inputs.flatMap(({ commands: names, files }) =>
    names.map((name) => [name, "--json", ...files]),
  );
  writeFileSync(commandsFile, JSON.stringify(commands));
  const words = [ASK_BUILD, join(root, "dist/server/cli.js"), commandsFile, resultsFile];
  await promisify(execFile)(process.execPath, words, { env: { TZ: "UTC" }, maxBuffer: Infinity });
  const results = JSON.parse(readFileSync(resultsFile, "utf8")) as Result[];

  const answers = inputs.map(({ digest, commands: names }) => {
    const own = results.splice(0, names.length);
    const byName = Object.fromEntries(names.map((name, index) => [name, own[index]!]));
    return [digest, answerOf(byName)] as const;
  });

  return Object.fromEntries(answers);
}

/** Builds the commit only if some input has no answer from an earlier run. */
export async function askCommit(
  hash: string,
  inputs: readonly Input[],
  scratch: string,
): Promise<Answers> {
  // Kept answers are void once the way of getting them changes.
  const sources = [ASK_BUILD, new URL("answer.ts", import.meta.url)];
  const method = digestOf(sources.map((file) => readFileSync(file)));
  const file = join(CACHE, `${hash}-${method}.json`);
  const known = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Answers) : {};
  const missing = inputs.filter(({ digest }) => !Object.hasOwn(known, digest));
  if (missing.length === 0) return known;

  const answers = { ...known, ...(await askBuild(buildCommit(hash), missing, scratch)) };
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(file, JSON.stringify(answers));
  return answers;
}
