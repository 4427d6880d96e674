/** Finds a write that a leader has accepted during a split, and can't commit without a majority. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ClusterNode } from "#viewer/core/cluster/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import {
  type EntryId,
  type TermRun,
  type WriteFacts,
  letterOf,
  nameIn,
  termInRuns,
} from "#workbench/core/stream/replicated-log/index.ts";
import type { PartitionLeaders } from "#workbench/core/stream/partitions/index.ts";
import { type Session, sessionHistory } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";

export interface UncommittedWrite {
  readonly entry: EntryId;
  /** Such as "write W", or else "entry 11". */
  readonly name: string;
  /** The first write that the leader on the majority's side has accepted. */
  readonly rival?: {
    readonly entry: EntryId;
    readonly name: string;
    readonly isCommitted: boolean;
  };
}

/**
 * If the source doesn't say what an entry is, it counts as a write unless it may be a no-op. A
 * leader appends that as it wins, and as the first of its term's run.
 */
export function isClientWrite(
  session: Session,
  { index, term, kind, request, appended }: EntryId & Partial<WriteFacts>,
  run: TermRun,
): boolean {
  if (kind !== undefined) return kind === "write";
  if (request !== undefined || index > run.first) return true;
  const won = sessionHistory(session).leaderships.find((each) => each.term === term);
  return won !== undefined && appended !== undefined && appended.at - won.begin > LATE_REPORT_MS;
}

/** Finds the first uncommitted write of the leader on the side without a majority. */
export function findUncommittedWrite(
  session: Session,
  now: Instant,
  { minorityLeader, working }: PartitionLeaders,
): UncommittedWrite | undefined {
  if (minorityLeader === undefined || !session.journal.logTape.hasIndexes) return undefined;

  const history = replicatedLogOf(session);
  const logs = history.logsAt(now);
  const { members, committed } = logs;

  /** The first client's write that this leader has added in its own term, from index `from` on. */
  const findFirstWrite = ({ uuid, raft }: ClusterNode, from: number): EntryId | undefined => {
    // A run is a log's consecutive entries of one term.
    const run = members.get(uuid)?.runs.at(-1);
    if (run === undefined || run.term !== raft?.term) return undefined;

    // A term may begin with a no-op, so two entries are tried.
    const first = Math.max(from, run.first);
    return [first, first + 1]
      .map((index) => ({ index, term: run.term }))
      .find(
        (entry) =>
          entry.index <= run.last && isClientWrite(session, history.write(entry) ?? entry, run),
      );
  };

  // The logs may show a commit that the leader has not reported, or the other way round.
  const committedInTerm =
    committed.findLast(({ term }) => term === minorityLeader.raft?.term)?.last ?? 0;
  const commitIndex = Math.max(committedInTerm, minorityLeader.raft?.commitIndex ?? 0);
  const entry = findFirstWrite(minorityLeader, commitIndex + 1);
  if (entry === undefined) return undefined;

  const named = (write: EntryId) => {
    const letter = letterOf(write, nameIn(logs, write));
    return { entry: write, name: letter ? `write ${letter}` : `entry ${write.index}` };
  };

  const rival = working && findFirstWrite(working, 1);
  if (rival === undefined) return named(entry);
  const isCommitted = termInRuns(committed, rival.index) === rival.term;
  return { ...named(entry), rival: { ...named(rival), isCommitted } };
}
