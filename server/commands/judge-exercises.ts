/** `raftglass sim --judge`: replays the runs that were handed in for exercises. */
import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { type Result, fail, groupBy, listOf, ok } from "#viewer/core/base/index.ts";
import { decodeText } from "#workbench/core/inputs/index.ts";
import {
  EXERCISES,
  Judge,
  type ExerciseResult,
  allows,
  refusalOf,
} from "#classroom/core/exercises/index.ts";
import { type Run, decodeRun, inMilliseconds } from "#classroom/core/simulation/index.ts";
import { type HandIn, readHandIns } from "../classroom/marking/hand-ins.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";

/** How many events are simulated before the event loop gets a turn to handle Ctrl-C. */
const EVENTS_AT_ONCE = 2_000;
const LISTED_LINES = 20;
/**
 * Runs are compared by rhythm only if they act at this many different times. Time advances in
 * animation frames, so in a large class two runs share a single gap by chance.
 */
const RHYTHM_MOMENTS = 3;
const NO_RUN = "The link opens the task, but holds no run. Use “Copy link to hand in”.";

type HandInResult = ExerciseResult | { readonly type: "no-run"; readonly missing: string };

interface MarkedHandIn {
  readonly handIn: HandIn;
  readonly verdict: HandInResult;
  /** The student's own actions, up to the moment when the exercise was solved. */
  readonly actions: Run["actions"];
}

/** Prints a line for each student and link. `path`: a text file, `-` for stdin, or a link. */
export async function judgeExercises(path: string, isJson: boolean, io: Io): Promise<ExitCode> {
  const read = await readText(path, io);
  if (!read.ok) return exitWith(io, read.error);

  const { handIns, skipped } = await readHandIns(read.value);
  const marked: MarkedHandIn[] = [];
  for (const handIn of handIns) {
    const one = await judgeHandIn(handIn, io.stop);
    if (one === undefined) return exitWith(io, "Stopped before the end.");
    if (!isJson) io.out(lineOf(handIn, one.verdict));
    marked.push(one);
  }

  const copies = identicalRuns(marked);
  // JSON is printed only now, because each object lists identical runs, including later ones.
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
    // Actions taken while paused at the start all have time 0, so equal times prove no copying.
    const isInstant = actions.every(({ at }) => at === 0);
    const names = listStudents(members);
    const chance = isInstant
      ? " Every action was taken while paused at the start, so this may be chance."
      : "";
    io.err(`Identical runs of ${exercise}: ${names}.${chance}`);
  }

  const remarks = [...marked.flatMap(describeOldAction), ...marked.flatMap(describeLatencyOnly)];
  for (const note of [...describeSimilarRuns(marked), ...remarks]) io.err(note);
  const done = verdicts.filter((type) => type === "done").length;
  for (const note of marked.flatMap(describeOldLease)) io.err(note);
  io.err(`${done} of ${handIns.length} done.`);

  return done === handIns.length ? EXIT.done : EXIT.wrong;
}

async function readText(path: string, { input }: Io): Promise<Result<string, string>> {
  if (/^\w+:\/\/|#exercise=/.test(path)) return ok(path);

  try {
    const bytes = await (path === "-" ? buffer(input ?? process.stdin) : readFile(path));
    if (bytes.toString("latin1", 0, 4) === "PK\u0003\u0004") {
      return fail("This is a spreadsheet or a ZIP archive. Save the links as CSV or plain text.");
    }

    const text = decodeText(bytes);
    return text.ok ? text : fail(`The file can't be read. ${text.error}`);
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error));
  }
}

/**
 * Groups different students' runs that have the same actions at the same microseconds, even if
 * their lengths differ.
 */
