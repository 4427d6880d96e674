/** Chooses the sentence above the picture: the newest event first, then what else is wrong. */
import type { Instant } from "../../core/base/index.ts";
import { absenceClause, viewerOf, isFromLogs } from "../../core/stream/analysis/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isIsolated,
  isUnreachable,
} from "../../core/stream/cluster/index.ts";
import { splitLeaders, splitSentence } from "../../core/stream/splits/index.ts";
import { originTraits } from "../../core/stream/protocol/index.ts";
import { logNews, strandedWrite } from "../slow-motion/index.ts";
import { isDemo, sourceTitle } from "../store/session-title.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { formatColumnAge } from "../store/format.text.ts";
import {
  type Connection,
  type AppState,
  idleSince,
  lastingProblems,
  splitInView,
} from "../store/index.ts";
import { describeSilence } from "./connection-summary.ts";
import {
  type ElectionSentence,
  describeCandidate,
  describeElection,
  describeFailedRounds,
} from "./election-summary.ts";
import { describeCutOffLeader, describeMinority } from "./majority-summary.ts";
import { describeMembership } from "./membership-summary.ts";
import { type SummarySentence, summaryText as text } from "./summary.text.ts";
import { hasElectionBegun, hasTroubleLasted, isUneventful } from "./recent-past.ts";

/**
 * Builds the summary sentence for the instant `now`. `line` is the cluster's status line.
 * `connection` is the status that the page shows, which during a retry is the last failure.
 */
export function summarize(
  state: AppState,
  now: Instant,
  line: ExplainedLine,
  connection: Connection,
): SummarySentence {
  const warning = connection.isStale ? undefined : state.cluster.origin?.warning;
  if (line.isUnconfirmed) {
    const { lead, rest } = describeSilence(state, now, connection) ?? { lead: line.sentence };
    return { lead: sentences(lead), rest: sentences(rest, warning) };
  }
  const lastMessageAt = idleSince(state, now);
  const idle =
    lastMessageAt === undefined ? "" : text.noChange(formatColumnAge(lastMessageAt, now));
  const election = describeElection(state, now);
  const trouble = describeSplit(state, now, line) ?? describeTrouble(state, now, line);
  const rounds = line.trouble === "leaderless" ? describeFailedRounds(state, now) : "";
  // Mention the failed rounds right after the trouble. If they followed the sentence about the last
  // election, they would seem to belong to that election.
  const withRounds = trouble && { ...trouble, rest: sentences(trouble.rest, rounds) };
  const otherNews =
    (withRounds && withFreshElection(state, now, line, withRounds, election)) ??
    describeWorking(state, now, line, election) ??
    (line.state === "healthy" ? undefined : { lead: sentences(line.headline), rest: "" });
  const isSound = trouble === undefined && line.state === "healthy";
  const news = withMembership(state, now, otherNews, isSound ? (election?.at ?? 0) : Infinity);
  const main = news ?? describeCalm(state, line, Boolean(idle || warning));
  // Drop the warning of Raftglass's own exporter if there is news. It only ever warns that it
  // leaves messages out, which matters less.
  const isMinor = news !== undefined && originTraits(state.cluster.origin).includesPeerReports;
  const rest = sentences(
    main.rest,
    trouble ? "" : rounds,
    line.doubt,
    isMinor ? "" : warning,
    idle,
  );
  return { ...main, rest, ...(election?.wasSeen === false && { isElectionUnseen: true }) };
}

/**
 * Adds the members that have just joined or left. They come first if that was after `newsAt`, which
 * is infinite while something is wrong.
 */
function withMembership(
  state: AppState,
  now: Instant,
  news: SummarySentence | undefined,
  newsAt: number,
): SummarySentence | undefined {
  const change = describeMembership(state, now - FRESH_MS, now);
  if (change === undefined) return news;
  if (news === undefined) return { lead: change.words, rest: "" };
  const rest = `${news.lead} ${news.rest}`.trim();
  // The sentence about an election may already say that the old leader left.
  if (` ${rest}`.includes(` ${change.words}`)) return news;
  if (change.at <= newsAt || news.isAboutEntry)
    return { ...news, rest: sentences(news.rest, change.words) };
  return { ...news, lead: change.words, rest, ...(news.election && { election: "later" }) };
}

/**
 * The sentence about a network split. It is undefined if there is none, or if the source itself
 * reports a problem, because that report names the cause.
 */
function describeSplit(
  state: AppState,
  now: Instant,
  line: ExplainedLine,
): SummarySentence | undefined {
  const isReported = line.problem !== "" && state.session?.findings?.isLeftToSource !== false;
  const split = isReported ? undefined : splitInView({ ...state, slowMotion: undefined });
  const { session, cluster } = state;
  if (split === undefined || session === undefined) return undefined;
  const leaders = splitLeaders(split, cluster);
  const { entry, hasRival } = strandedWrite(session, now, leaders) ?? {};
  if (!entry || !hasRival || !leaders.working) {
    // Keep saying that the leader is cut off until the other side has elected its own.
    const sentence = describeCutOffLeader(cluster, line) ?? splitSentence(split, cluster);
    return { ...sentence, ...(entry && { entry }) };
  }
  const rest = text.bothTookWrites(shortLabel(cluster, leaders.working.uuid));
  return { lead: text.hasSplit, rest, entry, isAboutEntry: true };
}

