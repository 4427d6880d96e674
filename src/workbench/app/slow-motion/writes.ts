/** Replays the writes and the returns of the open source. The page loads this on first use. */
import type { Instant } from "#viewer/core/base/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import {
  type WriteReplay,
  withOffsetBounds,
} from "#workbench/core/history/tell/election-replay/index.ts";
import {
  type ReturnReplay,
  replayReturn,
} from "#workbench/core/history/tell/return-replay/index.ts";
import { SlideSource } from "#workbench/core/history/tell/slide/index.ts";
import { type WonElection, replayWrite } from "#workbench/core/history/tell/write-replay/index.ts";
import { requestsOf, serialMarksOf } from "#viewer/core/clients/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import { type Session, sessionHistory } from "../store/index.ts";
import { toldPartitionAt } from "../store/replay-cuts.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { memberNames } from "../ui/session-history.ts";

export function writeReplayOf(session: Session, entry: EntryId): WriteReplay | undefined {
  const { cluster } = session.journal.streamState;
  const nameOf = memberNames(session, cluster);
  const elections = wonElections(session);

  const replay = replayWrite(entry, {
    slides: new SlideSource(session.journal, replicatedLogOf(session)),
    eventLog: session.fullEventLog,
    elections,
    nameOf,
    partitionAt: (then, at) => toldPartitionAt(session, then, at),
    isSkipped: serialMarksOf(requestsOf(cluster), entry).isSkipped === true,
  });
  return replay && withOffsetBounds(replay, sessionHistory(session).silences.wasReadLate);
}

/** The replay of the return that was completed at this instant. */
export function returnReplayOf(session: Session, at: Instant): ReturnReplay | undefined {
  const { journal, fullEventLog: eventLog } = session;
  const history = replicatedLogOf(session);
  const found = history.returnsUntil(at).at(-1);
  if (found?.at !== at || at < new PastStreamState(journal).from) return undefined;

  const nameOf = memberNames(session, journal.streamState.cluster);
  const slides = new SlideSource(journal, history);
  const replay = replayReturn(found, { slides, eventLog, nameOf });
  return replay && withOffsetBounds(replay, sessionHistory(session).silences.wasReadLate);
}

function wonElections(session: Session): readonly WonElection[] {
  const byTerm = new Map<number, WonElection>();
  for (const { uuid, term, begin } of sessionHistory(session).leaderships.toSorted(
    (a, b) => a.begin - b.begin,
  )) {
    if (term !== undefined && !byTerm.has(term)) {
      byTerm.set(term, { winner: uuid, term, at: begin });
    }
  }
  return [...byTerm.values()];
}