function identicalRuns(marked: readonly MarkedHandIn[]) {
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

/**
 * Fingerprints of a run's timing. A copied run keeps one even if its values are changed, or its
 * actions are shifted in time.
 */
function fingerprintsOf(actions: Run["actions"], doneAt: number): readonly string[] {
  const timed = actions.filter(({ at }) => at > 0);
  const moments = timed.map(({ at, action }) =>
    [action.type, ...[at, doneAt].map((time) => Math.round(inMilliseconds(time)))].join(),
  );

  // Compute the rhythm with and without the actions at time 0, which a copier may not have shifted.
  const rhythms = [actions, timed]
    .filter((some) => new Set(some.map(({ at }) => at)).size >= RHYTHM_MOMENTS)
    .map((some) =>
      some.map(({ at, action }) => `${at - (some[0]?.at ?? 0)} ${action.type}`).join(),
    );

  return [...moments, ...rhythms];
}

/**
 * Notes on runs that are not identical, but share a timing fingerprint and so may be edited copies.
 */
function describeSimilarRuns(marked: readonly MarkedHandIn[]): ReadonlySet<string> {
  const timed = marked.flatMap(({ handIn, verdict, actions }) => {
    if (typeof handIn.link === "string" || verdict.type !== "done") return [];
    const { exercise } = handIn.link;
    const run = JSON.stringify(actions);
    return fingerprintsOf(actions, verdict.at).map((print) => ({
      handIn,
      exercise,
      run,
      key: `${exercise} ${print}`,
    }));
  });

  const notes = [...groupBy(timed, ({ key }) => key).values()].flatMap((same) => {
    const students = new Map(same.map(({ handIn }) => [handIn.name || handIn.line, handIn]));
    if (students.size < 2 || same.every(({ run }) => run === same[0].run)) return [];
    return `Similar runs of ${same[0].exercise}: ${listStudents([...students.values()])}.`;
  });

  return new Set(notes);
}

/**
 * Warns of a run with an action that only links of version 2 allow. Such a run still counts, but
 * anybody can edit a link's version.
 */
function describeOldAction({ handIn, verdict, actions }: MarkedHandIn): string[] {
  const { link } = handIn;
  const exercise = EXERCISES.find(({ id }) => typeof link !== "string" && id === link.exercise);
  const old = exercise && actions.find(({ action }) => !allows(exercise, action.type));
  if (exercise === undefined || old === undefined || verdict.type !== "done") return [];
  const run = `The ${exercise.id} run of ${listStudents([handIn])}`;
  return [`${run} counts only because its link has version 2. ${refusalOf(old.action.type)}`];
}

/**
 * Warns of a run that only changes the latency. A slow network meets some goals by itself, but
 * teaches nothing about majorities.
 */
function describeLatencyOnly({ handIn, verdict, actions }: MarkedHandIn): string[] {
  const { link } = handIn;
  if (typeof link === "string" || verdict.type !== "done" || actions.length === 0) return [];
  if (actions.some(({ action }) => action.type !== "latency")) return [];
  return [`The ${link.exercise} run of ${listStudents([handIn])} only changes the latency.`];
}

function listStudents(handIns: readonly HandIn[]): string {
  return listOf(handIns.map(({ name, line }) => name || `line ${line}`));
}

/**
 * Warns of a run that may rely on the lease of earlier releases. Such a run still counts, but
 * anybody can edit that setting into a link.
 */
function describeOldLease({ handIn, verdict, actions }: MarkedHandIn): string[] {
  const { link } = handIn;
  if (typeof link === "string" || verdict.type !== "done") return [];
  if (actions.some(({ action }) => action.type === "clock-speed")) return [];
  const run = decodeRun(link.runText);
  if (!run.ok || run.value.setup.readOnly !== "lease") return [];
  return [
    `The ${link.exercise} run of ${listStudents([handIn])} changes no clock. Its link has the ` +
      "lease of earlier releases, which can outlast an election.",
  ];
}

/** Replays and judges one hand-in. Undefined if the user stopped the command. */
async function judgeHandIn(handIn: HandIn, stop: AbortSignal): Promise<MarkedHandIn | undefined> {
  const { link } = handIn;
  const mark = (verdict: HandInResult, actions: Run["actions"] = []) => ({
    handIn,
    verdict,
    actions,
  });
  if (typeof link === "string") return mark({ type: "no-run", missing: link });
  if (link.runText === "") return mark({ type: "no-run", missing: NO_RUN });
  if (handIn.doubt !== undefined) return mark({ type: "refused", reason: handIn.doubt });

  const exercise = EXERCISES.find((known) => known.id === link.exercise);
  if (exercise === undefined) {
    return mark({ type: "refused", reason: "There is no such exercise." });
  }

  const run = decodeRun(link.runText);
  if (!run.ok) return mark({ type: "refused", reason: run.error });

  const judge = new Judge(exercise);
  for (;;) {
    const judgement = judge.follow(run.value, EVENTS_AT_ONCE);
    if (judgement !== undefined) return mark(judgement, judge.studentActions(run.value));
    await setImmediate();
    if (stop.aborted) return undefined;
  }
}

function lineOf({ label, link }: HandIn, verdict: HandInResult): string {
  const exercise = typeof link === "string" ? "" : `${link.exercise}:`;
  return [label, exercise, textOf(verdict)].filter((part) => part !== "").join(" ");
}

function textOf(verdict: HandInResult): string {
  if (verdict.type === "refused") return `does not count. ${verdict.reason}`;
  if (verdict.type !== "done") return `not done. ${verdict.missing}`;
  // Rounded down, as the page's clock is.
  return `done at ${(Math.floor(inMilliseconds(verdict.at) / 100) / 10).toFixed(1)} s`;
}

const JSON_VERDICTS = {
  done: "done",
  open: "not-done",
  refused: "does-not-count",
  "no-run": "no-run",
};

function jsonOf(handIn: HandIn, verdict: HandInResult, same: readonly HandIn[]): string {
  const { line, name, link } = handIn;
  const reason = "reason" in verdict ? verdict.reason : null;

  return JSON.stringify({
    line,
    name,
    exercise: typeof link === "string" ? null : link.exercise,
    verdict: JSON_VERDICTS[verdict.type],
    doneAtMs: verdict.type === "done" ? inMilliseconds(verdict.at) : null,
    reason: "missing" in verdict ? verdict.missing : reason,
    sameRunAs: same.filter((other) => other !== handIn).map((other) => other.line),
  });
}
