/** `npm run verify -- views`: scores the answers about daemons that each export their own view. */
import { randomInt } from "node:crypto";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { visibleNamesIn } from "../../../support/server/visible-names.ts";
import { breaksLimit, printFigures } from "../../limits.ts";
import { settleScore } from "../score-file.ts";
import { COLUMNS, type Failure, columnOf, failureLines } from "./failures.ts";
import { COMMITTED_SCORE, type Counted, type MarkCounts, figuresOf, scoreOf } from "./figures.ts";
import { CHOICES, readHabits } from "./habits.ts";
import { VIEW_LAWS, madeFalse, trialsOf } from "./laws.ts";
import { FALSEHOODS, FAULTS, MARKS } from "./marks.ts";
import { scoreWatch } from "./score.ts";
import { simulatedViews } from "./simulated-views.ts";
import { type ViewRun, readViewRun, saveViewRun } from "./view-run.ts";
import { type Watch, isLate, watchesOf } from "./watches.ts";
import { judgeLosses } from "./plain-losses.ts";
import { type Trace, traceOf } from "./trace.ts";

const STORED = "tests/verification/faults/views/runs";

const USAGE = `Usage: npm run verify -- views [OPTIONS] [SAVED RUN…]

  --seed N       the first seed; each further run takes the next (default: random)
  --runs N       how many simulated runs (default: 1 with --seed, 0 with saved runs, else 12)
  --stored       the stored runs of real libraries
  --habits A=B,… these habits, whatever the seed draws
  --share        a fifth of the late viewers, and one trial of a law for each run
  --compare      with --share: judge by the committed score of these runs, in place of the limits
  --update       with --share: write their score, to be committed
  --no-laws      leave out the laws, which is quicker
  --all          describe every wrong answer, not only the first of its kind
  --table        describe none
  --out FOLDER   save each run, and the stream of each answer that is described

Habits:
${Object.entries(CHOICES)
  .map(([name, choices]) => `  ${name}=${choices.join("|")}`)
  .join("\n")}`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string" },
  stored: { type: "boolean", default: false },
  habits: { type: "string", default: "" },
  share: { type: "boolean", default: false },
  compare: { type: "boolean", default: false },
  update: { type: "boolean", default: false },
  "no-laws": { type: "boolean", default: false },
  all: { type: "boolean", default: false },
  table: { type: "boolean", default: false },
  out: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

type Options = ReturnType<typeof readOptions>;

class Table {
  readonly #counts = new Map<string, number>();

  add(row: string, watch: Watch): void {
    const cell = `${row} ${columnOf(watch)}`;
    this.#counts.set(cell, (this.#counts.get(cell) ?? 0) + 1);
  }

