/** `npm run verify -- ballots`: holds each cell, verdict and reason of an election against the truth. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { nameOf } from "../grid/habits.ts";
import { CELLS } from "./cells.ts";
import { drawScenes, sceneTrial } from "./grid.ts";
import { MARKS } from "./hearing.ts";
import { type Reading, judge } from "./judge.ts";
import { recordedTrials } from "./pfsd.ts";
import { REASONS } from "./reasons.ts";
import { PARTS, Score } from "./score.ts";
import { lectureTrials } from "./simulated.ts";
import { markOf } from "./table.ts";
import { type Trial, describeTruth } from "./truth.ts";
import { CLAUSES, LEADS } from "./verdicts.ts";

const USAGE = `Usage: npm run verify -- ballots [OPTIONS]

  --from N     the first seed; each further run takes the next (default: random)
  --runs N     how many seeds. Each gives a lecture on four sources, and scenes of the grid (default: 24)
  --share      a small part with fixed seeds, as in CI
  --only TEXT  only the runs whose names have this text, such as "plain" or "recorded class"
  --seed N     only this seed, and print each change of the table and of the reasons`;

const OPTIONS = {
  from: { type: "string" },
  runs: { type: "string" },
  share: { type: "boolean" },
  only: { type: "string", default: "" },
  seed: { type: "string" },
  help: { type: "boolean" },
} as const;

/** The kinds of claims that so few runs have that only a whole run must read them. */
const RARE = /no vote seen|lost the majority|until it left|an old term/;
/** No run has been seen to give these. They are judged if they come, and the unit test reads them. */
const UNSTAGED = /a lost vote|was deposed|a leader that stays|that are ignored/;
const KINDS = [
  ...Object.keys(CELLS).map((kind) => `cell: ${kind}`),
  ...Object.keys({ ...LEADS, ...CLAUSES }).map((kind) => `verdict: ${kind}`),
  ...Object.keys(REASONS).map((kind) => `reason: ${kind}`),
];

interface Run {
  readonly source: string;
  readonly name: string;
  readonly seed: number;
  readonly trials: () => readonly Trial[];
}

/** Returns the exit code: 1 if anything is false, or a kind of claim was never read. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const { share, only, help } = values;
  const isPrinted = values.seed !== undefined;
  const from = Number(values.seed ?? values.from ?? (share ? 1 : randomInt(1, 1e8)));
  const count = Number(values.runs ?? (isPrinted || share ? 1 : 24));
  if (help || ![from, count].every((n) => Number.isInteger(n) && n >= 0)) {
    console.log(USAGE);
    return help ? 0 : 2;
  }

  const seeds = Array.from({ length: count }, (_, index) => from + index);
  const recorded = recordedTrials()
    .slice(0, share ? 1 : undefined)
    .map(([name, trial]) => ({
      source: "recorded",
      name: `recorded ${name}`,
      seed: from,
      trials: () => [trial()],
    }));
  const runs = [...seeds.flatMap(runsOf), ...(isPrinted && only === "" ? [] : recorded)].filter(
    ({ name }) => name.includes(only),
  );

  const scores = new Map<string, Score>();
  let mistakes = 0;
  for (const { source, name, seed, trials } of runs) {
    const score = scores.get(source) ?? new Score();
    scores.set(source, score);

    for (const [viewer, trial] of trials()
      .slice(0, share ? 1 : 2)
      .entries()) {
      const title = `--seed ${seed} --only "${name}"${viewer > 0 ? ", late viewer" : ""}`;
      if (isPrinted) console.log(`\n${title}\n${describeTruth(trial)}`);
      for (const [kind, places] of score.add(isPrinted ? printed(judge(trial)) : judge(trial))) {
        console.log(`false ${kind} (${places.length}): ${title}, ${places[0]}`);
        mistakes += places.length;
      }
    }
  }

  console.log(`\n${MARKS.join(" / ")}`);
  console.log(`${"".padEnd(11)}${PARTS.map((part) => `${part}s`.padEnd(28)).join("")}`.trimEnd());
  for (const [source, score] of scores) console.log(`${source.padEnd(11)}${score.toString()}`);

  const isPart = isPrinted || only !== "";
  const unread = KINDS.filter((kind) => !UNSTAGED.test(kind) && !(share && RARE.test(kind))).filter(
    (kind) => ![...scores.values()].some(({ read }) => read.has(kind)),
  );
  if (!isPart && unread.length > 0) console.log(`Never read: ${unread.join("; ")}`);
  console.log(`${mistakes} false claims, from seed ${from}`);
  return mistakes === 0 && runs.length > 0 && (isPart || unread.length === 0) ? 0 : 1;
}

function runsOf(seed: number): readonly Run[] {
  const lectures = (["demo", "pfsd", "witnesses", "plain"] as const).map((source) => ({
    source,
    name: `${source} lecture`,
    seed,
    trials: () => lectureTrials(seed, source),
  }));

  const scenes = drawScenes(seed).map((habits) => ({
    source: "grid",
    name: `grid ${nameOf(habits)}`,
    seed,
    trials: () => [sceneTrial(habits, seed)],
  }));

  return [...lectures, ...scenes];
}

/** Prints each finding that the reading before did not have. */
function* printed(readings: Iterable<Reading>): Generator<Reading> {
  let before: readonly string[] = [];
  for (const reading of readings) {
    const lines = reading.findings.map((each) => `${markOf(each).padEnd(9)}${each.words}`);
    for (const line of lines) if (!before.includes(line)) console.log(`${reading.when}  ${line}`);
    before = lines;
    yield reading;
  }
}
