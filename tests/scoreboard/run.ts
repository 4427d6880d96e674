/** `npm run scoreboard`: scores this build on the corpus, beside the committed scores or another build. README.md has more. */
import { parseArgs } from "node:util";
import { type Build, ask, differences, writeFiles } from "./answers.ts";
import { type Input, cases, lotOf, timelineCuts } from "./corpus.ts";
import { disagreements } from "./judge-counts.ts";
import { type Mark, scoreOf, worsened } from "./marks.ts";
import { type Scores, readScores, tableOf, writeScores } from "./scores.ts";

const FLAG = { type: "boolean" } as const;
const OPTIONS = {
  beside: { type: "string" },
  save: { type: "string" },
  share: FLAG,
  differences: FLAG,
  unsaid: FLAG,
  "held-back": FLAG,
  check: FLAG,
  update: FLAG,
} as const;

const isInference = ({ name }: Input): boolean => name.startsWith("inference/");

/** `load` gives the build of a checkout or a commit. Returns the exit code. */
export async function main(
  args: string[],
  load: (where: string) => Promise<Build>,
): Promise<number> {
  const { values: flags, positionals } = parseArgs({
    args,
    options: OPTIONS,
    allowPositionals: true,
  });

  const corpus = [...cases(), ...timelineCuts()];
  const inputs = corpus
    .filter(
      ({ name }) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
    )
    .filter(
      ({ name }) => !flags.share || /^(?:inference|pastes)/.test(name) || lotOf(name) % 8 === 0,
    );
  if (inputs.length === 0) throw new Error("No input has such a name.");
  if (flags.update && inputs.length < corpus.length) throw new Error("--update needs all inputs.");

  const { beside } = flags;
  if (flags.differences && beside === undefined) throw new Error("--differences needs --beside.");

  const build = await load(".");
  const otherBuild = beside === undefined ? undefined : await load(beside);
  const own = new Map<string, string>();
  const other = new Map(otherBuild ? [] : readScores());
  let worse = 0;
  for (const input of inputs) {
    const { name } = input;
    const { said, marks } = await judged(build, input);
    const before = otherBuild && (await judged(otherBuild, input));
    own.set(name, scoreOf(marks));
    if (before) other.set(name, scoreOf(before.marks));
    const lost = worsened(other.get(name) ?? "", scoreOf(marks));
    worse += lost.length;
    if (flags.check && lost.length > 0) console.log(`${name} is worse in: ${lost.join(", ")}`);
    if (input.isHeldBack && !flags["held-back"]) continue;

    if (flags.save !== undefined) writeFiles(`${flags.save}/${name}`, input.files());
    const lines = marks.flatMap(([question, verdict, statement]) => {
      const isNew = lost.includes(question);
      const isAsked = verdict === "false" ? !flags.check : flags.unsaid;
      if (verdict === "right" || !(isNew || isAsked)) return [];
      return `${isNew ? "newly " : ""}${verdict} ${question}: ${statement}`;
    });
    for (const line of flags.differences ? differences(before?.said, said) : new Set(lines)) {
      console.log(`${name}  ${line}`);
    }
  }

  console.log(`\nIn brackets: ${beside ?? "the committed scores"}.`);
  printTables(inputs, own, other);
  if (flags.update) writeScores(own);
  if (!flags.check || worse === 0) return 0;

  console.log(`\nWorse answers: ${worse}. Mend them, or run --update and say why in the commit.`);
  return 1;
}

async function judged(build: Build, { name, files, judge, needsText }: Input) {
  const answer = await ask(build, files(), needsText).catch((cause: unknown) => {
    throw new Error(`The build fails on ${name}.`, { cause });
  });
  const counts = disagreements(answer).map((text): Mark => ["counts", "false", text]);
  return { said: answer.said, marks: [...judge(answer), ...counts] };
}

function printTables(inputs: readonly Input[], own: Scores, other: Scores): void {
  const parts = {
    "Inference cases": inputs.filter(isInference),
    "The rest": inputs.filter((input) => !isInference(input)),
    "Held back of the rest": inputs.filter(({ isHeldBack }) => isHeldBack),
    All: inputs,
  };
  for (const [title, part] of Object.entries(parts)) {
    const names = part.map(({ name }) => name);
    if (part === inputs || (part.length > 0 && part.length < inputs.length)) {
      console.log(`\n${tableOf(title, names, own, other)}`);
    }
  }
}
