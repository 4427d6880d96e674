/** `npm run verify -- lectures`: gives random lectures, and checks every claim about their past. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { ExportedRaft } from "../../../support/exporter/exported-raft.ts";
import { breaksLimit, printFigures } from "../../limits.ts";
import { Workers } from "../../workers.ts";
import { ETCD_KINDS, runEtcd } from "../etcd-cluster.ts";
import { buildMember, runReal } from "../real-cluster.ts";
import { settleScore } from "../score-file.ts";
import { scoreClients } from "./client-lecture.ts";
import { COMMITTED_SCORE, tallyOf } from "./committed-score.ts";
import { type JudgedLecture, cardsPerFault, figuresOf, flawless } from "./figures.ts";
import {
  FAULTS,
  LECTURE_KINDS,
  type Lecture,
  drawLecture,
  shortestLecture,
  drawPlainLecture,
} from "./lecture.ts";
import { type PlayedLecture, play } from "./play.ts";
import { lectureOf } from "./real-lecture.ts";
import { type LectureScore, MISTAKES, type Mistake, scoreLecture } from "./score.ts";
import type { TrueFault } from "./true-past.ts";

const WHOLE = ["--runs", "200", "--apart", "30", "--plain", "24"];
const USAGE = `Usage: npm run verify -- lectures [OPTIONS]

  --seed N     the first seed; each further lecture takes the next (default: random)
  --runs N     how many lectures with faults that overlap (default: 30)
  --apart N    how many more, with faults 10 s apart (default: 0)
  --plain N    how many more, on exporters without terms; their seeds begin anew (default: 0)
  --faults N   how many faults each has (default: ${FAULTS})
  --shrink N   for how many failures the shortest lecture is searched (default: 3)
  --compare    judge by the committed score of these seeds, in place of the limits
  --update     write their score, to be committed
  --hashicorp  real hashicorp/raft processes, in place of the simulator; needs a build
  --etcd PATH  the cluster of demo --etcd, in place of the simulator; needs a build

Without any option, it runs the whole check: ${WHOLE.join(" ")}.
--compare and --update are for simulated lectures of ${FAULTS} faults without --apart, and shrink none.`;

const OPTIONS = {
  seed: { type: "string", default: `${randomInt(1, 1e9)}` },
  runs: { type: "string", default: "30" },
  apart: { type: "string", default: "0" },
  plain: { type: "string", default: "0" },
  faults: { type: "string", default: `${FAULTS}` },
  shrink: { type: "string", default: "3" },
  compare: { type: "boolean", default: false },
  update: { type: "boolean", default: false },
  hashicorp: { type: "boolean", default: false },
  etcd: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

interface Outcome {
  readonly faults: readonly TrueFault[];
  readonly score: LectureScore;
}

const WORKERS = new Workers(giveSimulated);

/** Returns the exit code: 1 if a limit is broken, or with `--compare` if the score has changed. */
export async function judgeLectures(args: readonly string[], bundle: string): Promise<number> {
  const { values } = parseArgs({ args: args.length === 0 ? WHOLE : [...args], options: OPTIONS });
  const { etcd, hashicorp, compare, update, help } = values;
  const isReal = hashicorp || etcd !== undefined;
  const usesScore = compare || update;
  const names = ["seed", "runs", "apart", "plain", "faults", "shrink"] as const;
  const numbers = names.map((name) => Number(values[name]));
  const [first = 0, runs = 0, apart = 0, plain = 0, faults = 0, shrinks = 0] = numbers;
  if (
    help ||
    (usesScore && (isReal || apart > 0 || faults !== FAULTS)) ||
    !numbers.every((each) => Number.isInteger(each) && each >= 0) ||
    (isReal && plain > 0) ||
    (runs + apart + plain) * faults === 0
  ) {
    console.log(USAGE);
    return help ? 0 : 2;
  }

  const kinds = LECTURE_KINDS.filter(
    (kind) => !etcd || kind === "three-sides" || ETCD_KINDS.includes(kind),
  );
  const isApart = (seed: number): boolean => seed >= first + runs;
  const seeds = Array.from({ length: runs + apart }, (_, index) => first + index);
  const lectures = [
    ...seeds.map((seed) =>
      drawLecture(seed, { count: faults, possible: kinds, isApart: isApart(seed) }),
    ),
    ...Array.from({ length: plain }, (_, index) => drawPlainLecture(first + index, faults)),
  ];
  const scores: JudgedLecture[] = [];
  let failures = 0;

  const take = (outcome: Outcome, lecture: Lecture): void => {
    const { score } = outcome;
    const { seed } = lecture;
    const source = isReal ? "real" : lecture.source;
    scores.push({ ...score, source, isApart: isApart(seed) });
    if (score.mistakes[0] === undefined) return;
    failures += 1;
    const other = source === "plain" ? "plain" : isApart(seed) && "apart";
    const size = other ? `--runs 0 --${other} 1` : "--runs 1";
    describe(`--seed ${seed} ${size} (${source})`, outcome);
    if (!isReal && !usesScore && failures <= shrinks) describeShortest(lecture, score.mistakes[0]);
  };
  if (isReal) {
    for (const lecture of lectures) take(await giveReal(lecture, etcd), lecture);
  } else {
    await WORKERS.run(bundle, lectures, take);
  }

  console.log(`\nSeeds ${first} to ${first + Math.max(seeds.length, plain) - 1}`);
  printTable(scores);
  const figures = figuresOf(scores);
  printFigures(figures);
  if (!usesScore) return figures.some(breaksLimit) ? 1 : 0;

  const hasFewCards = !breaksLimit(cardsPerFault(scores));
  const found = Object.fromEntries(
    scores.map((score, index) => [keyOf(lectures[index]!), tallyOf(score)]),
  );
  const isAccepted = settleScore(COMMITTED_SCORE, found, update);
  if (!hasFewCards) console.log("There are too many cards for each fault.");

  return isAccepted && hasFewCards ? 0 : 1;
}

