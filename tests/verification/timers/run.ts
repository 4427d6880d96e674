/** `npm run verify -- timers`: checks what the page claims of real members' election timers. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { judge } from "./judge.ts";
import { SOURCES, trialOf } from "./trial.ts";

const USAGE = `Usage: npm run verify -- timers [OPTIONS]

  --seed N  the first seed; each further run takes the next (default: random)
  --runs N  how many lectures with faults on each source (default: 30)

A third as many are sound.`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string", default: "30" },
  help: { type: "boolean" },
} as const;

/** Returns the exit code: 1 if any claim was false, or a kind of claim was never read. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed ?? randomInt(1, 1e8));
  const runs = Number(values.runs);
  if (values.help || ![first, runs].every((n) => Number.isInteger(n) && n >= 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const unread = new Set(["rings", "words", "steps"] as const);
  let failed = 0;
  for (const source of SOURCES) {
    for (const isSound of [true, false]) {
      const length = isSound ? Math.ceil(runs / 3) : runs;
      const sums = { rings: 0, words: 0, steps: 0 };
      for (let seed = first; seed < first + length; seed += 1) {
        const { read, mistakes } = judge(trialOf(seed, source, isSound));
        for (const kind of ["rings", "words", "steps"] as const) {
          sums[kind] += read[kind];
          if (read[kind] > 0) unread.delete(kind);
        }
        for (const [mistake, where] of mistakes) console.log(`seed ${seed}, ${where}: ${mistake}`);
        failed += mistakes.size;
      }

      const what = `${length} ${isSound ? "sound" : "faulty"} lectures on ${source}`;
      const { rings, words, steps } = sums;
      console.log(`${what}, from seed ${first}: ${rings} rings, ${words} words, ${steps} steps`);
    }
  }

  for (const kind of unread) console.log(`No ${kind} were read.`);
  console.log(`${failed} false claims`);
  return failed + unread.size === 0 ? 0 : 1;
}
