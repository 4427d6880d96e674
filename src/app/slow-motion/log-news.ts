/**
 * Finds what the summary sentence should say about the logs: lost writes, late commits, snapshots,
 * and writes that can't commit.
 */
import type { Instant } from "../../core/base/index.ts";
import type { Incident } from "../../core/history/detect/incidents/index.ts";
import { stopsWrites } from "../../core/stream/analysis/index.ts";
import type { ClusterNode } from "../../core/stream/cluster/index.ts";
import {
  type EntryId,
  type ReplicatedLogHistory,
  type SettledWrites,
  LATE_COMMIT_MS,
  describeLateCommit,
  describeLoss,
  describeSnapshot,
} from "../../core/stream/replicated-log/index.ts";
import type { SplitLeaders } from "../../core/stream/splits/index.ts";
import { type Session, sessionHistory } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { memberNames } from "../ui/session-history.ts";

/** The summary mentions a write or a snapshot for this long after it last changed a log. */
const NEWS_MS = 60_000;

/** A sentence about what happened to the logs at `at`. */
interface LogNews {
  readonly lead: string;
  readonly rest: string;
  readonly gist?: string;
  readonly at: Instant;
  readonly entry?: EntryId;
  readonly isAboutEntry?: true;
}

function recentLoss(session: Session, now: Instant): LogNews | undefined {
  const history = replicatedLogOf(session);
  const lost = history.lastLostWrite(now);
  if (lost === undefined || now - lost.at >= NEWS_MS) return undefined;
  const facts = history.write(lost);
  return facts && { ...newsOf(lost), ...describeLoss(lost, namesOf(history, lost)) };
}

function recentLateCommit(session: Session, now: Instant): LogNews | undefined {
  const history = replicatedLogOf(session);
  const late = history.lastLateCommit(now);
  if (late === undefined || now - late.at >= NEWS_MS) return undefined;

  const { stored, majority, committed } =
    history.write({ index: late.last, term: late.term }) ?? {};
  const since = stored?.[0]?.at;
  if (since === undefined || majority === undefined) return undefined;

  // If a majority had the write early, its leader may have committed it just before it died.
  const waitedMs = Math.min(majority.at, late.at) - since;
  if (waitedMs < LATE_COMMIT_MS) return undefined;

  // In a slow cluster every write waits. Only one that outlived its leader, or an outage, was at risk.
  const wasHindered = sessionHistory(session).incidents.some(
    (each) => stopsCommits(each) && each.begin < since + waitedMs && (each.end ?? now) > since,
  );
  if (!wasHindered && committed?.withEntry === undefined) return undefined;

  return { ...newsOf(late), ...describeLateCommit(late, namesOf(history, late), waitedMs) };
}

function stopsCommits(incident: Incident): boolean {
  if (incident.type === "problem") return stopsWrites(incident.problem);
  return incident.type === "leaderless" || incident.type === "quorum-lost";
}

function newsOf({ index, term, at }: SettledWrites) {
  return { at, entry: { index, term }, isAboutEntry: true } as const;
}

/** The names of a few entries. Of a longer series, those of the first and the last. */
function namesOf(history: ReplicatedLogHistory, { index, last, term }: SettledWrites) {
  const indexes = new Set(last === index + 2 ? [index, index + 1, last] : [index, last]);
  return [...indexes].map((each) => history.write({ index: each, term }) ?? {});
}

function recentSnapshot(session: Session, now: Instant): LogNews | undefined {
  if (!session.journal.logTape.hasSnapshots) return undefined;
  const nameOf = memberNames(session, session.journal.observer.cluster);
  const snapshot = describeSnapshot(replicatedLogOf(session).logsAt(now), nameOf);
  if (snapshot === undefined) return undefined;
  const { lead, rest, installedAt: at = now } = snapshot;
  return now - at < NEWS_MS ? { lead, rest, at } : undefined;
}

/** The sentence about a recent lost write, late commit or snapshot, whichever is newest. */
export function logNews(session: Session, now: Instant): LogNews | undefined {
  // Only an incident loses or delays a write, so a calm cluster's logs needn't be worked out.
  const hadTrouble = session.journal.logTape.hasIndexes && sessionHistory(session).cards.length > 0;
  const ofWrites = hadTrouble ? [recentLoss(session, now), recentLateCommit(session, now)] : [];
  return [...ofWrites, recentSnapshot(session, now)]
    .filter((news) => news !== undefined)
    .toSorted((a, b) => b.at - a.at)[0];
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
