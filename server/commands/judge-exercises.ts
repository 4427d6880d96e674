/** `raftglass sim --judge`: replays the runs that were handed in for exercises. */
import { readFile } from "node:fs/promises";
import { text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { type Result, fail, ok } from "../../src/core/base/index.ts";
import { EXERCISES, Judge, type Judgement } from "../../src/core/teach/exercises/index.ts";
import { decodeRun, inMilliseconds } from "../../src/core/teach/simulation/index.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";

/** Signals are handled after this many events. */
const EVENTS_AT_ONCE = 2_000;
/** The text before the link, such as a name, and the parts of the link that count. */
const HANDED_IN = /^(.*?)\s*(?:\S*#)exercise=([a-z\d-]+)\/(\S+)/;

/** Prints a line for each line with a link. `path`: a text file, or `-` for stdin. */
export async function judgeExercises(path: string, io: Io): Promise<ExitCode> {
  const read = await readText(path, io);
  if (!read.ok) return exitWith(io, read.error);
  let [count, done] = [0, 0];
  for (const line of read.value.split("\n")) {
    const [, who = "", id = "", runText = ""] = HANDED_IN.exec(line) ?? [];
    if (id === "") continue;
    const judgement = await judgeRun(id, runText, io.stop);
    if (judgement === undefined) return exitWith(io, "Stopped before the end.");
    io.out(`${who === "" ? "" : `${who} `}${id}: ${textOf(judgement)}`);
    count++;
    if (judgement.type === "done") done++;
  }
  if (count === 0) return exitWith(io, "No line has a link to the run of an exercise.");
  io.err(`${done} of ${count} done.`);
  return done === count ? EXIT.done : EXIT.wrong;
}

async function readText(path: string, { input }: Io): Promise<Result<string, string>> {
  try {
    return ok(path === "-" ? await text(input ?? process.stdin) : await readFile(path, "utf8"));
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error));
  }
}

/** Undefined if it was stopped. */
async function judgeRun(
  id: string,
  runText: string,
  stop: AbortSignal,
): Promise<Judgement | undefined> {
  const exercise = EXERCISES.find((known) => known.id === id);
  if (exercise === undefined) return { type: "refused", reason: "There is no such exercise." };
  const run = decodeRun(runText);
  if (!run.ok) return { type: "refused", reason: run.error };
  const judge = new Judge(exercise);
  for (;;) {
    const judgement = judge.follow(run.value, EVENTS_AT_ONCE);
    if (judgement !== undefined) return judgement;
    await setImmediate();
    if (stop.aborted) return undefined;
  }
}

function textOf(judgement: Judgement): string {
  if (judgement.type === "open") return `not done. ${judgement.missing}`;
  if (judgement.type === "refused") return `does not count. ${judgement.reason}`;
  // Rounded down, as the page's clock is.
  return `done at ${(Math.floor(inMilliseconds(judgement.at) / 100) / 10).toFixed(1)} s`;
}
