/** `raftglass sim --judge`: replays the runs that were handed in for exercises. */
import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { type Result, fail, groupBy, listOf, ok } from "../../src/core/base/index.ts";
import { EXERCISES, Judge, type Judgement } from "../../src/core/teach/exercises/index.ts";
import { type Run, decodeRun, inMilliseconds } from "../../src/core/teach/simulation/index.ts";
import { type HandIn, readHandIns } from "../marking/hand-ins.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";

/** Signals are handled after this many events. */
const EVENTS_AT_ONCE = 2_000;
const LISTED_LINES = 20;
const NO_RUN = "The link opens the task, but holds no run. Use “Copy link to hand in”.";

type Verdict = Judgement | { readonly type: "no-run"; readonly missing: string };

interface Marked {
  readonly handIn: HandIn;
  readonly verdict: Verdict;
  /** The student's own, up to the moment when the run was done. */
  readonly actions: Run["actions"];
}

/** Prints a line for each student and link. `path`: a text file, or `-` for stdin. */
export async function judgeExercises(path: string, isJson: boolean, io: Io): Promise<ExitCode> {
  const read = await readBytes(path, io);
  if (!read.ok) return exitWith(io, read.error);
  const { handIns, skipped } = readHandIns(read.value);
  const marked: Marked[] = [];
  for (const handIn of handIns) {
    const one = await judgeHandIn(handIn, io.stop);
    if (one === undefined) return exitWith(io, "Stopped before the end.");
    if (!isJson) io.out(lineOf(handIn, one.verdict));
    marked.push(one);
  }
  const copies = identicalRuns(marked);
  // An object names later copies too, so it has to wait for all verdicts.
  for (const { handIn, verdict } of isJson ? marked : []) {
    const same = copies.find(({ members }) => members.includes(handIn))?.members ?? [];
    io.out(jsonOf(handIn, verdict, same));
  }
  const verdicts = marked.map(({ verdict }) => verdict.type);
  if (verdicts.every((type) => type === "no-run")) {
    return exitWith(io, "No line has a link to the run of an exercise.");
  }
  if (skipped.length > 0) {
    const numbers = skipped.slice(0, LISTED_LINES).map(String);
    if (skipped.length > LISTED_LINES) numbers.push(`${skipped.length - LISTED_LINES} more`);
    const lines = `${skipped.length === 1 ? "line" : "lines"} ${listOf(numbers)}`;
    io.err(`Skipped ${lines}: found neither a student nor a link.`);
  }
  for (const { exercise, members, actions } of copies) {
    // At the paused start, equal times are no surprise.
    const isInstant = actions.every(({ at }) => at === 0);
    const names = listOf(members.map(({ name, line }) => name || `line ${line}`));
    const chance = isInstant ? " All was pressed before time ran, so this may be chance." : "";
    io.err(`Identical runs of ${exercise}: ${names}.${chance}`);
  }
  const done = verdicts.filter((type) => type === "done").length;
  io.err(`${done} of ${handIns.length} done.`);
  return done === handIns.length ? EXIT.done : EXIT.wrong;
}

async function readBytes(path: string, { input }: Io): Promise<Result<Buffer, string>> {
  try {
    const bytes = await (path === "-" ? buffer(input ?? process.stdin) : readFile(path));
    if (bytes.toString("latin1", 0, 4) !== "PK\u0003\u0004") return ok(bytes);
    return fail("This is a spreadsheet or a ZIP archive. Save the links as CSV or plain text.");
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error));
  }
}

/** Runs of different students with the same actions at the same microseconds, wherever they end. */
function identicalRuns(marked: readonly Marked[]) {
  const played = marked.flatMap(({ handIn, actions }) =>
    typeof handIn.link === "string" || actions.length === 0
      ? []
      : [{ handIn, exercise: handIn.link.exercise, actions }],
  );
  const groups = groupBy(played, ({ exercise, actions }) => JSON.stringify([exercise, actions]));
  return [...groups.values()]
    .map((same) => ({ ...same[0], members: same.map(({ handIn }) => handIn) }))
    .filter(({ members }) => new Set(members.map(({ name, line }) => name || line)).size > 1);
}

/** Undefined if it was stopped. */
async function judgeHandIn(handIn: HandIn, stop: AbortSignal): Promise<Marked | undefined> {
  const { link } = handIn;
  const mark = (verdict: Verdict, actions: Run["actions"] = []) => ({ handIn, verdict, actions });
  if (typeof link === "string") return mark({ type: "no-run", missing: link });
  if (link.runText === "") return mark({ type: "no-run", missing: NO_RUN });
  const exercise = EXERCISES.find((known) => known.id === link.exercise);
  if (exercise === undefined)
    return mark({ type: "refused", reason: "There is no such exercise." });
  const run = decodeRun(link.runText);
  if (!run.ok) return mark({ type: "refused", reason: run.error });
  const judge = new Judge(exercise);
  for (;;) {
    const judgement = judge.follow(run.value, EVENTS_AT_ONCE);
    if (judgement !== undefined) return mark(judgement, judge.actionsOfViewer(run.value));
    await setImmediate();
    if (stop.aborted) return undefined;
  }
}

function lineOf({ label, link }: HandIn, verdict: Verdict): string {
  const exercise = typeof link === "string" ? "" : `${link.exercise}:`;
  return [label, exercise, textOf(verdict)].filter((part) => part !== "").join(" ");
}

function textOf(verdict: Verdict): string {
  if (verdict.type === "refused") return `does not count. ${verdict.reason}`;
  if (verdict.type !== "done") return `not done. ${verdict.missing}`;
  // Rounded down, as the page's clock is.
  return `done at ${(Math.floor(inMilliseconds(verdict.at) / 100) / 10).toFixed(1)} s`;
}

const VERDICTS = { done: "done", open: "not-done", refused: "does-not-count", "no-run": "no-run" };

function jsonOf(handIn: HandIn, verdict: Verdict, same: readonly HandIn[]): string {
  const { line, name, link } = handIn;
  const reason = "reason" in verdict ? verdict.reason : null;
  return JSON.stringify({
    line,
    name,
    exercise: typeof link === "string" ? null : link.exercise,
    verdict: VERDICTS[verdict.type],
    doneAtMs: verdict.type === "done" ? inMilliseconds(verdict.at) : null,
    reason: "missing" in verdict ? verdict.missing : reason,
    sameRunAs: same.filter((other) => other !== handIn).map((other) => other.line),
  });
}
