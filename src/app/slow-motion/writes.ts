/** Replays the writes of the open source. The page loads this on first use. */
import type { WriteReplay } from "../../core/history/tell/election-replay/index.ts";
import { type WonElection, replayWrite } from "../../core/history/tell/write-replay/index.ts";
import { requestsOf, serialMarksOf } from "../../core/stream/clients/index.ts";
import type { EntryId } from "../../core/stream/replicated-log/index.ts";
import { type Session, sessionHistory } from "../store/index.ts";
import { toldSplitAt } from "../store/replay-cuts.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { memberNames } from "../ui/session-history.ts";

export function writeReplayOf(session: Session, entry: EntryId): WriteReplay | undefined {
  const { cluster } = session.journal.observer;
  const history = replicatedLogOf(session);
  const nameOf = memberNames(session, cluster);
  const elections = wonElections(session);

  return replayWrite(entry, {
    history,
    eventLog: session.fullEventLog,
    cluster,
    elections,
    nameOf,
    splitAt: (then, at) => toldSplitAt(session, then, at),
    isSkipped: serialMarksOf(requestsOf(cluster), entry).isSkipped === true,
  });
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
