/** The ballot table at a step of slow motion, and whether that step shows it. */
import { instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import { createPastEventLog } from "#workbench/core/history/playhead/index.ts";
import {
  type BallotMoment,
  type BallotTable,
  type ElectionReplay,
  BallotTableReader,
} from "#workbench/core/history/tell/election-replay/index.ts";
import { type AppState, type Session, allProblems } from "../store/index.ts";
import { findDrawnWins } from "../store/wins-in-view.ts";

const readerOfReplay = memoizeWeak(({ span }: ElectionReplay, whole: EventLog) => {
  const eventLog = createPastEventLog(whole);
  eventLog.moveTo(instant((span.to ?? whole.lastAt) + LATE_REPORT_MS));
  return new BallotTableReader(eventLog);
});

/** Whether the table has the log's place at this step, or only comes if the viewer asks for it. */
export function placeAtStep({ slowMotion }: AppState): "due" | "offered" | undefined {
  const { replay } = slowMotion ?? {};
  if (replay?.type !== "election" || replay.steps[0]?.leavesOut) return undefined;
  return replay.turnsOnLogs ? "offered" : "due";
}

export function ballotsOfStep(state: AppState): BallotTable | undefined {
  const { session, slowMotion } = state;
  if (session === undefined || slowMotion?.replay.type !== "election") return undefined;

  const { replay, step } = slowMotion;
  const moment = momentOfStep(state, session, replay, step);
  return moment && readerOfReplay(replay, session.fullEventLog).read(moment);
}

/** Steps are in causal order, not in that of the records, so the steps themselves say what is drawn. */
function momentOfStep(
  state: AppState,
  session: Session,
  { steps, span }: ElectionReplay,
  place: number,
): BallotMoment | undefined {
  const step = steps[place];
  if (step === undefined) return undefined;

  const { cluster, tallies } = step;
  const soFar = steps.slice(0, place + 1).flatMap((each) => [each, ...(each.parts ?? [])]);
  const told = new Set(soFar.flatMap(({ messages }) => messages.map(({ record }) => record)));
  const stood = new Set(
    soFar.flatMap((each) =>
      [...each.cluster.nodes.values()]
        .filter(({ role }) => role === "candidate")
        .map(({ uuid, raft }) => `${uuid} ${raft?.term}`),
    ),
  );
  const begin = Math.min(span.from, steps[0]?.at ?? Infinity);
  const until = Math.max(...soFar.map(({ at, shownUntil = at }) => shownUntil));

  return {
    cluster,
    wins: findDrawnWins(session, cluster, begin, span.to ?? Infinity),
    problems: allProblems(state),
    showsReports: false,
    hasBegun: ({ node, term, first }) =>
      first.at < begin ||
      (stood.has(`${node} ${term}`) && (term !== undefined || first.at <= until)),
    hasLanded({ record, source, at }, { node, term }) {
      const tally = tallies.find((each) => each.candidate === node && each.term === term);
      if (at < begin) return true;
      if (tally === undefined || term === undefined) return told.has(record);
      return tally.ballots.some(({ voter, vote }) => voter === source && vote !== undefined);
    },
  };
}
