/** `npm run verify -- sentence`: reads the sentence above the picture, as long as the page holds it. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { CLAIMS } from "./claims.ts";
import { judge } from "./judge.ts";
import { lectureTrial } from "./lectured.ts";
import { overlappingTrial } from "./overlapping.ts";
import { unreachedTrial } from "./unreached.ts";
import { writtenTrial } from "./written.ts";

const USAGE = `Usage: npm run verify -- sentence [OPTIONS]

  --seed N      the first seed; each further run takes the next (default: random)
  --runs N      how many written streams of faulty clusters (default: 300)
  --lectures N  how many simulated lectures with faults (default: 12)

A third as many of each are sound.`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string", default: "300" },
  lectures: { type: "string", default: "12" },
  help: { type: "boolean" },
} as const;

/** With this many written streams, a kind of claim that is never read must have other words now. */
const ENOUGH_RUNS = 50;

/** Returns the exit code: 1 if any claim was false, or a kind of claim was never read. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed ?? randomInt(1, 1e8));
  const runs = Number(values.runs);
  const lectures = Number(values.lectures);
  if (values.help || ![first, runs, lectures].every((n) => Number.isInteger(n) && n >= 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const groups = [
    ["written streams", runs, writtenTrial],
    ["streams with two leaders", Math.ceil(runs / 5), overlappingTrial],
    ["streams with replies", Math.ceil(runs / 5), unreachedTrial],
    ["lectures", lectures, lectureTrial],
  ] as const;

  const unread = new Set(runs >= ENOUGH_RUNS ? Object.keys(CLAIMS) : []);
  let failed = 0;
  for (const [title, count, trialOf] of groups) {
    for (const isSound of [true, false]) {
      const length = isSound ? Math.ceil(count / 3) : count;
      let claims = 0;
      let flawed = 0;
      for (let seed = first; seed < first + length; seed += 1) {
        const { read, mistakes } = judge(trialOf(seed, isSound));
        for (const [kind, times] of read) {
          unread.delete(kind);
          claims += times;
        }
        for (const [kind, where] of mistakes) {
          console.log(`false "${kind}": seed ${seed}, ${where}`);
        }
        flawed += Number(mistakes.size > 0);
      }

      const what = `${length} ${isSound ? "sound" : "faulty"} ${title}, from seed ${first}`;
      console.log(`${what}: ${claims} claims read; ${flawed} with a false one`);
      failed += flawed;
    }
  }

  for (const kind of unread) console.log(`No sentence had the words of "${kind}".`);
  return failed + unread.size === 0 ? 0 : 1;
}
