/** `npm run verify -- requests`: checks what is told of writes, with and without extensions. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { CLAIMS, type Judgement, judge } from "./judge.ts";
import { LOGGED_CLAIMS, judgeLogged } from "./judge-logged.ts";
import { relabellingTrial, simulatedTrial } from "./logged-trials.ts";
import { trialOf } from "./trial.ts";

const USAGE = `Usage: npm run verify -- requests [OPTIONS]

  --seed N  the first seed; each further run takes the next (default: random)
  --runs N  how many sound clusters, and faulty ones, of each sort (default: 60)`;

const OPTIONS = {
  seed: { type: "string", default: `${randomInt(1, 1e8)}` },
  runs: { type: "string", default: "60" },
  help: { type: "boolean" },
} as const;

/** With this many runs, every habit has had its turn, so every kind of claim must have been read. */
const ENOUGH_RUNS = 6;

const CLUSTERS: Readonly<Record<string, (seed: number, isSound: boolean) => Judgement>> = {
  "without logs": (seed, isSound) => judge(trialOf(seed, isSound)),
  "with logs": (seed, isSound) => judgeLogged(simulatedTrial(seed, isSound)),
  "that relabel": (seed, isSound) => judgeLogged(relabellingTrial(seed, isSound)),
};

/** Returns the exit code: 1 if there was a mistake, or a kind of claim was never read. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed);
  const runs = Number(values.runs);
  if (values.help || ![first, runs].every((n) => Number.isInteger(n) && n >= 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const unread = new Set(runs >= ENOUGH_RUNS ? Object.keys({ ...CLAIMS, ...LOGGED_CLAIMS }) : []);
  let failed = 0;
  for (const [sort, judgeSeed] of Object.entries(CLUSTERS)) {
    for (const health of ["sound", "faulty"]) {
      let claims = 0;
      let flawed = 0;
      for (let seed = first; seed < first + runs; seed += 1) {
        const { read, mistakes } = judgeSeed(seed, health === "sound");
        for (const kind of read) unread.delete(kind);
        for (const mistake of new Set(mistakes)) {
          console.log(`${health}, ${sort}, seed ${seed}: ${mistake}`);
        }
        claims += read.length;
        flawed += Number(mistakes.length > 0);
      }

      const what = `${runs} ${health} clusters ${sort}, from seed ${first}`;
      console.log(`${what}: ${claims} claims read; ${flawed} with a mistake`);
      failed += flawed;
    }
  }

  for (const kind of unread) console.log(`Nothing had the words of "${kind}".`);
  return failed + unread.size === 0 ? 0 : 1;
}
