/** `npm run verify -- grid`: tells six stories in every habit of an exporter without extensions. */
import { parseArgs } from "node:util";
import { settleScore } from "../faults/score-file.ts";
import { breaksLimit, printFigures } from "../limits.ts";
import { findCauses } from "./causes.ts";
import { type Habits, SETS, drawHabits, nameOf } from "./habits.ts";
import { type Outcome, findLookTimes, judgeScene } from "./oracle.ts";
import { buildScene } from "./scene.ts";
import { COMMITTED_SCORE, figuresOf, tallyOf } from "./score.ts";
import { watch } from "./watch.ts";

const USAGE = `Usage: npm run verify -- grid [OPTIONS]

  --seed N     draws the minor habits and all delays (default: 1)
  --draws N    scenes for each combination of the major habits (default: 6)
  --set N      the minor habits: 2 and 3 have other rates, sizes and names, and untidy streams (default: 1)
  --only TEXT  only scenes whose names have all of these parts, such as "traffic=own,size=3"
  --show       print each scene's stream and what was said of it
  --list       print each scene that is false or mute
  --compare    fail unless the counts are those in score.json
  --update     write the counts to score.json`;

const OPTIONS = {
  seed: { type: "string", default: "1" },
  draws: { type: "string", default: "6" },
  set: { type: "string", default: "1" },
  only: { type: "string", default: "" },
  show: { type: "boolean" },
  list: { type: "boolean" },
  compare: { type: "boolean" },
  update: { type: "boolean" },
  help: { type: "boolean" },
} as const;

/** So many draws make the grid for which the limits on right answers were set. */
const USUAL_DRAWS = Number(OPTIONS.draws.default);

interface Trial extends Outcome {
  readonly habits: Habits;
}

/** Returns the exit code: 1 if a limit is broken, or the counts are not the committed ones. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const { set, only, show, list, compare, update, help } = values;
  const seed = Number(values.seed);
  const draws = Number(values.draws);
  const minor = SETS[Number(set) - 1];
  const isUsual = minor === SETS[0];
  const isScored = compare || update;
  if (help || !minor || !Number.isInteger(seed) || !(draws > 0) || (isScored && only !== "")) {
    console.log(USAGE);
    return help ? 0 : 2;
  }

  const { drawn, possible } = drawHabits(minor, draws, seed);
  const parts = only.split(",").filter(Boolean);
  const trials = drawn
    .filter((habits) => parts.every((part) => `${nameOf(habits)},`.includes(`${part},`)))
    .map((habits) => tryScene(habits, seed, show === true));

  if (list || show) printMistakes(trials);
  printKinds(trials);
  console.log(`Seed ${seed} drew ${trials.length} of ${possible} possible scenes.`);
  const figures = figuresOf(trials, isUsual && only === "" && draws >= USUAL_DRAWS);
  printFigures(figures);

  const key = `${seed} --draws ${draws}${isUsual ? "" : ` --set ${set}`}`;
  const isSettled =
    !isScored || settleScore(COMMITTED_SCORE, { [key]: tallyOf(trials) }, update === true);
  return isSettled && !figures.some(breaksLimit) ? 0 : 1;
}

function tryScene(habits: Habits, seed: number, isShown: boolean): Trial {
  const scene = buildScene(habits, seed);
  const times = findLookTimes(scene);
  const told = watch(scene.frames, times);

  if (isShown) {
    const { name, faultAt, wonAt, wokeAt, endAt } = scene;
    console.log(name, { faultAt, wonAt, wokeAt, endAt });
    for (const { at, text } of scene.frames) console.log(at.toFixed(0).padStart(7), text);
    console.dir({ times, ...told }, { depth: 4 });
  }

  return { habits, ...judgeScene(scene, told) };
}

function printMistakes(trials: readonly Trial[]): void {
  for (const { habits, mistakes } of trials) {
    for (const { mark, what, text } of mistakes) {
      console.log(`${mark}: ${what}\t${nameOf(habits)}\t${text}`);
    }
  }
}

/** Prints each kind of mistake, with the habits that lead to it and an example. */
function printKinds(trials: readonly Trial[]): void {
  const all = trials.map(({ habits }) => habits);
  const mistakes = trials.flatMap((trial) =>
    trial.mistakes.map((mistake) => ({ ...mistake, habits: trial.habits })),
  );
  const kinds = Map.groupBy(mistakes, ({ mark, what }) => `${mark}: ${what}`);

  for (const [kind, some] of [...kinds].toSorted(([a], [b]) => a.localeCompare(b))) {
    const { text, habits } = some[0]!;
    const causes = findCauses(new Set(some.map((each) => each.habits)), all);
    const example = [`For example: ${text}`, `--only "${nameOf(habits)}"`];
    console.log([`${kind} (${some.length})`, ...causes, ...example].join("\n    "));
  }
}
