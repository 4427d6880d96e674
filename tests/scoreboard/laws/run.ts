/** `npm run verify -- log-laws`: a changed input may get a less sure answer, but no false one. */
import { rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { type Build, writeFiles } from "../answers.ts";
import { filesOf, lotOf, timelineCuts } from "../corpus.ts";
import { CHANGES } from "./changes.ts";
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

/** `load` gives the build of a checkout or a commit. Returns the exit code. */
export async function main(
  args: string[],
  load: (where: string) => Promise<Build>,
): Promise<number> {
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
  const laws = positionals.length > 0 ? positionals : Object.keys(CHANGES);
  if (!laws.every((law) => Object.hasOwn(CHANGES, law)))
    throw new Error(`The laws are ${Object.keys(CHANGES).join(", ")}.`);
  const inputs = timelineCuts().filter(
    ({ name, isHeldBack }) => !isHeldBack && `${name}/`.includes(`${values.only}/`),
  );
  if (inputs.length === 0) throw new Error("No input has such a name.");
  const build = await load(values.build);
  let failures = 0;
  for (const law of laws) {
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
    if (counts.excused > 0)
      console.log(
        `${law}: ${counts.excused} more gained only excused claims, ${counts.excusedClaims} in all.`,
      );
    failures += counts.broken;
  }
  return failures === 0 ? 0 : 1;
}
