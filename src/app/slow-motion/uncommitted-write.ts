/** Finds a write that a leader has accepted during a split, and can't commit without a majority. */
import type { Instant } from "../../core/base/index.ts";
import type { ClusterNode } from "../../core/stream/cluster/index.ts";
import type { EntryId, TermRun, WriteFacts } from "../../core/stream/replicated-log/index.ts";
import type { SplitLeaders } from "../../core/stream/splits/index.ts";
import type { Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";

interface UncommittedWrite {
  readonly entry: EntryId;
  /** The leader on the majority's side has accepted a write too. */
  readonly hasRival: boolean;
}

/** If the source doesn't say what an entry is, only the first of its term's run may be a no-op. */
export function isClientWrite(
  { index, kind, request }: EntryId & Partial<WriteFacts>,
  run: TermRun,
): boolean {
  return kind ? kind === "write" : request !== undefined || index > run.first;
}

/** Finds the first uncommitted write of the leader on the side without a majority. */
export function findUncommittedWrite(
  session: Session,
  now: Instant,
  { minorityLeader, working }: SplitLeaders,
): UncommittedWrite | undefined {
  if (minorityLeader === undefined || !session.journal.logTape.hasIndexes) return undefined;

  const history = replicatedLogOf(session);
  const { members, committed } = history.logsAt(now);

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
        (entry) => entry.index <= run.last && isClientWrite(history.write(entry) ?? entry, run),
      );
  };

  // The logs may show a commit that the leader has not reported, or the other way round.
  const committedInTerm =
    committed.findLast(({ term }) => term === minorityLeader.raft?.term)?.last ?? 0;
  const commitIndex = Math.max(committedInTerm, minorityLeader.raft?.commitIndex ?? 0);
  const entry = findFirstWrite(minorityLeader, commitIndex + 1);
  if (entry === undefined) return undefined;

  return { entry, hasRival: working !== undefined && findFirstWrite(working, 1) !== undefined };
}
