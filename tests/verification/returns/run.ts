/** `npm run verify -- returns`: checks what is told of followers that catch up, and of old leaders. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { CLAIMS, judge } from "./judge.ts";
import { trialOf } from "./trial.ts";

const USAGE = `Usage: npm run verify -- returns [OPTIONS]

  --seed N  the first seed; each further run takes the next (default: random)
  --runs N  how many sound clusters, and how many faulty ones (default: 20)`;

const OPTIONS = {
  seed: { type: "string", default: `${randomInt(1, 1e8)}` },
  runs: { type: "string", default: "20" },
  help: { type: "boolean" },
} as const;

/** With this many runs, every kind of claim must have been read. */
const ENOUGH_RUNS = 20;

/** Returns the exit code: 1 if there was a mistake, or a kind of claim was never read. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed);
  const runs = Number(values.runs);
  if (values.help || ![first, runs].every((n) => Number.isInteger(n) && n >= 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const unread = new Set(runs >= ENOUGH_RUNS ? Object.keys(CLAIMS) : []);
  // Only pfsd stands in an old term after a refusal. The simulator takes the newer term at once.
  unread.delete("stands");
  let failed = 0;
  for (const health of ["sound", "faulty"]) {
    let claims = 0;
    let flawed = 0;
    for (let seed = first; seed < first + runs; seed += 1) {
      const { read, mistakes } = judge(trialOf(seed, health === "sound"));
      for (const kind of read) unread.delete(kind);
      for (const mistake of new Set(mistakes)) console.log(`${health} seed ${seed}: ${mistake}`);
      claims += read.length;
      flawed += Number(mistakes.length > 0);
    }

    const what = `${runs} ${health} clusters, from seed ${first}`;
    console.log(`${what}: ${claims} claims read; ${flawed} with a mistake`);
    failed += flawed;
  }

  for (const kind of unread) console.log(`Nothing had the words of "${kind}".`);
  return failed + unread.size === 0 ? 0 : 1;
}