/** The sentence about a recent lost write or snapshot, unless an election has begun since. */
function describeLogs(
  { session }: AppState,
  now: Instant,
  election: ElectionSentence | undefined,
): { readonly news: SummarySentence; readonly newsAt: Instant } | undefined {
  const found = session && logNews(session, now);
  if (!found || hasElectionBegun(session, found.at, now)) return undefined;
  const { at: newsAt, ...news } = found;
  const displaced = news.isAboutEntry && election && `${election.lead} ${election.rest}`;
  return { news: { ...news, ...(displaced && { displaced }) }, newsAt };
}

function describeTrouble(
  state: AppState,
  now: Instant,
  line: ExplainedLine,
): SummarySentence | undefined {
  const { headline, remark, cause, problem, outlook, trouble } = line;
  const told = state.cluster.origin?.status;
  if (problem === headline) {
    // The page's header already states the problem, so add what the source can't tell.
    const lead = sentences(problem);
    // An inconclusive source explains itself in its warning, which `summarize` appends.
    if (state.cluster.origin?.inconclusive) return { lead, rest: text.leaderNotKnown };
    const whole = told?.sentence ?? text.leaderNotKnown;
    return { lead, rest: whole.replace(`${lead} `, "") };
  }
  if (problem !== "")
    return isOnlyChurn(state) ? undefined : { lead: sentences(problem), rest: "" };
  const isWorking = !line.isBad && (trouble === "quorum-at-risk" || outlook === "") && cause === "";
  if (isWorking && groupsOf(state) === undefined) return undefined;
  const { cluster } = state;
  const withoutMajority = describeCutOffLeader(cluster, line) ?? describeMinority(cluster, line);
  if (withoutMajority) return withoutMajority;
  // Quote a candidate only if the trouble is no leader. A lost majority matters more.
  const candidate = trouble === "leaderless" && describeCandidate(state, now);
  if (candidate) return { ...candidate, lead: sentences(cause, candidate.lead) };
  return {
    lead: sentences(remark ? `${headline}, ${remark}` : headline),
    rest: sentences(cause, outlook),
  };
}

/**
 * The source's overview of its Raft groups, if it has many. Such a source has no single last
 * election to mention.
 */
function groupsOf({ cluster, session }: AppState): unknown {
  return cluster.origin?.status?.headline ?? session?.logs?.overview;
}

/**
 * Whether the only current problem is churn (frequent elections) that Raftglass detected. Churn
 * lasts for minutes, so its sentence must not hide the elections of that time.
 */
function isOnlyChurn(state: AppState): boolean {
  const lasting = lastingProblems(state);
  return (
    lasting.length > 0 && lasting.every(({ kind, isObserved }) => kind === "churn" && isObserved)
  );
}

/** The summary mentions an election for this long, even if something else is wrong. */
const FRESH_MS = 15_000;

function isFresh(election: ElectionSentence | undefined, now: Instant): boolean {
  return election !== undefined && now - election.at < FRESH_MS;
}

/**
 * Joins the sentences about an election and about what is wrong. `place` is the election's place.
 */
function withElection(
  { lead, rest, wasSeen }: ElectionSentence,
  wrong: SummarySentence,
  place: "first" | "later",
): SummarySentence {
  const offer = wasSeen ? { election: place } : { ...(wrong.entry && { entry: wrong.entry }) };
  if (place === "later")
    return { lead: wrong.lead, rest: sentences(wrong.rest, `${lead} ${rest}`), ...offer };
  return { lead, rest: sentences(rest, `${wrong.lead} ${wrong.rest}`.trim()), ...offer };
}

/**
 * Adds a recent election to the sentence about ongoing trouble. The newer of the two comes first.
 */
function withFreshElection(
  state: AppState,
  now: Instant,
  line: ExplainedLine,
  trouble: SummarySentence,
  election: ElectionSentence | undefined,
): SummarySentence {
  const isLeaderInDoubt = line.trouble === "quorum-lost" || line.problem === line.headline;
  // Leave the election out if the leader is in doubt, if there are many Raft groups, or if the
  // sentence says that both leaders took writes, which must be newer than the election.
  const isOvertaken = isLeaderInDoubt || trouble.isAboutEntry || groupsOf(state) !== undefined;
  if (election === undefined || !isFresh(election, now) || isOvertaken) return trouble;
  // The election comes first only if no problem began after it. If nobody leads now, its winner has
  // been cut off since, which is newer too.
  const isNewest =
    line.trouble !== "leaderless" &&
    lastingProblems(state).every(({ from }) => from <= election.at);
  return withElection(election, trouble, isNewest ? "first" : "later");
}

