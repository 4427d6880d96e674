/** Compares what `raftglass history --json` says of a saved outage with the truth. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DATA_LOSS } from "#workbench/core/problems/index.ts";
import { freeFolder } from "../../support/servers.ts";
import { type Answer, type AnswerProblem, type Source, answerOf } from "./answer.ts";
import type { OutageRun } from "./systems.ts";
import { type Cause, type Moment, type OutageTruth, stateAt } from "./truth.ts";

export interface OutageGrade {
  /** Empty if it is right. */
  readonly mistakes: readonly string[];
  /** What the API can't show. `all`: the row doesn't count towards the score. */
  readonly hidden?: "cause" | "all";
}

export interface OutageRow extends OutageGrade {
  readonly outage: string;
  readonly source: Source;
  readonly moment: Moment;
  readonly answer: Answer;
}

export interface JudgedOutage {
  readonly system: string;
  readonly rows: readonly OutageRow[];
  /** How many instants were judged at which writes had failed for longer than the allowance. */
  readonly instants: number;
  readonly falselyHealthy: readonly string[];
}

/** These last until five quiet minutes have passed, which no outage here waits for. */
const LINGERING = new Set(["slow-disk", "overloaded", "slow-network", "clock-drift", "churn"]);

export async function judgeOutage(
  { name, system }: OutageRun,
  folder: string,
): Promise<JudgedOutage> {
  const truth = JSON.parse(readFileSync(join(folder, "truth.json"), "utf8")) as OutageTruth;
  const rows: OutageRow[] = [];
  const falselyHealthy: string[] = [];
  let instants = 0;
  for (const source of ["logs", "bridge"] as const) {
    const allowanceMs = system.allowanceMs[source];
    if (allowanceMs === undefined) continue;

    for (const moment of truth.moments) {
      const answer = await answerOf(join(folder, moment.name), source);
      rows.push({ outage: name, source, moment, answer, ...gradeAnswer(moment, source, answer) });
    }

    const whole = join(folder, truth.moments.at(-1)?.name ?? "");
    let judgedAt = -Infinity;
    for (const { forMs, sizes } of truth.failures) {
      if (forMs <= allowanceMs || Math.abs(forMs - judgedAt) < 2_000) continue;
      judgedAt = forMs;
      instants += 1;
      const { state } = await answerOf(await cutCopy(whole, sizes), source);
      const seconds = (forMs / 1_000).toFixed(1);
      if (state === "healthy") falselyHealthy.push(`${name}, ${source}: after ${seconds} s`);
    }
  }

  return { system: `${truth.system} ${truth.version}`, rows, instants, falselyHealthy };
}

/** What the rules below judge an answer by. */
interface Trial {
  readonly moment: Moment;
  readonly source: Source;
  readonly answer: Answer;
  /** What the script did, with every kind of problem as which this source may report it. */
  readonly faults: readonly Cause[];
  /** The answer's problems that have not ended. */
  readonly ongoing: readonly AnswerProblem[];
  /** Some problems last, but only such as the faults leave behind for a while. */
  readonly lingers: boolean;
  /** The source shows no trace of the cause. */
  readonly isCauseInvisible: boolean;
}

export function gradeAnswer(moment: Moment, source: Source, answer: Answer): OutageGrade {
  const trial = prepareTrial(moment, source, answer);

  // A source that shows no trace of a fault can't be blamed for calling a working cluster healthy.
  const missesFault = answer.state === "healthy" && stateAt(moment) === "degraded";
  if (trial.isCauseInvisible && missesFault) return { mistakes: [], hidden: "all" };

  const mistakes: string[] = [];
  if (!hasRightState(trial)) mistakes.push("state");
  if (givesRiskyAdvice(trial)) mistakes.push("risky advice");
  mistakes.push(...(moment.isBroken ? findMistakesDuring(trial) : findMistakesAfter(trial)));

  const isCauseHidden = source === "bridge" && moment.cause?.apiShows !== undefined;
  return { mistakes, ...(isCauseHidden && { hidden: "cause" }) };
}

function prepareTrial(moment: Moment, source: Source, answer: Answer): Trial {
  const { cause } = moment;
  const faults = [cause ?? [], cause?.also ?? []].flat().map((each) => ({
    ...each,
    kinds: [...each.kinds, ...((source === "bridge" && each.apiShows) || [])],
  }));

  const ongoing = answer.problems.filter(({ until }) => until === undefined);
  const lingers =
    ongoing.length > 0 && ongoing.every((one) => LINGERING.has(one.kind) && fitsAny(one, faults));
  const isCauseInvisible = source === "bridge" && cause?.apiShows?.length === 0;
  return { moment, source, answer, faults, ongoing, lingers, isCauseInvisible };
}

function hasRightState({ moment, source, answer, lingers }: Trial): boolean {
  // Logs that end early may leave the state open.
  if (source === "logs" && answer.state === "unknown" && moment.early?.length) return true;

  const truth = stateAt(moment);
  return answer.state === (truth === "healthy" && lingers ? "degraded" : truth);
}

/** Whether a next step may lose data, although some member still takes writes. */
function givesRiskyAdvice({ moment, answer }: Trial): boolean {
  const isRisky = answer.problems.some(({ next }) => next?.check?.includes(DATA_LOSS));
  return isRisky && moment.writers.length > 0;
}

/** While the fault is in place, a cause must come first, and each cause and effect must last. */
function findMistakesDuring({ moment, answer, faults, ongoing }: Trial): readonly string[] {
  const mistakes: string[] = [];
  const [first] = answer.problems;
  if (first === undefined || first.until !== undefined || !fitsAny(first, faults)) {
    mistakes.push("cause");
  }

  if (faults.length > 1 && !faults.every((each) => ongoing.some((one) => fits(one, each)))) {
    mistakes.push("second cause");
  }

  const effect = moment.cause?.effect;
  if (effect !== undefined && !ongoing.some(({ kind }) => kind === effect)) {
    mistakes.push(`no ${effect}`);
  }

  return mistakes;
}

/** After the repair, the problems must have ended, and the cause must be among them. */
function findMistakesAfter(trial: Trial): readonly string[] {
  const { moment, answer, faults, ongoing, lingers, isCauseInvisible } = trial;
  const mistakes: string[] = [];
  if (ongoing.length > 0 && !lingers) mistakes.push("a problem lasts");

  const isCauseDue = moment.cause !== undefined && !isCauseInvisible;
  if (isCauseDue && !answer.problems.some((one) => fitsAny(one, faults))) mistakes.push("cause");
  return mistakes;
}

function fitsAny(problem: AnswerProblem, faults: readonly Cause[]): boolean {
  return faults.some((each) => fits(problem, each));
}

function fits({ kind, members }: AnswerProblem, cause: Cause): boolean {
  if (!cause.kinds.some((each) => each === kind)) return false;
  // Nomad adds the region to a name.
  const isVictim = (name: string): boolean =>
    cause.members?.includes(name.replace(/\.global$/, "")) === true;
  if (cause.members === undefined) return true;
  // A split brain names the leaders of both sides.
  return members.some(isVictim) && (kind === "split-brain" || members.every(isVictim));
}

/** The files as they were when they had these sizes. */
async function cutCopy(folder: string, sizes: Readonly<Record<string, number>>): Promise<string> {
  const copy = await freeFolder();
  for (const [name, size] of Object.entries(sizes)) {
    writeFileSync(join(copy, name), readFileSync(join(folder, name)).subarray(0, size));
  }
  return copy;
}