function keyOf({ source, seed }: Lecture): string {
  return source === "plain" ? `plain-${seed}` : `${seed}`;
}

function giveSimulated(lecture: Lecture): Outcome {
  const played = play(lecture);
  const past = scoreLecture(played);
  // The check of clients always uses the demo's stream, so a plain lecture would add nothing to it.
  if (lecture.source === "plain") return { faults: played.truth.faults, score: past };

  const { claims, mistakes } = scoreClients(lecture);
  const score = { ...past, clientClaims: claims.length, mistakes: [...past.mistakes, ...mistakes] };
  return { faults: played.truth.faults, score };
}

async function giveReal(lecture: Lecture, etcd: string | undefined): Promise<Outcome> {
  const played = await playReal(lecture, etcd);
  return { faults: played.truth.faults, score: scoreLecture(played) };
}

async function playReal(lecture: Lecture, etcd: string | undefined): Promise<PlayedLecture> {
  const schedule = { ...lecture, spells: [{ from: 0, writesPerSecond: 3 }] };
  if (etcd !== undefined) return lectureOf(await runEtcd(schedule, etcd));
  const builder = new ExportedRaft();
  try {
    return lectureOf(await runReal(schedule, await buildMember(builder)));
  } finally {
    builder.remove();
  }
}

function describe(title: string, { faults, score: { mistakes } }: Outcome): void {
  const actions = faults.map(
    ({ kind, members, from, until }) =>
      `${kind} ${members.join()} from ${from / 1_000} to ${until / 1_000}`,
  );
  console.log(`${title}: ${actions.join("; ")}`);
  for (const { kind, viewer, text } of mistakes) {
    console.log(`  ${kind}, ${viewer} viewer: ${text}`);
  }
}

function describeShortest(lecture: Lecture, { kind }: Mistake): void {
  const fails = (each: Lecture): boolean => {
    const { mistakes } = kind === "clients" ? scoreClients(each) : scoreLecture(play(each));
    return mistakes.some((mistake) => mistake.kind === kind);
  };
  const shortest = shortestLecture(lecture, fails);
  describe("The shortest lecture that shows it", giveSimulated(shortest));
}

function totalOf(
  scores: readonly LectureScore[],
  key: "claims" | "clientClaims" | "tallies",
): number {
  return scores.reduce((sum, score) => sum + (score[key] ?? 0), 0);
}

function printTable(scores: readonly LectureScore[]): void {
  const mistakes = scores.flatMap((score) => score.mistakes);
  console.log(
    `${scores.length} lectures, ${flawless(scores)} without a mistake; ${totalOf(scores, "claims")} claims about the past, ` +
      `${totalOf(scores, "clientClaims")} about requests and values, ${totalOf(scores, "tallies")} live tallies`,
  );

  for (const [kind, what] of Object.entries(MISTAKES)) {
    console.log(
      `${String(mistakes.filter((each) => each.kind === kind).length).padStart(6)}  ${what}`,
    );
  }
}
