/**
 * Finds the newest event in the members' replicated logs that the summary should tell: a write that
 * was lost, a write that was committed late, or a snapshot that was sent to a member. It also finds
 * the last write of a quiet cluster.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import { stopsWrites } from "#workbench/core/stream/analysis/index.ts";
import {
  type EntryId,
  type ReplicatedLogHistory,
  type SettledWrites,
  type WriteFacts,
  LATE_COMMIT_MS,
  describeCommit,
  describeLateCommit,
  describeLoss,
  describeSnapshot,
  describeTaking,
  nameIn,
} from "#workbench/core/stream/replicated-log/index.ts";
import { type Session, sessionHistory } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { memberNames } from "../ui/session-history.ts";

/** The summary mentions a write or a snapshot for this long after it last changed a log. */
export const NEWS_MS = 60_000;

/** A sentence about what happened to the logs at `at`. */
export interface LogNews {
  readonly lead: string;
  readonly rest: string;
  /** The news in a few words. */
  readonly gist?: string;
  readonly at: Instant;
  /** The write that slow motion can follow. A snapshot has none. */
  readonly entry?: EntryId;
  /** When the request was received that slow motion can follow, if the source reports no log. */
  readonly request?: Instant;
  readonly isAboutEntry?: true;
}

/** The sentence about a recent lost write, late commit or snapshot, whichever is newest. */
export function findLogNews(session: Session, now: Instant): LogNews | undefined {
  // Only an incident loses or delays a write, so a calm cluster's logs needn't be worked out.
  const hadTrouble = session.journal.logTape.hasIndexes && sessionHistory(session).cards.length > 0;
  const ofWrites = hadTrouble ? [findLostWrite(session, now), findLateCommit(session, now)] : [];

  return [...ofWrites, findSnapshot(session, now)]
    .filter((news) => news !== undefined)
    .toSorted((a, b) => b.at - a.at)[0];
}

/** The sentence about the last write of a quiet cluster, or its last burst, if that is recent. */
export function findLastWrite(session: Session, now: Instant): LogNews | undefined {
  if (!session.journal.logTape.hasIndexes) return undefined;
  const history = replicatedLogOf(session);
  const burst = history.lastBurst(now);
  if (burst === undefined || now - burst.at >= NEWS_MS) return undefined;

  // A new leader's no-op may come just before its first write.
  const { last, term } = burst;
  const isAfterNoOp = last > burst.index && nameIn(history.logsAt(now), burst)?.kind === "no-op";
  const writes = { ...burst, index: burst.index + Number(isAfterNoOp) };
  const first = history.write({ index: writes.index, term });
  const newest = history.write({ index: last, term });
  if (!isSeenWrite(first) || !isSeenWrite(newest)) return undefined;

  const nameOf = memberNames(session, session.journal.streamState.cluster);
  return { ...aboutWrites(writes), ...describeCommit(writes, first, nameOf) };
}

/**
 * The sentence about a write that the leader has at the drawn moment `now`, and whose commit is
 * about to be drawn. It begins as the one that follows, so only its last words will change.
 */
export function findDrawnWrite(session: Session, now: Instant): LogNews | undefined {
  if (!session.journal.logTape.hasIndexes) return undefined;
  const history = replicatedLogOf(session);
  const burst = history.lastBurst(instant(now + LATE_COMMIT_MS));
  const facts = burst && history.write(burst);
  const { appended, committed } = facts ?? {};
  if (!isSeenWrite(facts) || !appended || !committed) return undefined;
  if (appended.at > now || committed.at <= now) return undefined;

  const write = { ...facts, last: facts.index, at: appended.at };
  const nameOf = memberNames(session, session.journal.streamState.cluster);
  return { ...aboutWrites(write), ...describeTaking(facts, nameOf, "not yet committed.") };
}

/** Whether the entry was seen to be appended, and its kind or a request shows it to be a write. */
function isSeenWrite(facts: WriteFacts | undefined): facts is WriteFacts {
  if (facts?.appended === undefined) return false;
  return facts.kind === undefined ? facts.request !== undefined : facts.kind === "write";
}

function findLostWrite(session: Session, now: Instant): LogNews | undefined {
  const history = replicatedLogOf(session);
  const lost = history.lastLostWrite(now);
  if (lost === undefined || now - lost.at >= NEWS_MS) return undefined;
  if (history.write(lost) === undefined) return undefined;

  const { lead, rest, gist } = describeLoss(lost, findWritesToName(history, lost));
  return { ...aboutWrites(lost), lead, rest, gist };
}

/**
 * Finds a write that was in danger of being lost, but was committed after all. For example, a
 * leader stores it at 10 s while its followers are down, and a majority has it only at 35 s.
 */
function findLateCommit(session: Session, now: Instant): LogNews | undefined {
  const history = replicatedLogOf(session);
  const late = history.lastLateCommit(now);
  if (late === undefined || now - late.at >= NEWS_MS) return undefined;

  // Of several writes that were committed together, the last has waited the least.
  const { stored, majority, committed } =
    history.write({ index: late.last, term: late.term }) ?? {};
  const storedAt = stored?.[0]?.at;
  if (storedAt === undefined || majority === undefined) return undefined;

  // If a majority had the write early, its leader may have committed it just before it died.
  const readAt = instant(Math.min(majority.at, late.at));
  const waitedMs = (session.busyTimes?.earliest(readAt) ?? readAt) - storedAt;
  if (waitedMs < LATE_COMMIT_MS) return undefined;

  // In a slow cluster every write waits. Only one that outlived its leader, or an outage, was at risk.
  const hasOutlivedLeader = committed?.withEntry !== undefined;
  const hasWaitedInOutage = sessionHistory(session).incidents.some(
    (each) =>
      stopsCommits(each) && each.begin < storedAt + waitedMs && (each.end ?? now) > storedAt,
  );
  if (!hasOutlivedLeader && !hasWaitedInOutage) return undefined;

  const words = describeLateCommit(late, findWritesToName(history, late), waitedMs);
  return { ...aboutWrites(late), ...words };
}

function stopsCommits(incident: Incident): boolean {
  if (incident.type === "problem") return stopsWrites(incident.problem);
  return incident.type === "leaderless" || incident.type === "quorum-lost";
}

/** The fields that tie news to a series of writes, by its first entry. */
function aboutWrites({
  index,
  term,
  at,
}: SettledWrites): Pick<LogNews, "at" | "entry" | "isAboutEntry"> {
  return { at, entry: { index, term }, isAboutEntry: true };
}

/**
 * What is known of the writes that the sentence names. It names up to three, such as entries 7, 8
 * and 9, and of a longer series only the first and the last.
 */
export function findWritesToName(
  history: ReplicatedLogHistory,
  { index, last, term }: SettledWrites,
) {
  const indexes = new Set(last === index + 2 ? [index, index + 1, last] : [index, last]);
  return [...indexes].map((each) => history.write({ index: each, term }) ?? { index: each, term });
}

function findSnapshot(session: Session, now: Instant): LogNews | undefined {
  if (!session.journal.logTape.hasSnapshots) return undefined;

  const nameOf = memberNames(session, session.journal.streamState.cluster);
  const snapshot = describeSnapshot(replicatedLogOf(session).logsAt(now), nameOf);
  if (snapshot === undefined) return undefined;

  // A snapshot that is still on its way is news of this very instant.
  const { lead, rest, installedAt: at = now } = snapshot;
  return now - at < NEWS_MS ? { lead, rest, at } : undefined;
}