/**
 * The sentence for a cluster that still works. It may mention a lost write or snapshot, the last
 * election, and absent members. The newest of these comes first, and any alarm after them.
 */
function describeWorking(
  state: AppState,
  now: Instant,
  { risk, problem, alarm = problem || undefined }: ExplainedLine,
  lastElection: ElectionSentence | undefined,
): SummarySentence | undefined {
  const { cluster } = state;
  const { news, newsAt = -Infinity } = describeLogs(state, now, lastElection) ?? {};
  const election = news ? undefined : lastElection;
  // With log files, no member is called absent here, because a file that ends proves nothing. What
  // the files do show about a member arrives as a reported problem.
  const members = isFromLogs(cluster) ? [] : [...cluster.nodes.values()];
  const missing = members.filter((node) => absenceOf(node) !== undefined);
  const others = missing.filter(({ uuid }) => uuid !== election?.lost);
  if (others.length > 0) {
    const tolerance = risk && text.risk(risk);
    if (election && isFresh(election, now)) {
      const clauses = missingClauses(cluster, others);
      const isNewest = others.every(({ changedAt }) => (changedAt ?? -Infinity) <= election.at);
      const isAlike = new Set(missing.map(absenceOf)).size === 1 && others.length < missing.length;
      const lead = isNewest && isAlike ? text.too(clauses.join("")) : sentences(...clauses);
      const wrong = { lead, rest: sentences(tolerance, alarm) };
      return withElection(election, wrong, isNewest ? "first" : "later");
    }
    const clauses = missingClauses(cluster, missing);
    // Put older absences after the news, because in front of it they would read as its cause.
    if (news && missing.every(({ changedAt }) => (changedAt ?? -Infinity) < newsAt))
      return { ...news, rest: sentences(news.rest, ...clauses, tolerance, alarm) };
    return {
      lead: sentences(...clauses),
      rest: sentences(tolerance, news && `${news.lead} ${news.rest}`, alarm),
      ...(news?.entry && { entry: news.entry }),
    };
  }
  if (news) return { ...news, rest: sentences(news.rest, alarm) };
  const wrong = { lead: sentences(alarm), rest: "" };
  if (election === undefined) return alarm === undefined ? undefined : wrong;
  const isFirst = alarm === undefined || isFresh(election, now);
  return withElection(election, wrong, isFirst ? "first" : "later");
}

/** One clause for each way of being absent: “a and b are down”, “c is cut off”. */
function missingClauses(cluster: Cluster, missing: readonly ClusterNode[]): readonly string[] {
  // A member that one daemon misses may well be running.
  const viewer = viewerOf(cluster);
  const down = viewer?.view ? text.listedBy(shortLabel(cluster, viewer.uuid)) : "down";
  return [...new Set(missing.flatMap((node) => absenceOf(node) ?? []))].map((how) => {
    const nodes = missing.filter((node) => absenceOf(node) === how);
    return absenceClause(
      nodes.map(({ uuid }) => shortLabel(cluster, uuid)),
      how === "down" ? down : how,
    );
  });
}

function absenceOf(node: ClusterNode): string | undefined {
  if (node.isStale) return undefined;
  if (node.isInactive) return "down";
  if (isIsolated(node)) return "cut off";
  // Don't call a member unreachable while the others know its role: then only the source has lost
  // sight of it.
  if (isUnreachable(node) && (node.absence || node.role === "unknown")) return "unreachable";
  return node.absence && "silent";
}

/**
 * The sentence for when there is nothing to report. It is shorter if `hasRemark` says that another
 * sentence follows.
 */
function describeCalm(
  appState: AppState,
  line: ExplainedLine,
  hasRemark: boolean,
): SummarySentence {
  const { session, time } = appState;
  const state = line.headline;
  if (session?.name.type === "recording") return { lead: `${sourceTitle(appState)}:`, rest: state };
  if (session?.name.type !== "live" || time !== undefined)
    return { lead: sentences(state), rest: "" };
  return {
    lead: text.connected,
    rest: hasRemark ? "" : isUneventful(session) ? text.noElection : state,
  };
}

function sentences(...parts: readonly (string | undefined)[]): string {
  return parts.flatMap((part) => (part ? part.replace(/[^.?!…]$/, "$&.") : [])).join(" ");
}

const LASTING_MS = 10_000;

/**
 * Whether a live problem has lasted long enough to open the panel automatically. A demo's problems
 * don't count, because they are caused on purpose.
 */
export function hasLastingProblem(state: AppState, now: Instant): boolean {
  const { session, time, slowMotion, cluster } = state;
  if (session?.name.type !== "live" || time !== undefined || slowMotion !== undefined) return false;
  if (cluster.nodes.size === 0 || isDemo(state)) return false;
  // Silence counts only while the socket is open. After a disconnect, an idle exporter's last
  // message may be much older than the disconnect itself.
  const isSilent = state.greyed && state.status?.type === "open";
  if (isSilent && now - (state.lastMessageAt ?? now) >= LASTING_MS) return true;
  return hasTroubleLasted(session, LASTING_MS, now);
}