  text(rows: readonly string[]): string {
    const line = (name: string, cells: readonly (string | number)[]): string =>
      name.padEnd(16) + cells.map((cell) => String(cell).padStart(13)).join("");
    const countsOf = (row: string): number[] =>
      COLUMNS.map((column) => this.#counts.get(`${row} ${column}`) ?? 0);
    return [line("", COLUMNS), ...rows.map((row) => line(row, countsOf(row)))].join("\n");
  }
}

/** Returns the exit code: 1 if a limit is broken, or with `--compare` if the score has changed. */
export function judgeViews(words: readonly string[]): number {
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

  const table = new Table();
  const hasLaws = !options["no-laws"];
  const scored: (readonly [string, MarkCounts])[] = [];
  for (const { run, trace, key, args } of runsOf(options)) {
    const folder = options.out && join(options.out, basename(run.name));
    if (folder !== undefined) saveViewRun(folder, run);
    const counts: MarkCounts = {};

    const failures = failuresOf(run, options, (row, watch) => {
      table.add(row, watch);
      counts[row] = (counts[row] ?? 0) + 1;
    });

    const losses = trace ? judgeLosses(trace) : [];
    for (const mark of losses.flatMap(({ marks }) => marks)) counts[mark] = (counts[mark] ?? 0) + 1;
    const wrongLosses = losses
      .filter(({ marks }) => marks.length > 1)
      .map(({ text }) => `  ${text}`);

    scored.push([key, counts]);
    const wrong = failures.length + wrongLosses.length;
    if (wrong === 0) continue;

    console.log(`WRONG (${wrong}): npm run verify -- views ${args} --out dist/views`);
    const lines = [...failureLines(failures, options.all, folder), ...wrongLosses];
    if (!options.table) console.log(`${lines.join("\n")}\n`);
  }

  console.log(table.text([...MARKS, ...(hasLaws ? VIEW_LAWS : [])]));
  const figures = figuresOf(scored.map(([, counts]) => counts));
  printFigures(figures);
  if (!options.compare && !options.update) return figures.some(breaksLimit) ? 1 : 0;

  const found = Object.fromEntries(scored.map(([key, counts]) => [key, scoreOf(counts)]));
  return settleScore(COMMITTED_SCORE, found, options.update) ? 0 : 1;
}

/** Each run, with its key in the committed score, and the arguments that repeat it alone. */
function* runsOf({
  saved,
  seed,
  runs,
  habits,
  fixed,
}: Options): Generator<{ run: ViewRun; trace?: Trace; key: string; args: string }> {
  for (const folder of saved) {
    yield { run: readViewRun(folder), key: basename(folder), args: folder };
  }

  for (let next = seed; next < seed + runs; next++) {
    const trace = traceOf(next);
    yield {
      run: simulatedViews(next, fixed, trace),
      trace,
      key: `${next}`,
      args: `--seed ${next}${habits && ` --habits ${habits}`}`,
    };
  }
}

function failuresOf(
  run: ViewRun,
  options: Options,
  count: (row: Counted, watch: Watch) => void,
): readonly Failure[] {
  const score = memoizeWeak(scoreWatch);
  const watches = watchesOf(run).filter(
    (watch) => !options.share || !isLate(watch) || (watch.seconds[0]!.at + run.seed) % 5 === 0,
  );
  const trials = (options["no-laws"] ? [] : trialsOf(run, watches)).filter(
    (_, index, all) => !options.share || index === run.seed % all.length,
  );
  const failures: Failure[] = [];
  for (const judged of watches.flatMap((watch) => score(watch))) {
    for (const mark of judged.marks) count(mark, judged.watch);
    for (const what of FAULTS) if (judged.marks.includes(what)) failures.push({ ...judged, what });
  }

  for (const { law, original, changed } of trials) {
    for (const judged of madeFalse(score(original), score(changed))) {
      const falsehood = FALSEHOODS.find((each) => judged.marks.includes(each));
      count(law, changed);
      failures.push({ ...judged, what: `${law}: ${falsehood}` });
    }
  }

  return failures;
}

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: OPTIONS,
    allowPositionals: true,
  });

  const count = (name: "seed" | "runs", otherwise: number): number => {
    const text = values[name];
    if (text === undefined) return otherwise;
    if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
    throw new Error(`--${name} takes a whole number from 1 to 999999999.`);
  };

  const isAsCommitted =
    values.share && !values["no-laws"] && values.habits === "" && positionals.length === 0;
  if ((values.compare || values.update) && !isAsCommitted) {
    throw new Error(
      "--compare and --update need --share, and no --habits, --no-laws or saved run.",
    );
  }

  const stored = values.stored ? visibleNamesIn(STORED).map((name) => join(STORED, name)) : [];
  const saved = [...stored, ...positionals];
  const usualRuns = saved.length > 0 ? 0 : 12;

  return {
    ...values,
    saved,
    seed: count("seed", randomInt(1, 1e8)),
    runs: count("runs", values.seed === undefined ? usualRuns : 1),
    fixed: readHabits(values.habits),
  };
}
