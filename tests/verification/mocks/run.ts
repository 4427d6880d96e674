/** `npm run verify -- mocks`: scores `status` at each second of small written streams. */
import { randomInt } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Verdict, verdictsOf } from "../../support/verdicts.ts";
import { Mock, TURN_MS } from "./mock.ts";
import { FAULTY, SOUND, type Scripts } from "./scripts.ts";

const USAGE = `Usage: npm run verify -- mocks [OPTIONS]

  --seed N      the first seed; each further run takes the next (default: random)
  --runs N      how many sound mocks, and half as many faulty ones (default: 300)
  --out FOLDER  save the stream of each mock that is described`;

const OPTIONS = {
  seed: { type: "string" },
  runs: { type: "string", default: "300" },
  out: { type: "string" },
  help: { type: "boolean" },
} as const;

const DOUBT = 3;
const ALARM = 4;
/** From this time on, a faulty mock must have an alarm. */
const DUE_MS = TURN_MS + 10_000;

/** Each mark finds the verdict that earns it. A mock gets the first mark that finds one. */
type Marks = Readonly<Record<string, (verdicts: readonly Verdict[]) => Verdict | undefined>>;

const OF_SOUND: Marks = {
  "end with an alarm": (verdicts) => verdicts.slice(-1).find(({ code }) => code === ALARM),
  "alarmed for a while": (verdicts) => verdicts.find(({ code }) => code === ALARM),
  doubted: (verdicts) => verdicts.find(({ code }) => code === DOUBT),
};
const OF_FAULTY: Marks = {
  missed: (verdicts) => verdicts.find(({ at, code }) => at > DUE_MS && code !== ALARM),
  "alarmed too early": (verdicts) =>
    verdicts.find(({ at, code }) => at < TURN_MS && code === ALARM),
};

/** Returns the exit code: 1 if any mock gets a mark, other than a doubt. */
export function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const first = Number(values.seed ?? randomInt(1, 1e8));
  const runs = Number(values.runs);
  if (values.help || ![first, runs].every((count) => Number.isInteger(count) && count > 0)) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }
  const seeds = Array.from({ length: runs }, (_, index) => first + index);
  const given = [
    ...score("sound", SOUND, OF_SOUND, seeds, values.out),
    ...score("faulty", FAULTY, OF_FAULTY, seeds.slice(0, Math.ceil(runs / 2)), values.out),
  ];
  return given.every((mark) => mark === "doubted") ? 0 : 1;
}

/** The seeds take turns with the scripts. Returns the marks that were given. */
function score(
  title: string,
  scripts: Scripts,
  marks: Marks,
  seeds: readonly number[],
  folder: string | undefined,
): readonly string[] {
  const turns = Object.entries(scripts);
  const given = seeds.flatMap((seed) => {
    const [name, script] = turns[seed % turns.length]!;
    const mock = new Mock(seed);
    script(mock);
    const verdicts = verdictsOf(mock.recording);
    for (const [mark, find] of Object.entries(marks)) {
      const verdict = find(verdicts);
      if (verdict === undefined) continue;
      console.log(
        `${mark}: seed ${seed}, ${name}, at ${verdict.at / 1_000} s: ${verdict.sentence}`,
      );
      if (folder !== undefined) {
        mkdirSync(folder, { recursive: true });
        writeFileSync(join(folder, `${title}-${seed}.ndjson`), mock.recording);
      }
      return mark;
    }
    return [];
  });
  const counts = Object.keys(marks).map(
    (mark) => `${given.filter((each) => each === mark).length} ${mark}`,
  );
  console.log(`${seeds.length} ${title} mocks from seed ${seeds[0]}: ${counts.join(", ")}`);
  return given;
}
