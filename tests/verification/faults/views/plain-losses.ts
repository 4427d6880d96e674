/** Asks `history` about each lost leader of a run, as exporters without terms would report it. */
import type { Report } from "#diagnosis/core/answer/index.ts";
import { verdictAt, verdictsOf } from "../../../support/verdicts.ts";
import { type Stream, entriesOf, startingAt } from "../../laws/stream.ts";
import {
  type ToldLoss,
  type TrueLoss,
  judgeLoss,
  lossText,
  lossesIn,
  toldText,
} from "../lost-leaders.ts";
import {
  DEATH_REPORTS_MS,
  type PlainHabits,
  plainHabitsOf,
  plainStreamOf,
} from "../plain-exporter.ts";
import { nameOf } from "../simulated-cluster.ts";
import type { Trace } from "./trace.ts";

export const LOSS_MARKS = [
  "losses",
  "wrongLength",
  "wrongCause",
  "toldTwice",
  "inventedPast",
] as const;

/** Nine heartbeats of the simulator. */
const FEW_CALLS_MS = 4_500;

export interface JudgedLoss {
  readonly marks: readonly (typeof LOSS_MARKS)[number][];
  readonly text: string;
}

/** Each loss is watched with every delay of its report: from outside, and in each surviving daemon. */
export function judgeLosses(trace: Trace): readonly JudgedLoss[] {
  const deaths = Object.keys(DEATH_REPORTS_MS);
  return lossesIn(trace).flatMap((loss) => {
    const survivors = trace.steps[0]!.hosts.filter(({ id }) => !loss.victims.includes(nameOf(id)));
    const places = [{}, ...survivors.map(({ id }) => ({ own: id }))];

    return places.flatMap((place, turn) =>
      deaths.map((_, index) => {
        const habits = plainHabitsOf(Math.round(loss.wonAt) + turn * deaths.length + index);
        return judgeWatch(trace, loss, { ...place, ...habits });
      }),
    );
  });
}

function judgeWatch(trace: Trace, loss: TrueLoss, habits: PlainHabits): JudgedLoss {
  const stream = plainStreamOf(trace, habits);
  const { report } = verdictAt(entriesOf(stream, undefined), loss.repairedAt - 500)!;
  const told = findTold(report, loss);
  const problems = report.problems.filter(
    ({ kind, members, until = Infinity }) =>
      kind === "unreachable" && members.includes(loss.leader) && until > loss.wonAt,
  );

  // So few calls named `append-entries` may be a burst of writes, whose end dates nothing.
  const isUndatable =
    !habits.namesHeartbeats && loss.ledMs < FEW_CALLS_MS && told?.begin === undefined;

  const marks = [
    ...judgeLoss(loss, told).filter((mark) => mark !== "wrongLength" || !isUndatable),
    ...(problems.length > 1 ? ["toldTwice" as const] : []),
    ...(inventsPast(stream, loss) ? ["inventedPast" as const] : []),
  ];
  const text = `${JSON.stringify(habits)}: ${lossText(loss)}; told: ${toldText(told)}; ${marks.join(", ")}`;
  return { marks: ["losses", ...marks], text };
}

/** Whether a viewer who comes just after the win is told of an election, or of two leaders. */
function inventsPast(stream: Stream, { wonAt, repairedAt }: TrueLoss): boolean {
  const from = wonAt + 500;
  const late = startingAt(stream, from).map((line) => ({ ...line, at: line.at - from }));
  const times = [1_500, repairedAt - 500 - from];
  return verdictsOf(entriesOf(late, undefined), times).some(
    ({ state, report }) => state === "split" || report.elections.length > 0,
  );
}

function findTold({ elections, leaders }: Report, loss: TrueLoss): ToldLoss | undefined {
  const election = elections.findLast(({ winner }) => winner === loss.successor);
  if (election === undefined) return undefined;

  // The reign must end when the cause is said to have happened.
  const { causedAt, isCauseOlder, confidence } = election;
  const before = leaders.findLast(({ until }) => until === causedAt) ?? leaders.at(-2);
  const after = leaders.at(-1);
  const isDated = !isCauseOlder && causedAt === before?.until && !before?.endedUnseen;

  return {
    begin: isDated ? causedAt : undefined,
    end: after?.beganUnseen ? undefined : after?.from,
    blamed: confidence === "unknown" ? undefined : before?.name,
  };
}
