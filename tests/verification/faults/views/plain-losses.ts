/** Asks `history` about each lost leader of a run, as exporters without terms would report it. */
import { verdictAt } from "../../../support/verdicts.ts";
import { entriesOf } from "../../laws/stream.ts";
import {
  type ToldLoss,
  type TrueLoss,
  judgeLoss,
  lossText,
  lossesIn,
  toldText,
} from "../lost-leaders.ts";
import { DEATH_REPORTS_MS, type PlainHabits, plainStreamOf } from "../plain-exporter.ts";
import { nameOf } from "../simulated-cluster.ts";
import type { Trace } from "./trace.ts";

export const LOSS_MARKS = ["losses", "wrongLength", "wrongCause"] as const;

export interface JudgedLoss {
  readonly marks: readonly (typeof LOSS_MARKS)[number][];
  readonly text: string;
}

/** Each loss is watched with every habit: from outside, and in each daemon that it leaves running. */
export function judgeLosses(trace: Trace): readonly JudgedLoss[] {
  const deaths = Object.keys(DEATH_REPORTS_MS) as readonly PlainHabits["death"][];
  return lossesIn(trace).flatMap((loss) => {
    const survivors = trace.steps[0]!.hosts.filter(({ id }) => !loss.victims.includes(nameOf(id)));
    const places = [{}, ...survivors.map(({ id }) => ({ own: id }))];

    return places.flatMap((place, turn) =>
      deaths.map((death, index) =>
        judgeWatch(trace, loss, { ...place, death, namesHeartbeats: (turn + index) % 2 === 0 }),
      ),
    );
  });
}

function judgeWatch(trace: Trace, loss: TrueLoss, habits: PlainHabits): JudgedLoss {
  const told = askHistory(trace, loss, habits);
  const text = `${JSON.stringify(habits)}: ${lossText(loss)}; told: ${toldText(told)}`;
  return { marks: ["losses", ...judgeLoss(loss, told)], text };
}

function askHistory(trace: Trace, loss: TrueLoss, habits: PlainHabits): ToldLoss | undefined {
  const entries = entriesOf(plainStreamOf(trace, habits), undefined);
  const { elections, leaders } = verdictAt(entries, loss.repairedAt - 500)!.report;
  const election = elections.findLast(({ winner }) => winner === loss.successor);
  if (election === undefined) return undefined;

  // The reign must end when the cause is said to have happened.
  const { causedAt, isCauseOlder, confidence } = election;
  const before = leaders.findLast(({ until }) => until === causedAt) ?? leaders.at(-2);
  const after = leaders.at(-1);
  const isDated = !isCauseOlder && causedAt === before?.until;

  return {
    begin: isDated ? causedAt : undefined,
    end: after?.beganUnseen ? undefined : after?.from,
    blamed: confidence === "unknown" ? undefined : before?.name,
  };
}
