/** The summary's sentence about a cluster that still works, though members may be missing. */
import { groupBy } from "#viewer/core/base/index.ts";
import {
  type MissingMember,
  type Situation,
  absenceClause,
} from "#workbench/core/stream/analysis/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState } from "../store/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { type ElectionSentence, isFresh, isOldNews } from "./election-summary.ts";
import type { LogSentence } from "./log-summary.ts";
import { FRESH_MS } from "./reading-time.ts";
import { absentSince, findReturnedMembers } from "./recent-past.ts";
import { type SummarySentence, sentences, summaryText as text } from "./summary.text.ts";
import { withElection } from "./trouble-summary.ts";

/** What there is to say about a working cluster. */
interface Topics {
  readonly situation: Situation;
  /** The sentence about a write or a snapshot. If there is one, `election` is undefined. */
  readonly logNews: SummarySentence | undefined;
  readonly election: ElectionSentence | undefined;
  /** The missing members, except an old leader whose loss `election` tells. */
  readonly untold: readonly MissingMember[];
  /** The uuids of the members that have just come back. */
  readonly back: readonly string[];
  /** “a no longer claims to lead”, if it has just given way to the leader of an older election. */
  readonly gaveUp: string;
  /** “The cluster tolerates no more failures.”, or empty. */
  readonly tolerance: string;
  /** Recurring trouble, such as “9 elections”, or else a problem that doesn't stop writes. */
  readonly alarm: string | undefined;
}

/**
 * The sentence for a cluster that still works. It may mention a lost write or snapshot, the last
 * election, and members that are absent or back. News that is older than an absence is left out.
 */
export function describeWorking(
  state: AppState,
  situation: Situation,
  line: ExplainedLine,
  lastElection: ElectionSentence | undefined,
  logs: LogSentence | undefined,
): SummarySentence | undefined {
  const { missing, at: now } = situation;
  const logNews = logs?.isOvertaken ? undefined : logs?.news;
  const isOld = lastElection !== undefined && isOldNews(state, lastElection, now);
  const election = logNews || isOld ? undefined : lastElection;

  const topics: Topics = {
    situation,
    logNews,
    election,
    untold: missing.filter(({ node }) => node.uuid !== election?.lost),
    back: line.doubt ? [] : findReturns(state, situation, lastElection),
    gaveUp: isOld ? gaveUpClause(situation, lastElection) : "",
    tolerance: line.risk && text.risk(line.risk),
    alarm: line.alarm ?? (line.problem || undefined),
  };

  if (topics.untold.length === 0) return describeWithoutAbsences(topics, line.headline);
  if (election && isFresh(election, now)) return describeElectionAndAbsences(topics, election);
  return describeAbsences(topics);
}

/** Tells the news of the logs, or else the election, who is back, and the alarm. */
function describeWithoutAbsences(
  { situation, logNews, election, back, gaveUp, alarm }: Topics,
  headline: string,
): SummarySentence | undefined {
  if (logNews) return { ...logNews, rest: sentences(logNews.rest, alarm) };

  // An alarm takes the place of an election that is no longer fresh.
  const isElectionFirst =
    election !== undefined && (alarm === undefined || isFresh(election, situation.at));
  const returns = backClause(situation, back, isElectionFirst ? election : undefined) || gaveUp;
  const others = { lead: sentences(returns, alarm), rest: "" };

  if (election) return withElection(election, others, isElectionFirst ? "first" : "later");
  if (alarm !== undefined) return others;
  return returns ? { ...others, rest: sentences(headline) } : undefined;
}

/**
 * A fresh election comes first if nobody has gone missing since: “b was elected just now, after a
 * went down. c is down too.” Otherwise it only keeps its button: “a and c are down.”
 */
function describeElectionAndAbsences(
  { situation, untold, back, tolerance, alarm }: Topics,
  election: ElectionSentence,
): SummarySentence {
  const { missing } = situation;
  const details = { rest: sentences(tolerance, alarm), claims: { missing } };

  const isElectionNewest = untold.every(({ node }) => (node.changedAt ?? -Infinity) <= election.at);
  if (!isElectionNewest) {
    const lead = sentences(backClause(situation, back), ...missingClauses(situation, missing));
    return withElection(election, { lead, ...details }, "later");
  }

  // Say “too” if the election names the old leader, and the others are missing in the same way.
  const isLikeOldLeader =
    untold.length < missing.length && new Set(missing.map(({ how }) => how)).size === 1;
  const clauses = missingClauses(situation, untold);
  const absent = isLikeOldLeader ? text.too(clauses.join("")) : sentences(...clauses);
  const lead = sentences(absent, backClause(situation, back, election));
  return withElection(election, { lead, ...details }, "first");
}

/** Tells who is missing, after the news of the logs or of those that are back. */
function describeAbsences({ situation, logNews, back, tolerance, alarm }: Topics): SummarySentence {
  const { missing } = situation;
  const claims = { missing };
  const clauses = missingClauses(situation, missing);

  // Put older absences after the news, because in front of it they would read as its cause.
  if (logNews) {
    return { ...logNews, rest: sentences(logNews.rest, ...clauses, tolerance, alarm), claims };
  }

  const lead = sentences(backClause(situation, back), ...clauses);
  return { lead, rest: sentences(tolerance, alarm), claims };
}

/** The members that have just come back, unless the last election or an absence is newer. */
function findReturns(
  state: AppState,
  { missing, at: now }: Situation,
  election: ElectionSentence | undefined,
): readonly string[] {
  const absences = missing.map(({ node }) => absentSince(node));
  const after = Math.max(now - FRESH_MS, election?.at ?? -Infinity, ...absences);
  return findReturnedMembers(state, after, now);
}

function gaveUpClause({ cluster, at: now }: Situation, { election }: ElectionSentence): string {
  const old = cluster.nodes.get(election.stillClaimed ?? "");
  const isNews = followsLeader(old?.role) && now - (old.changedAt ?? -Infinity) < FRESH_MS;
  return isNews ? text.gaveUp(shortLabel(cluster, old.uuid)) : "";
}

/** “a is back”, or nothing. An election that is told `before` it may say so of the old leader. */
function backClause(
  { cluster }: Situation,
  uuids: readonly string[],
  before?: ElectionSentence,
): string {
  const names = uuids.flatMap((uuid) =>
    uuid === before?.returned ? [] : shortLabel(cluster, uuid),
  );
  if (names.length === 0) return "";

  const clause = absenceClause(names, "back");
  return before?.returned ? text.too(clause) : clause;
}

/** One clause for each way of being absent: “a and b are down”, “c is cut off”. */
export function missingClauses(
  { cluster, viewer }: Situation,
  missing: readonly MissingMember[],
): readonly string[] {
  // A member that one daemon misses may well be running.
  const down = viewer?.inferred.view ? text.listedBy(shortLabel(cluster, viewer.uuid)) : "down";
  return [...groupBy(missing, ({ how }) => how)].map(([how, alike]) =>
    absenceClause(
      alike.map(({ node }) => shortLabel(cluster, node.uuid)),
      how === "down" ? down : how,
    ),
  );
}
