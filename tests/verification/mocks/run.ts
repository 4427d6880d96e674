/** `npm run verify -- mocks`: scores `status` at each second of small written streams. */
import { randomInt } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Verdict, verdictsOf } from "../../support/verdicts.ts";
import { marksOfTwin, verdictsOfTwin } from "./judge-twins.ts";
import { type Marks, OF_FAULTY, OF_SOUND, firstMark, outcomeOf } from "./marks.ts";
import { Mock } from "./mock.ts";
import { FAULTY, SOUND, type Scripts } from "./scripts.ts";
import { FAULTS, type Twin, twinOf } from "./twins.ts";

const USAGE = `Usage: npm run verify -- mocks [OPTIONS]

  --seed N      the first seed; each further run takes the next (default: random)
  --runs N      how many sound mocks, and half as many faulty ones and sets of twins (default: 300)
  --out FOLDER  save the stream of each mock that is described`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string", default: "300" },
  out: { type: "string" },
  help: { type: "boolean" },
} as const;

/** One mock, ready to be marked. */
interface Trial {
  readonly description: string;
  readonly recording: string;
  readonly verdicts: readonly Verdict[];
  readonly marks: Marks;
}

/** Returns the exit code: 1 if any mock gets a mark that is not tolerated or known, or loses a known one. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed ?? randomInt(1, 1e8));
  const runs = Number(values.runs);
  if (values.help || ![first, runs].every((count) => Number.isInteger(count) && count > 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }

  const seeds = Array.from({ length: runs }, (_, index) => first + index);
  const half = seeds.slice(0, Math.ceil(runs / 2));
  const { out } = values;

  const passes = [
    score("sound mocks", seeds, (seed) => scripted(seed, SOUND, OF_SOUND), out),
    score("faulty mocks", half, (seed) => scripted(seed, FAULTY, OF_FAULTY), out),
    ...FAULTS.map((fault) =>
      score(`twins where ${fault}`, half, (seed) => twinned(twinOf(seed, fault)), out),
    ),
  ];

  return passes.every(Boolean) ? 0 : 1;
}

/** The seeds take turns with the scripts. */
function scripted(seed: number, scripts: Scripts, marks: Marks): Trial {
  const turns = Object.entries(scripts);
  const [description, script] = turns[seed % turns.length]!;
  const mock = new Mock(seed);
  script(mock);
  const { recording } = mock;
  return { description, recording, verdicts: verdictsOf(recording), marks };
}

function twinned(twin: Twin): Trial {
  const { habits, recording } = twin;
  const description = Object.values(habits).join(" ");
  return { description, recording, verdicts: verdictsOfTwin(twin), marks: marksOfTwin(twin) };
}

/** Prints each mock that is marked, and then the counts. Returns whether all pass. */
function score(
  title: string,
  seeds: readonly number[],
  trialOf: (seed: number) => Trial,
  folder: string | undefined,
): boolean {
  let passes = true;
  const counts = new Map<string, number>();
  for (const seed of seeds) {
    const { description, recording, verdicts, marks } = trialOf(seed);
    const found = firstMark(marks, verdicts);
    const outcome = outcomeOf(title, seed, found?.mark);
    if (outcome === "failed" || outcome === "mended") passes = false;
    if (outcome === "known") console.log("A known failure:");

    if (outcome === "mended") {
      console.log(`Seed ${seed} of the ${title} no longer fails. Take it out of KNOWN_FAILURES.`);
    }

    for (const mark of Object.keys(marks)) {
      counts.set(mark, (counts.get(mark) ?? 0) + Number(mark === found?.mark));
    }

    // Many twins report too few replies to show their fault, so those are only counted.
    if (found === undefined || found.mark === "left unchecked") continue;
    const { at, sentence } = found.verdict;
    console.log(`${found.mark}: seed ${seed}, ${description}, at ${at / 1_000} s: ${sentence}`);
    if (folder === undefined) continue;

    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${title.replaceAll(" ", "-")}-${seed}.ndjson`), recording);
  }

  const cells = [...counts].map(([mark, count]) => `${count} ${mark}`);
  console.log(`${seeds.length} ${title}, from seed ${seeds[0]}: ${cells.join(", ")}`);
  return passes;
}
