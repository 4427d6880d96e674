/** `npm run verify -- faults`: makes runs under random faults, or reads saved ones, and scores them. */
import { randomInt } from "node:crypto";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ExportedRaft } from "../../support/exporter/exported-raft.ts";
import type { Launcher } from "../../support/launcher.ts";
import { describeMistakes, rowsOf, tableOf } from "./aims.ts";
import { ETCD_KINDS, runEtcd } from "./etcd-cluster.ts";
import { judgeLectures } from "./lectures/run.ts";
import { buildMember, runReal } from "./real-cluster.ts";
import { type Run, readRun, readTestimony, saveRun } from "./saved-run.ts";
import { FAULT_KINDS, type FaultKind, type Schedule, drawSchedule } from "./schedule.ts";
import { type Score, scoreRun } from "./score.ts";
import { SIMULATED_KINDS, runSimulated } from "./simulated-run.ts";
import { type Observations, trueSeconds } from "./truth.ts";
import { judgeViews } from "./views/run.ts";

const USAGE = `Usage, after a build: npm run verify -- faults [OPTIONS] [SAVED RUN…]

  --seed N          the first seed; each further run takes the next (default: random)
  --runs N          how many runs (default: 4)
  --side-by-side N  how many at once (default: 4)
  --minutes N       the length of each (default: 6.5)
  --voters N        3 to 5 (default: by the seed)
  --kinds A,B       only these faults: ${FAULT_KINDS.join(", ")}
  --simulated       the simulator in virtual time, in place of real processes
  --etcd PATH       the cluster of demo --etcd, in place of hashicorp/raft; "etcd" is the PATH's
  --out FOLDER      for the runs, and the cuts that show mistakes (default: dist/faults)
  --all             describe every mistake, also where its aim is met
  --table           describe none, which is quicker
  --rejudge         work out the truth of saved runs anew, and save it

Folders of saved runs are scored without being run.`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string", default: "4" },
  "side-by-side": { type: "string", default: "4" },
  minutes: { type: "string", default: "6.5" },
  voters: { type: "string" },
  kinds: { type: "string" },
  simulated: { type: "boolean", default: false },
  etcd: { type: "string" },
  out: { type: "string", default: "dist/faults" },
  all: { type: "boolean", default: false },
  table: { type: "boolean", default: false },
  rejudge: { type: "boolean", default: false },
  help: { type: "boolean", default: false },
} as const;

/** So much of a run of etcd is a storm of elections. */
const STORM_SHARE = 0.4;

type Options = ReturnType<typeof readOptions>;

/** Returns the exit code: 1 if an aim is missed. */
export async function main(words: readonly string[], { ownUrl }: Launcher): Promise<number> {
  if (words[0] === "--views") return judgeViews(words.slice(1));
  if (words[0] === "--lectures") return judgeLectures(words.slice(1), ownUrl);

  let options: Options;
  try {
    options = readOptions(words);
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }

  if (options.help) {
    console.log(USAGE);
    return 0;
  }

  process.once("SIGINT", () => process.exit(130));
  process.once("SIGTERM", () => process.exit(143));
  const folders = options.saved.length > 0 ? options.saved : await makeRuns(options);
  const scores: Score[] = [];
  for (const folder of folders) {
    scores.push(await scoreRun(options.rejudge ? rejudged(folder) : readRun(folder)));
  }

  console.log(tableOf(scores));
  const rows = rowsOf(scores);
  const told = rows.flatMap(({ kind, isMet }) => (isMet && !options.all ? [] : kind));
  for (const score of options.table ? [] : scores) {
    for (const text of await describeMistakes(score, told, join(options.out, "cuts"))) {
      console.log(`\n${text}`);
    }
  }

  return rows.every(({ isMet }) => isMet) ? 0 : 1;
}

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: OPTIONS,
    allowPositionals: true,
  });

  const count = (
    name: "seed" | "runs" | "side-by-side" | "voters",
    least: number,
    most: number,
  ) => {
    const value = Number(values[name]);
    if (Number.isInteger(value) && value >= least && value <= most) return value;
    throw new Error(`--${name} takes a whole number from ${least} to ${most}.`);
  };

  const minutes = Number(values.minutes);
  if (!(minutes > 0 && minutes <= 60)) {
    throw new Error("--minutes takes a number above 0, up to 60.");
  }

  const isEtcd = values.etcd !== undefined;
  if (isEtcd && values.simulated) throw new Error("Choose either --etcd or --simulated.");

  const realKinds = isEtcd ? ETCD_KINDS : FAULT_KINDS;
  const possible: readonly FaultKind[] = values.simulated ? SIMULATED_KINDS : realKinds;
  const kinds = (values.kinds?.split(",") ?? possible) as readonly FaultKind[];
  const unknown = kinds.find((kind) => !possible.includes(kind));
  if (unknown !== undefined) throw new Error(`This cluster has no fault "${unknown}".`);

  return {
    ...values,
    saved: positionals,
    seed: values.seed === undefined ? randomInt(1, 1e9) : count("seed", 0, 2 ** 31),
    runs: count("runs", 1, 1_000),
    sideBySide: count("side-by-side", 1, 32),
    voters: values.voters === undefined ? undefined : count("voters", 3, 5),
    lengthMs: minutes * 60_000,
    stormMs: isEtcd ? STORM_SHARE * minutes * 60_000 : 0,
    kinds,
  };
}

/** Returns the folders in which the runs are saved. */
async function makeRuns(options: Options): Promise<readonly string[]> {
  const { simulated, etcd } = options;
  if (simulated) return saveRuns(options, "simulated", runSimulated);
  if (etcd !== undefined) return saveRuns(options, "etcd", (schedule) => runEtcd(schedule, etcd));

  const builder = new ExportedRaft();
  try {
    const program = await buildMember(builder);
    return await saveRuns(options, "real", (schedule) => runReal(schedule, program));
  } finally {
    builder.remove();
  }
}

async function saveRuns(
  options: Options,
  prefix: string,
  play: (schedule: Schedule, seed: number) => Observations | Promise<Observations>,
): Promise<readonly string[]> {
  const waiting = Array.from({ length: options.runs }, (_, index) => options.seed + index);
  const folderOf = (seed: number) => join(options.out, `${prefix}-${seed}`);
  const folders = waiting.map(folderOf);

  const work = async (): Promise<void> => {
    while (waiting.length > 0) {
      const seed = waiting.shift()!;
      const schedule = drawSchedule({ ...options, seed });
      const name = folderOf(seed);
      console.log(
        `Seed ${seed}: ${schedule.voters} voters, ${schedule.faults.length} faults, ${name}`,
      );
      const observed = await play(schedule, seed);

      saveRun(
        name,
        { ...observed, name, seed, seconds: trueSeconds(observed) },
        observed.testimony,
      );
    }
  };

  await Promise.all(Array.from({ length: options.sideBySide }, work));
  return folders;
}

function rejudged(folder: string): Run {
  const run = readRun(folder);
  const testimony = readTestimony(folder);
  const judged = { ...run, seconds: trueSeconds({ ...run, testimony }) };
  saveRun(folder, judged, testimony);
  return judged;
}
