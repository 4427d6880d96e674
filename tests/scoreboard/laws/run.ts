/** `npm run verify -- log-laws`: a changed input may get a less sure answer, but no false one. */
import { rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { type Build, writeFiles } from "../answers.ts";
import { type Input, cases, filesOf, lotOf, timelineCuts } from "../corpus.ts";
import { CHANGES } from "./changes.ts";
import { compareForms } from "./text-and-json.ts";
import { nameOfTrial, runTrial } from "./trial.ts";

const OPTIONS = {
  seed: { type: "string", default: "1" },
  only: { type: "string", default: "" },
  build: { type: "string", default: "." },
  // Accepted for older scripts, and without effect.
  open: { type: "boolean" },
  share: { type: "boolean" },
} as const;
/** CI makes one trial in so many. */
const SHARE = 24;
const FORMS = "text-and-json";
/** Its lines are broken at the edge of a terminal, so they can't be rewritten as JSON. */
const WRAPPED = "reading/wrapped-terminal-copy";
const LAWS = [...Object.keys(CHANGES), FORMS];

/** `load` gives the build of a checkout or a commit. Returns the exit code. */
export async function main(
  args: string[],
  load: (where: string) => Promise<Build>,
): Promise<number> {
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
  const laws = positionals.length > 0 ? positionals : LAWS;
  if (!laws.every((law) => LAWS.includes(law))) throw new Error(`The laws are ${LAWS.join(", ")}.`);

  const isAsked = ({ name, isHeldBack }: Input): boolean =>
    !isHeldBack && `${name}/`.includes(`${values.only}/`);
  const inputs = timelineCuts().filter(isAsked);

  // Comparing two forms needs no truth, so that law is tried on the cases too.
  const all = [...(laws.includes(FORMS) ? cases().filter(isAsked) : []), ...inputs];
  if (all.length === 0) throw new Error("No input has such a name.");

  const build = await load(values.build);
  let failures = 0;
  if (laws.includes(FORMS)) {
    failures += await checkForms(
      build,
      all.filter(({ name }) => !values.share || lotOf(name) % SHARE === 0),
    );
  }

  for (const law of laws.filter((each) => each !== FORMS)) {
    const counts = { tried: 0, broken: 0, excused: 0, excusedClaims: 0 };
    for (const { name, cut } of inputs) {
      const trial = nameOfTrial(law, values.seed, name);
      if (values.share && lotOf(trial) % SHARE !== 0) continue;

      const outcome = await runTrial(build, law, trial, cut);
      if (outcome === undefined) continue;

      counts.tried += 1;
      const { changed, added, excused } = outcome;
      if (added.length === 0) continue;

      const isBroken = excused.length < added.length;
      counts[isBroken ? "broken" : "excused"] += 1;
      if (!isBroken) counts.excusedClaims += excused.length;
      const folder = `dist/log-laws/${law}/${name}`;
      rmSync(folder, { recursive: true, force: true });
      writeFiles(folder, filesOf(changed.lines));
      console.log(`${isBroken ? "FAILED" : "Excused"}: npm run verify -- log-laws ${trial}`);
      console.log(`  ${changed.what}\n  input: ${folder}`);

      for (const mark of added) {
        const [question, , statement] = mark;
        console.log(`  ${excused.includes(mark) ? "excused" : "false"} ${question}: ${statement}`);
      }
    }

    console.log(`${law}: ${counts.broken} of ${counts.tried} answers gained a false claim.`);
    if (counts.excused > 0) {
      console.log(
        `${law}: ${counts.excused} more gained only excused claims, ${counts.excusedClaims} in all.`,
      );
    }

    failures += counts.broken;
  }

  return failures === 0 ? 0 : 1;
}

/** Returns the number of inputs whose text and JSON get different answers. */
async function checkForms(build: Build, inputs: readonly Input[]): Promise<number> {
  let tried = 0;
  let broken = 0;
  for (const { name, files } of inputs) {
    if (name === WRAPPED) continue;
    const compared = await compareForms(build, files());
    if (compared === undefined) continue;

    tried += 1;
    if (compared.differences.length === 0) continue;

    broken += 1;
    const folder = `dist/log-laws/${FORMS}/${name}`;
    rmSync(folder, { recursive: true, force: true });
    writeFiles(`${folder}/text`, compared.text);
    writeFiles(`${folder}/json`, compared.json);
    console.log(`FAILED: npm run verify -- log-laws ${FORMS} --only ${name}\n  input: ${folder}`);
    for (const difference of compared.differences) console.log(`  ${difference}`);
  }

  console.log(`${FORMS}: ${broken} of ${tried} inputs got different answers.`);
  return broken;
}
