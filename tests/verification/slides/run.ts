/** `npm run verify -- slides`: holds every slide that the page offers against the laws. */
import { parseArgs } from "node:util";
import type { Launcher } from "../../support/launcher.ts";
import { settleScore } from "../faults/score-file.ts";
import { Workers } from "../workers.ts";
import type { Verdict } from "./judge.ts";
import { COMMITTED_SCORE, type Tally, distinct, printFaults, tallyOf } from "./score.ts";
import { LECTURE, type Outcome, type Trial, listRecordings, runTrial } from "./trials.ts";

const USAGE = `Usage: npm run verify -- slides [OPTIONS]

  --seed N          the demo's seed, and the first of the random runs (default: 1)
  --length N        press every sequence of up to N of the five buttons (default: 4)
  --runs N          runs of eight random presses, with the menus and in haste (default: 200)
  --presses LIST    play only these, such as "write,+crash,freeze:node-2"
  --coarse          with those, let the frames of one millisecond share an instant
  --out FILE        save the recording of those presses
  --recording FILE  judge only this recording
  --examples N      print so many examples of each kind of fault (default: 1)
  --show LAW        print the slides of that law's examples
  --compare         fail unless the counts are those in score.json
  --update          write the counts to score.json`;

const OPTIONS = {
  seed: { type: "string", default: "1" },
  length: { type: "string", default: "4" },
  runs: { type: "string", default: "200" },
  presses: { type: "string" },
  coarse: { type: "boolean" },
  out: { type: "string" },
  recording: { type: "string" },
  examples: { type: "string", default: "1" },
  show: { type: "string" },
  compare: { type: "boolean" },
  update: { type: "boolean" },
  help: { type: "boolean" },
} as const;

const RANDOM_PRESSES = 8;
/** Both leaders of a split get a write, when the old one's is already doomed. */
const TWO_WRITES = ["split", "^write"];
const workers = new Workers(runTrial);

interface Part {
  readonly name: string;
  readonly verdicts: () => Promise<readonly Verdict[]>;
  /** It has committed counts. In any other part, no law of the screen may be broken. */
  readonly mayBreak?: true;
}

/** Returns the exit code: 1 if a law is broken that must hold, or a count is not the committed one. */
export async function main(args: readonly string[], { ownUrl: bundle }: Launcher): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const { presses, coarse: isCoarse, out, recording, show, compare, update, help } = values;
  const [seed, length, runs] = [Number(values.seed), Number(values.length), Number(values.runs)];
  if (help || ![seed, length, runs].every(Number.isInteger)) {
    console.log(USAGE);
    return help ? 0 : 2;
  }

  const of = (trials: readonly Trial[]) => async () =>
    (await runAll(bundle, trials)).flatMap(({ verdicts }) => verdicts);
  const random = Array.from({ length: runs }, (_, n) => ({
    seed: seed + n,
    count: RANDOM_PRESSES,
  }));
  const doomed = random
    .slice(0, Math.ceil(runs / 4))
    .map((run) => ({ seed: run.seed, presses: TWO_WRITES, isCoarse: true }));
  const others = listRecordings().map((file) => ({ recording: file }));

  const whole: readonly Part[] = [
    { name: `${seed} --length ${length}`, verdicts: () => pressEvery(bundle, seed, length) },
    { name: `${seed} --runs ${runs}`, verdicts: of(random) },
    { name: `${seed} --presses "${TWO_WRITES.join()}" --coarse`, verdicts: of(doomed) },
    { name: "the recorded lecture", verdicts: of([{ recording: LECTURE }]) },
    { name: "other recordings", verdicts: of(others), mayBreak: true },
  ];
  const chosen: readonly Part[] = [
    ...(presses === undefined
      ? []
      : [{ name: presses, verdicts: of([{ seed, presses: presses.split(","), isCoarse, out }]) }]),
    ...(recording === undefined ? [] : [{ name: recording, verdicts: of([{ recording }]) }]),
  ];

  const tallies: Record<string, Tally> = {};
  let isSound = true;
  for (const part of chosen.length > 0 ? chosen : whole) {
    const verdicts = distinct(await part.verdicts());
    const tally = tallyOf(verdicts);
    const { replays, slides, screen, member } = tally;
    console.log(
      `${part.name}: of ${replays} replays with ${slides} slides, ${screen} break a law of the screen, ` +
        `and ${member} show states that the members didn't have`,
    );
    printFaults(verdicts, Number(values.examples), show);

    tallies[part.name] = tally;
    isSound &&= screen === 0 || part.mayBreak === true;
  }

  const isSettled = !(compare || update) || settleScore(COMMITTED_SCORE, tallies, update === true);
  return isSound && isSettled ? 0 : 1;
}

/** Breadth first, so that each example is a shortest one. Only enabled buttons are pressed. */
async function pressEvery(bundle: string, seed: number, length: number): Promise<Verdict[]> {
  const verdicts: Verdict[] = [];
  let sequences: readonly (readonly string[])[] = [[]];
  for (let count = 0; count <= length; count += 1) {
    const outcomes = await runAll(
      bundle,
      sequences.map((presses) => ({ seed, presses })),
    );
    verdicts.push(...outcomes.flatMap((outcome) => outcome.verdicts));
    sequences = sequences.flatMap((presses, n) =>
      outcomes[n]!.possible.map((next) => [...presses, next]),
    );
  }

  return verdicts;
}

async function runAll(bundle: string, trials: readonly Trial[]): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  await workers.run(bundle, trials, (outcome) => outcomes.push(outcome));
  return outcomes;
}
