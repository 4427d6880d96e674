/** Compares what `raftglass history --json` says of a saved outage with the truth. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DATA_LOSS } from "../../../../src/core/problems/index.ts";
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
      rows.push({ outage: name, source, moment, answer, ...verdictOf(moment, source, answer) });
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

export function verdictOf(moment: Moment, source: Source, answer: Answer): OutageGrade {
  const { cause, isBroken } = moment;
  const shown = source === "bridge" ? cause?.apiShows : undefined;
  const hidden = shown && (shown.length === 0 && isBroken ? "all" : "cause");

  const faults = [cause ?? [], cause?.also ?? []].flat().map((each) => ({
    ...each,
    kinds: [...each.kinds, ...((source === "bridge" && each.apiShows) || [])],
  }));

  const isCause = (problem: AnswerProblem): boolean => faults.some((each) => fits(problem, each));
  const lasting = answer.problems.filter(({ until }) => until === undefined);
  const lingers =
    lasting.length > 0 && lasting.every((one) => LINGERING.has(one.kind) && isCause(one));
  const truth = stateAt(moment);
  const state = truth === "healthy" && lingers ? "degraded" : truth;
  const mistakes: string[] = [];
  if (hidden === "all" && answer.state === "healthy" && truth === "degraded") {
    return { mistakes, hidden };
  }

  // Logs that end early may leave the state open.
  const isOpen = source === "logs" && answer.state === "unknown" && Boolean(moment.early?.length);
  if (answer.state !== state && !isOpen) mistakes.push("state");
  const isRisky = answer.problems.some(({ next }) => next?.check?.includes(DATA_LOSS));
  if (isRisky && moment.writers.length > 0) mistakes.push("risky advice");

  if (isBroken) {
    const [first] = answer.problems;
    if (first === undefined || first.until !== undefined || !isCause(first)) mistakes.push("cause");
    if (faults.length > 1 && !faults.every((each) => lasting.some((one) => fits(one, each)))) {
      mistakes.push("second cause");
    }
    if (cause?.effect !== undefined && !lasting.some(({ kind }) => kind === cause.effect)) {
      mistakes.push(`no ${cause.effect}`);
    }
  } else {
    if (lasting.length > 0 && !lingers) mistakes.push("a problem lasts");
    if (cause !== undefined && shown?.length !== 0 && !answer.problems.some(isCause)) {
      mistakes.push("cause");
    }
  }

  return { mistakes, ...(hidden && { hidden: hidden === "all" ? "cause" : hidden }) };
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
