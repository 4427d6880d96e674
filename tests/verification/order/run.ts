/** `npm run verify -- order`: checks that the live picture draws true states and votes, causes first. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { runsIn } from "../laws/runs.ts";
import type { Stream } from "../laws/stream.ts";
import { lectureTrial } from "../sentence/lectured.ts";
import { writtenTrial } from "../sentence/written.ts";
import { judgeBusyClocks } from "./clocks.ts";
import { judge } from "./judge.ts";
import { quickStream } from "./quick.ts";

const USAGE = `Usage: npm run verify -- order [OPTIONS]

  --seed N      the first seed; each further run takes the next (default: random)
  --runs N      how many written streams of faulty clusters, of each kind (default: 150)
  --lectures N  how many simulated lectures with faults (default: 12)
  --every N     judge only every Nth of the tests' recordings, or with 0 none (default: 1)

A third as many streams and lectures are sound.`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string", default: "150" },
  lectures: { type: "string", default: "12" },
  every: { type: "string", default: "1" },
  help: { type: "boolean" },
} as const;

type Trial = readonly [name: string, stream: () => Stream];

/** Returns the exit code: 1 if any frame broke a rule, or no crown was judged. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed ?? randomInt(1, 1e8));
  const runs = Number(values.runs);
  const lectures = Number(values.lectures);
  const every = Number(values.every);
  if (values.help || ![first, runs, lectures, every].every((n) => Number.isInteger(n) && n >= 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const seeded = (count: number, write: (seed: number, isSound: boolean) => Stream): Trial[] => [
    ...seedsFrom(first, Math.ceil(count / 3)).map((seed): Trial => [
      `sound seed ${seed}`,
      () => write(seed, true),
    ]),
    ...seedsFrom(first, count).map((seed): Trial => [`seed ${seed}`, () => write(seed, false)]),
  ];

  const groups = {
    "streams with quick elections": seeded(runs, quickStream),
    "streams with slow elections": seeded(runs, (...which) => writtenTrial(...which).stream),
    lectures: seeded(lectures, (...which) => lectureTrial(...which).stream),
    recordings: every === 0 ? [] : recordings().filter((_, index) => index % every === 0),
  };

  let failed = 0;
  let allCrowns = 0;
  for (const [title, trials] of Object.entries(groups)) {
    let held = 0;
    let crowns = 0;
    let voted = 0;
    for (const [name, stream] of trials) {
      const lines = stream();
      const { read, mistakes: found } = judge(lines);
      const late = judgeBusyClocks(lines);
      const mistakes = late ? new Map(found).set("clock of a busy page", late) : found;
      for (const [rule, where] of mistakes) console.log(`${rule}: ${title}, ${name}, ${where}`);
      held += read.held;
      crowns += read.crowns;
      voted += read.voted;
      failed += mistakes.size;
    }

    allCrowns += crowns;
    console.log(
      `${trials.length} ${title}: ${held} frames that waited, ${voted} with votes, ${crowns} crowns`,
    );
  }

  console.log(`${failed} mistakes, from seed ${first}`);
  return failed === 0 && allCrowns > 0 ? 0 : 1;
}

function seedsFrom(first: number, length: number): readonly number[] {
  return Array.from({ length }, (_, index) => first + index);
}

function recordings(): Trial[] {
  return ["exporter-runs", "lectures", "pfsd-runs", "pfsd-class"]
    .flatMap((folder) => runsIn(`tests/fixtures/${folder}`))
    .filter(({ streams }) => streams.length === 1)
    .map(({ name, streams }) => [name, () => streams[0]!]);
}
