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
  if (replay?.type !== "election") return undefined;
  return replay.turnsOnLogs ? "offered" : "due";
}

export function ballotsOfStep(state: AppState): BallotTable | undefined {
  const { session, slowMotion } = state;
  if (session === undefined || slowMotion?.replay.type !== "election") return undefined;

  const { replay, step } = slowMotion;
  const begin = Math.min(replay.span.from, ...replay.steps.map(({ at }) => at));
  const moment = momentOfStep(state, session, replay, step, begin);
  const table = moment && readerOfReplay(replay, session.fullEventLog).read(moment);

  // A replay begins with the last leader alone: the rounds that made it are another election's.
  const last = table?.rounds.at(-1);
  return (last?.won?.begin ?? Infinity) < begin ? { former: last, rounds: [] } : table;
}

/** Steps are in causal order, not in that of the records, so the steps themselves say what is drawn. */
function momentOfStep(
  state: AppState,
  session: Session,
  { steps, span }: ElectionReplay,
  place: number,
  begin: number,
): BallotMoment | undefined {
  const step = steps[place];
  if (step === undefined) return undefined;

  // A folded step has the picture of one of its parts. Those after it are drawn with the next step.
  const { cluster, tallies, parts = [] } = step;
  const pictured = parts.findLastIndex((part) => part.tallies === tallies);
  const soFar = [
    ...steps.slice(0, place).flatMap((each) => [each, ...(each.parts ?? [])]),
    ...parts.slice(0, pictured + 1),
    step,
  ];
  const told = new Set(soFar.flatMap(({ messages }) => messages.map(({ record }) => record)));
  // A member may be seen to ask for votes before it reports its role, or without ever doing so.
  const stood = new Set(
    soFar.flatMap((each) => [
      ...each.tallies.flatMap(({ candidate, term, isPreVote }) =>
        isPreVote ? [] : `${candidate} ${term}`,
      ),
      ...[...each.cluster.nodes.values()]
        .filter(({ role }) => role === "candidate")
        .map(({ uuid, raft }) => `${uuid} ${raft?.term}`),
    ]),
  );
  const until = Math.max(...soFar.map(({ at, shownUntil = at }) => shownUntil));
  const isLast = step === steps.at(-1);
  // Without terms, a leader that is yet to step down and win again looks like the winner.
  const wonUntil = isLast ? (span.to ?? Infinity) : until;
  // The last leader may have been deposed in the instant of its win.
  const settledAt = Math.min(span.from + 1, span.to ?? Infinity);

  return {
    cluster,
    wins: findDrawnWins(session, cluster, settledAt, wonUntil),
    problems: allProblems(state),
    showsReports: false,
    hasBegun: ({ node, term, first }) =>
      first.at < begin ||
      told.has(first.record) ||
      (stood.has(`${node} ${term}`) && first.at <= until + (term ? LATE_REPORT_MS : 0)),
    hasLanded({ record, source, at, vote }, { node, term }) {
      if (at < begin || told.has(record)) return true;

      // Without a term, a ring may be that of the candidate's next round, until the last step.
      const tally =
        (term ?? isLast) &&
        tallies.find((each) => each.candidate === node && each.term === term && !each.isPreVote);
      return (
        !!tally && tally.ballots.some((each) => each.voter === source && vote && each.vote === vote)
      );
    },
  };
}
