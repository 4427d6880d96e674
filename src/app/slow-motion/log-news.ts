/**
 * Finds what the summary sentence should say about the logs: lost writes, snapshots, and writes
 * that can't commit.
 */
import type { Instant } from "../../core/base/index.ts";
import type { ClusterNode } from "../../core/stream/cluster/index.ts";
import { type EntryId, describeSnapshot } from "../../core/stream/replicated-log/index.ts";
import type { SplitLeaders } from "../../core/stream/splits/index.ts";
import type { Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { memberNames, sessionHistory } from "../ui/session-history.ts";

/** The summary mentions a lost write or a snapshot for this long after it last changed a log. */
const NEWS_MS = 60_000;

/** A sentence about what happened to the logs at `at`. */
interface LogNews {
  readonly lead: string;
  readonly rest: string;
  readonly at: Instant;
  readonly entry?: EntryId;
  readonly isAboutEntry?: true;
}

function recentLoss(session: Session, now: Instant): LogNews | undefined {
  // A write can be lost only during an incident, so a calm cluster's logs needn't be worked out.
  if (!session.journal.logTape.hasIndexes || sessionHistory(session).cards.length === 0)
    return undefined;
  const history = replicatedLogOf(session);
  const lost = history.lastLostWrite(now);
  const facts = lost && now - lost.at < NEWS_MS ? history.write(lost) : undefined;
  if (lost === undefined || facts === undefined) return undefined;
  const { index, last, term, at } = lost;
  const isWrite = (kind = "write"): boolean => kind === "write";
  const news = { at, entry: { index, term }, isAboutEntry: true } as const;
  if (last === index) {
    // Call a no-op by its name, or a viewer who has just written would think that write was lost.
    const other = facts.kind === "no-op" ? "A leader’s no-op" : "An entry";
    const lead = `${isWrite(facts.kind) ? "A write" : other} was lost:`;
    return {
      ...news,
      lead,
      rest: `entry ${index} of term ${term} was overwritten, never committed.`,
    };
  }
  const entries = `entries ${index} ${last > index + 1 ? "to" : "and"} ${last} of term ${term}`;
  const areWrites = isWrite(facts.kind) && isWrite(history.write({ index: last, term })?.kind);
  const lead = `${areWrites ? "Writes" : "Entries"} were lost:`;
  return { ...news, lead, rest: `${entries} were overwritten, never committed.` };
}

function recentSnapshot(session: Session, now: Instant): LogNews | undefined {
  if (!session.journal.logTape.hasSnapshots) return undefined;
  const nameOf = memberNames(session, session.journal.observer.cluster);
  const snapshot = describeSnapshot(replicatedLogOf(session).logsAt(now), nameOf);
  if (snapshot === undefined) return undefined;
  const { lead, rest, installedAt: at = now } = snapshot;
  return now - at < NEWS_MS ? { lead, rest, at } : undefined;
}

/** The sentence about a recent lost write or a recent snapshot, whichever is newer. */
export function logNews(session: Session, now: Instant): LogNews | undefined {
  const loss = recentLoss(session, now);
  const snapshot = recentSnapshot(session, now);
  return snapshot && snapshot.at > (loss?.at ?? -Infinity) ? snapshot : loss;
}

/**
 * Finds the first uncommitted write of a leader that has no majority in a split. `hasRival` says
 * whether the majority's leader has accepted a write too.
 */
export function strandedWrite(session: Session, now: Instant, { stranded, working }: SplitLeaders) {
  if (stranded === undefined || !session.journal.logTape.hasIndexes) return undefined;
  const history = replicatedLogOf(session);
  const { members, committed } = history.logsAt(now);
  const firstWriteOf = ({ uuid, raft }: ClusterNode, from: number): EntryId | undefined => {
    const run = members.get(uuid)?.runs.at(-1);
    if (run === undefined || run.term !== raft?.term) return undefined;
    // A term may begin with a no-op, so two entries are tried.
    return [0, 1]
      .map((n) => ({ index: Math.max(from, run.first) + n, term: run.term }))
      .find((entry) => {
        if (entry.index > run.last) return false;
        const { kind, request } = history.write(entry) ?? {};
        return kind ? kind === "write" : request !== undefined || entry.index > run.first;
      });
  };
  const ownCommitted = committed.findLast(({ term }) => term === stranded.raft?.term)?.last ?? 0;
  const entry = firstWriteOf(stranded, Math.max(ownCommitted, stranded.raft?.commitIndex ?? 0) + 1);
  return entry && { entry, hasRival: (working && firstWriteOf(working, 1)) !== undefined };
}
