/** Compares the history that logs tell with what truly happened. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { type LogHistory, LogReader, historyOf } from "#diagnosis/core/logs/index.ts";
import type { CauseMark, FaultTruth, Truth } from "./truth.ts";

type Election = LogHistory["elections"][number];

/** From best to worst. A wrong guess says "probably"; WRONG is stated as proven. */
export const VERDICTS = ["right", "probably", "not known", "wrong guess", "WRONG"] as const;
type HistoryGrade = (typeof VERDICTS)[number];

export interface Row {
  readonly system: string;
  readonly fault: string;
  readonly elections: number;
  /** What the history says otherwise than the truth; empty if all agrees. */
  readonly differences: readonly string[];
  readonly verdict: HistoryGrade;
  /** The reasons, and events that are missing. */
  readonly reasons: readonly string[];
}

/** `folder`: as the recorder saved it. */
export function judge(folder: string): readonly Row[] {
  const truth = JSON.parse(readFileSync(join(folder, "truth.json"), "utf8")) as Truth;
  const reader = new LogReader(new Date().getFullYear());
  for (const name of readdirSync(join(folder, "logs"))) {
    const open = reader.open(name);
    open.add(readFileSync(join(folder, "logs", name), "utf8"));
    open.end();
  }
  const history = historyOf(reader.result);
  return truth.faults.map((fault) => judgeFault(fault, truth, history));
}

function judgeFault(fault: FaultTruth, truth: Truth, history: LogHistory): Row {
  const { from, to, marks, events } = fault;
  const elections = history.elections.filter(({ at }) => at >= from && at < to);
  const verdicts = elections.map((election) => verdictOn(election, marks, truth));

  const missing = events.filter(
    ({ type, member }) =>
      !history.events.some(
        (event) =>
          event.type === type &&
          event.member.name === member &&
          event.at <= to &&
          (event.until ?? event.at) >= from,
      ),
  );

  const isMissing = missing.length > 0;
  return {
    system: truth.system,
    fault: fault.name,
    elections: elections.length,
    differences: [
      ...leaderDifferences(fault, truth, history),
      ...voteDifferences(truth, elections),
    ],
    verdict: worst([...verdicts, isMissing ? "not known" : "right"]),
    reasons: [
      ...elections.map(({ term, reason }, index) => `${verdicts[index]}, term ${term}: ${reason}`),
      ...missing.map(({ type, member }) => `missing: ${member} ${type}`),
    ],
  };
}

function worst(verdicts: readonly HistoryGrade[]): HistoryGrade {
  return VERDICTS[Math.max(...verdicts.map((verdict) => VERDICTS.indexOf(verdict)))] ?? "right";
}

function verdictOn(
  { at, term, cause, culprit, confidence }: Election,
  marks: readonly CauseMark[],
  { leaders }: Truth,
): HistoryGrade {
  if (confidence === "unknown" || cause === undefined) return "not known";
  // An election may begin during a cut and be won only because the cut ends, so it has both causes.
  const wonAt = leaders.find((leader) => leader.term === term)?.from ?? at;
  const isRight = [at, wonAt]
    .map((time) => marks.findLast((mark) => mark.at <= time))
    .some((mark) => mark?.causes.includes(cause) && (mark.member ?? culprit) === culprit);
  if (!isRight) return confidence === "proven" ? "WRONG" : "wrong guess";
  return confidence === "proven" ? "right" : "probably";
}

/** Whoever said that it leads does so in the history, and nobody else in that term. */
function leaderDifferences(
  fault: FaultTruth,
  truth: Truth,
  history: LogHistory,
): readonly string[] {
  const said = truth.leaders.filter(({ from, to }) => from < fault.to && to >= fault.from);
  const missing = said.flatMap(({ name, term }) => {
    const led = history.leaders.filter((leadership) => leadership.term === term);
    if (led.length === 1 && led[0]?.leader.name === name) return [];
    return [
      `${name} led in term ${term}, not ${led.map(({ leader }) => leader.name).join() || "nobody"}`,
    ];
  });

  const late = said.filter(({ name, term, from }) => {
    const leadership = history.leaders.find(
      (each) => each.term === term && each.leader.name === name,
    );
    return leadership !== undefined && leadership.from > from + CLOCK_MS;
  });

  return [...missing, ...late.map(({ name, term }) => `${name} led in term ${term} earlier`)];
}

const CLOCK_MS = 250;

/** The disks know each vote that was given. */
function voteDifferences({ votes }: Truth, elections: readonly Election[]): readonly string[] {
  if (votes === undefined) return [];
  return elections.flatMap((election) => {
    const { term, winner } = election;
    const onDisk = votes.filter((vote) => vote.term === term);
    const granted = election.votes.filter((vote) => vote.granted);

    const untrue = granted.filter(
      (vote) =>
        !onDisk.some(({ from, for: whom }) => from === vote.from.name && whom === vote.for.name),
    );

    const isWon = winner === undefined || onDisk.some((vote) => vote.for === winner.name);
    return [
      ...untrue.map((vote) => `${vote.from.name} did not vote for ${vote.for.name} in ${term}`),
      ...(isWon ? [] : [`nobody voted for ${winner.name} in ${term}`]),
    ];
  });
}
