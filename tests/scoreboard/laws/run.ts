/** `npm run verify -- log-laws`: a changed input may get a less sure answer, but no false one. */
import { readFileSync, rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { type Build, ask, writeFiles } from "../answers.ts";
import { filesOf, lotOf, timelineCuts } from "../corpus.ts";
import { type Cut, judgeEndsAndMembers, judgeTimeline } from "../judge-timeline.ts";
import type { Mark } from "../marks.ts";
import { CHANGES, type Draw } from "./changes.ts";

const OPTIONS = {
  seed: { type: "string", default: "1" },
  only: { type: "string", default: "" },
  build: { type: "string", default: "." },
  open: { type: "boolean" },
  share: { type: "boolean" },
} as const;
/** CI makes one trial in so many. */
const SHARE = 24;
/** The trials that still fail. They fail the whole check, while its share looks for new ones. */
const OPEN_FAULTS = "tests/scoreboard/laws/open-faults.txt";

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
  const open = new Set(readFileSync(OPEN_FAULTS, "utf8").split(/\r?\n/));
  let failures = 0;
  for (const law of laws) {
    const counts = { tried: 0, broken: 0 };
    for (const { name, cut } of inputs) {
      const trial = `${law} --seed ${values.seed} --only ${name}`;
      if (values.share && lotOf(trial) % SHARE !== 0) continue;
      if (values.open && !open.has(trial)) continue;
      const changed = CHANGES[law]!(cut.lines, drawFor(trial));
      if (changed === undefined) continue;
      counts.tried += 1;
      const added = await addedClaims(build, cut, changed.lines);
      if (added.length === 0 && open.has(trial)) console.log(`Mended: ${trial}`);
      if (added.length === 0) continue;
      counts.broken += 1;
      if (!values.share || !open.has(trial)) failures += 1;
      const folder = `dist/log-laws/${law}/${name}`;
      rmSync(folder, { recursive: true, force: true });
      writeFiles(folder, filesOf(changed.lines));
      console.log(`${open.has(trial) ? "Open" : "FAILED"}: npm run verify -- log-laws ${trial}`);
      console.log(`  ${changed.what}\n  input: ${folder}`);
      for (const [question, , statement] of added) console.log(`  false ${question}: ${statement}`);
    }
    console.log(`${law}: ${counts.broken} of ${counts.tried} answers gained a false claim.`);
  }
  return failures === 0 ? 0 : 1;
}

function drawFor(trial: string): Draw {
  let drawn = 0;
  return (count) => {
    drawn += 1;
    return lotOf(`${trial} ${drawn}`) % count;
  };
}

/** A question that the unchanged input already gets wrong is the scoreboard's to count. */
async function addedClaims(build: Build, cut: Cut, lines: Cut["lines"]): Promise<readonly Mark[]> {
  const after = await falseClaims(build, { ...cut, lines });
  const before = after.length === 0 ? [] : await falseClaims(build, cut);
  return after.filter(([question]) => before.every(([known]) => known !== question));
}

async function falseClaims(build: Build, cut: Cut): Promise<readonly Mark[]> {
  const { said } = await ask(build, filesOf(cut.lines));
  const marks = [...judgeTimeline(cut, said), ...judgeEndsAndMembers(cut, said)];
  return marks.filter(([, verdict]) => verdict === "false");
}
