/** Compares what `status`, `check` and `history` say of a run, and the page's cells, with its truth. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runCommandLine } from "#server/cli/program.ts";
import { EXIT, escapedLinesTo } from "#server/shared/io.ts";
import { type Verdict, verdictAt, verdictsOf } from "../../support/verdicts.ts";
import { type CellMistake, type CellScore, scoreCells } from "./cells.ts";
import type { Run, TrueSecond } from "./saved-run.ts";

export type MistakeKind =
  | "calledHealthy"
  | "falseAlarm"
  | "unconfirmed"
  | "wrongLeader"
  | "falseOutage"
  | "accusation"
  | "falseStall"
  | "ongoingAlarm"
  | CellMistake["kind"];

export interface Mistake {
  readonly kind: MistakeKind;
  /** Absent for what was said of the whole recording. */
  readonly second?: TrueSecond;
  readonly said: string;
  /** The command that says it. */
  readonly command: "status" | "check" | "history" | "play";
  /** Whether a part of the recording gets the same false statement. */
  readonly showsIn: (lines: readonly string[]) => Promise<boolean>;
}

export interface Score {
  readonly run: Run;
  readonly mistakes: readonly Mistake[];
  /** Absent if the run's disks were not read. */
  readonly cells?: CellScore;
}

interface ToldProblem {
  readonly from?: string;
  readonly until?: string;
  readonly kind: string;
  readonly sentence: string;
}

/** A problem's beginning and end are only known to within this. */
const EDGE_MS = 2_000;
const SOUND_END_S = 5;

export const textOf = (lines: readonly string[]): string => `${lines.join("\n")}\n`;

export async function scoreRun(run: Run): Promise<Score> {
  const mistakes = [
    ...statusMistakes(run),
    ...(await checkMistakes(run)),
    ...(await historyMistakes(run)),
  ];
  if (run.disks === undefined) return { run, mistakes };

  const cells = scoreCells(run);
  // A row is built from all that came before, so no shorter part of the recording will do.
  const whole = { command: "play", showsIn: () => Promise.resolve(false) } as const;
  const ofCells = cells.mistakes.map((mistake) => ({ ...mistake, ...whole }));

  return { run, mistakes: [...mistakes, ...ofCells], cells };
}

function statusMistakes({ lines, seconds, name }: Run): readonly Mistake[] {
  const verdicts = verdictsOf(textOf(lines), timesOf(lines, seconds));
  if (verdicts.length === 0) throw new Error(`The recording of ${name} has no message.`);

  const firstAt = seconds.findIndex((second) => second.lines > 1);
  return seconds.slice(firstAt).flatMap((second, index) => {
    const verdict = verdicts[index] ?? verdicts.at(-1)!;
    return mistakesIn(verdict, second).map((kind) => ({
      kind,
      second,
      said: verdict.sentence,
      command: "status" as const,
      showsIn(part: readonly string[]) {
        const other = verdictAt(textOf(part));
        const isAlike = other !== undefined && gistOf(other) === gistOf(verdict);
        return Promise.resolve(isAlike && mistakesIn(other, second).includes(kind));
      },
    }));
  });
}

/** For each second the time of its last line, in milliseconds after the recording's start. */
function timesOf(lines: readonly string[], seconds: readonly TrueSecond[]): readonly number[] {
  const times = [-1];
  let microseconds = 0;
  for (const line of lines.slice(1)) {
    microseconds += Math.round(Number.parseFloat(line.slice(1)) * 1_000);
    times.push((microseconds + 0.5) / 1_000);
  }
  return seconds.map((second) => times[second.lines - 1] ?? Infinity);
}

function gistOf({ state, problems }: Verdict): string {
  return [state, ...problems.map(({ kind }) => kind)].join();
}

function mistakesIn(
  { code, isCalm, state, leaders }: Pick<Verdict, "code" | "isCalm" | "state" | "leaders">,
  truth: Pick<TrueSecond, "kind" | "leader" | "mayLead" | "writesAround">,
): readonly MistakeKind[] {
  const kinds: MistakeKind[] = [];
  if (truth.kind === "faulty" && isCalm) kinds.push("calledHealthy");
  if (truth.kind === "sound" && code === EXIT.wrong) kinds.push("falseAlarm");
  if (truth.kind === "sound" && code === EXIT.unknown) kinds.push("unconfirmed");
  if (leaders.some((leader) => !truth.mayLead.includes(leader))) kinds.push("wrongLeader");
  // An election can be so short that a write succeeds in every second.
  const isWorking = truth.writesAround && Boolean(truth.leader);
  if (isWorking && (state === "no-writes" || state === "no-leader")) kinds.push("falseOutage");
  return kinds;
}

export async function checkMistakes({ lines }: Run): Promise<readonly Mistake[]> {
  const accusationsIn = async (part: readonly string[]): Promise<readonly string[]> => {
    const { findings } = await ask<{ findings: { kind: string; level: string }[] }>("check", part);
    return findings.flatMap(({ kind, level }) => (level === "wrong" ? kind : []));
  };

  return [...new Set(await accusationsIn(lines))].map((said) => ({
    kind: "accusation",
    said,
    command: "check",
    showsIn: async (part) => (await accusationsIn(part)).includes(said),
  }));
}

async function historyMistakes({ lines, seconds }: Run): Promise<readonly Mistake[]> {
  const problemsIn = async (part: readonly string[]) =>
    (await ask<{ problems: ToldProblem[] }>("history", part)).problems;
  const endsSound = seconds.slice(-SOUND_END_S).every(({ kind }) => kind === "sound");
  const mistakes: Mistake[] = [];
  for (const problem of await problemsIn(lines)) {
    const common = { said: problem.sentence, command: "history" } as const;
    if (endsSound && !problem.until) {
      const isAlike = ({ kind, until }: ToldProblem) => kind === problem.kind && !until;
      const showsIn = async (part: readonly string[]) => (await problemsIn(part)).some(isAlike);
      mistakes.push({ ...common, kind: "ongoingAlarm", second: seconds.at(-1)!, showsIn });
    }

    if (isFalseStall(problem, seconds)) {
      const isAlike = ({ sentence }: ToldProblem) => sentence === problem.sentence;
      const showsIn = async (part: readonly string[]) => (await problemsIn(part)).some(isAlike);
      mistakes.push({ ...common, kind: "falseStall", showsIn });
    }
  }

  return mistakes;
}

function isFalseStall(problem: ToldProblem, seconds: readonly TrueSecond[]): boolean {
  if (!problem.sentence.includes("nothing could be committed")) return false;
  const from = Date.parse(problem.from ?? "") + EDGE_MS;
  const until = Date.parse(problem.until ?? "") - EDGE_MS;
  const during = seconds.filter(({ ts }) => ts > from && ts < until);
  return during.length > 0 && during.every(({ writes }) => writes);
}

/** Runs the real command in this process, and returns its JSON. */
async function ask<T>(command: string, lines: readonly string[]): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-score-"));
  try {
    const file = join(folder, "run.ndjson");
    writeFileSync(file, textOf(lines));
    const out: string[] = [];
    const err: string[] = [];

    const sinks = escapedLinesTo({
      out: (line) => void out.push(line),
      err: (line) => void err.push(line),
    });

    const io = { ...sinks, stop: new AbortController().signal };
    const code = await runCommandLine([command, file, "--json"], io, {
      version: "",
      pageFolder: "",
    });
    if (out.length === 0) throw new Error(`${command} ended with ${code}: ${err.join(" ")}`);

    return JSON.parse(out.join("\n")) as T;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
