/** The command `npm run verify -- laws`: tries the laws on the recordings in the tests. */
import { join } from "node:path";
import { parseArgs } from "node:util";
import { shortOrLong } from "../../support/core/long.ts";
import { SEED } from "../../support/core/seed.ts";
import type { Launcher } from "../../support/launcher.ts";
import { breaksLimit, printFigures } from "../limits.ts";
import { Workers } from "../workers.ts";
import type { Violation } from "./comparisons.ts";
import { type Failure, failureLines, writeSmallest } from "./failure.ts";
import { type Outcome, figuresOf } from "./figures.ts";
import { LAWS, type Law, appliesTo, tryLaw } from "./laws.ts";
import { runsIn } from "./runs.ts";
import type { Run } from "./stream.ts";

const USAGE = `Usage: npm run verify -- laws [LAW…] [OPTIONS]

  --only TEXT   only the runs whose names contain the text
  --from DIR    the recordings below this folder, instead of those in the tests
  --seeds N     how many seeds to try, beginning with RAFTGLASS_SEED (1; with RAFTGLASS_LONG=1, 10)
  --share       a tenth of the trials, with every law and every recording among them
  --shrink N    how many failures to shrink (3)

Laws: ${LAWS.map(({ name }) => name).join(", ")}`;

const OPTIONS = {
  only: { type: "string", default: "" },
  from: { type: "string", default: "tests" },
  seeds: { type: "string", default: String(shortOrLong(1, 10)) },
  share: { type: "boolean", default: false },
  shrink: { type: "string", default: "3" },
} as const;

/** In a share, each run gets one in so many laws. */
const SHARE = 10;
/** A slow law about several exporters gets one in so many of their runs. */
const SLOW_SHARE = 4;

/** All trials of a run go to one worker, because they share the answers to that run. */
interface Task {
  readonly run: Run;
  readonly trials: readonly { readonly lawName: string; readonly seed: number }[];
}

const WORKERS = new Workers(({ run, trials }: Task) =>
  trials.map(({ lawName, seed }) => {
    const { original, violations } = tryLaw(lawNamed(lawName), run, seed);
    return { lawName, seed, seconds: original.seconds.length, violations };
  }),
);

/** A row of the table. */
class Tally {
  trials = 0;
  seconds = 0;
  /** Seconds, and differences that concern a whole recording. */
  reassuring = 0;
  different = 0;

  add(seconds: number, violations: readonly Violation[]): void {
    const moments = new Map(violations.map((each) => [each.at ?? each.what, each.isReassuring]));
    const reassuring = [...moments.values()].filter(Boolean).length;
    this.trials += 1;
    this.seconds += seconds;
    this.reassuring += reassuring;
    this.different += moments.size - reassuring;
  }
}

/** Returns the exit code: 1 if a limit is broken. */
export async function main(args: readonly string[], { ownUrl }: Launcher): Promise<number> {
  const options = readOptions(args);
  if (options === undefined) {
    console.error(USAGE);
    return 2;
  }

  const { laws, runs, seeds, shrink, isShare } = options;
  const tallies = new Map(laws.map((law) => [law, new Tally()]));
  const failures: Failure[] = [];
  const outcomes: Outcome[] = [];

  const tasks = runs.map((run, place) => {
    const trials = laws.flatMap((law, index) => {
      // Few runs have several exporters, so the laws about those get them all, unless slow.
      const ofPeers = law.isSlow ? SLOW_SHARE : 1;
      const turn = place + index + (seeds[0] ?? 0);
      const isInShare = turn % (law.needsPeers ? ofPeers : SHARE) === 0;
      if (!appliesTo(law, run) || (isShare && !isInShare)) return [];
      return (law.isRandom ? seeds : seeds.slice(0, 1)).map((seed) => ({
        lawName: law.name,
        seed,
      }));
    });

    return { run, trials };
  });

  await WORKERS.run(ownUrl, tasks, (results, { run }) => {
    for (const { lawName, seed, seconds, violations } of results) {
      const law = lawNamed(lawName);
      tallies.get(law)!.add(seconds, violations);
      outcomes.push({ seed: law.isRandom ? seed : undefined, hasFailed: violations.length > 0 });
      if (violations.length > 0) failures.push({ law, run, seed, violations });
    }
  });

  printTable(tallies, runs);
  for (const [index, failure] of failures.entries()) {
    console.log(["", ...failureLines(failure)].join("\n"));
    // CI keeps only the end of the output.
    if (failures.length - index > shrink) continue;
    const name = `${failure.law.name}-${failure.run.name.replaceAll("/", "-")}`;
    console.log(writeSmallest(failure, join("dist", "laws", name)).join("\n"));
  }

  const figures = figuresOf(outcomes);
  printFigures(figures);
  return figures.some(breaksLimit) ? 1 : 0;
}

function lawNamed(name: string): Law {
  return LAWS.find((law) => law.name === name)!;
}

/** Undefined if the arguments are wrong, or leave nothing to try. */
function readOptions(args: readonly string[]) {
  try {
    const parsed = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
    const { values, positionals: names } = parsed;
    const laws = LAWS.filter(({ name }) => names.length === 0 || names.includes(name));
    const all = runsIn(values.from);
    const named = all.filter(({ name }) => name === values.only);
    const runs = named.length > 0 ? named : all.filter(({ name }) => name.includes(values.only));
    const isRandom = process.env["RAFTGLASS_SEED"] === "random";
    const first = isRandom ? 1 + Math.floor(Math.random() * 2 ** 31) : SEED;
    const seeds = Array.from({ length: Number(values.seeds) }, (_, index) => first + index);
    const shrink = Number(values.shrink);
    const isValid = laws.length >= names.length && shrink >= 0;
    if (!isValid || runs.length * seeds.length === 0) return undefined;

    return { laws, runs, seeds, shrink, isShare: values.share };
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return undefined;
  }
}

function printTable(tallies: ReadonlyMap<Law, Tally>, runs: readonly Run[]): void {
  const row = (name: string, ...cells: readonly (string | number)[]): void =>
    console.log(name.padEnd(20) + cells.map((cell) => String(cell).padStart(16)).join(""));
  const mergers = runs.filter(({ streams }) => streams.length > 1).length;
  console.log(`Recordings: ${runs.length - mergers}. Runs of several exporters: ${mergers}.\n`);
  row("law", "trials", "seconds", "newly healthy", "other failures");
  for (const [{ name }, { trials, seconds, reassuring, different }] of tallies) {
    row(name, trials, seconds, reassuring, different);
  }
}
