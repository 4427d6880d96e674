/** Chooses the sentence above the picture: the newest event first, then what else is wrong. */
import type { Instant } from "../../core/base/index.ts";
import { kindOf } from "../../core/history/incidents/index.ts";
import { absenceClause, isFromLogs } from "../../core/stream/analysis/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isIsolated,
  isUnreachable,
} from "../../core/stream/cluster/index.ts";
import { splitLeaders, splitSentence } from "../../core/stream/splits/index.ts";
import { originTraits } from "../../core/stream/protocol/index.ts";
import { splitInView } from "../graph/stage/index.ts";
import { type Writes, sessionElections } from "../slow-motion/index.ts";
import { isDemo, sourceTitle } from "../store/session-title.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { sessionHistory } from "../ui/session-history.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { formatColumnAge } from "../store/format.text.ts";
import {
  type Connection,
  type AppState,
  confirmedTime,
  idleSince,
  lastingProblems,
} from "../store/index.ts";
import { describeSilence } from "./connection-summary.ts";
import {
  type ElectionSentence,
  describeCandidate,
  describeElection,
  describeFailedRounds,
} from "./election-summary.ts";
import { describeCutOffLeader, describeMinority } from "./majority-summary.ts";
import { type SummarySentence, summaryText as text } from "./summary.text.ts";

/** `writes` is absent until that code has loaded. */
type SummaryState = AppState & { readonly writes?: Writes | undefined };

/** `connection`: as the page shows it; the last failure, while it tries again. */
export function summarize(
  state: SummaryState,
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
  // After the last election, the failed rounds would read as a part of that one.
  const withRounds = trouble && { ...trouble, rest: sentences(trouble.rest, rounds) };
  const news =
    (withRounds && withFreshElection(state, now, line, withRounds, election)) ??
    describeWorking(state, now, line, election) ??
    (line.state === "healthy" ? undefined : { lead: sentences(line.headline), rest: "" });
  const main = news ?? describeCalm(state, line, Boolean(idle || warning));
  // Our exporter warns only that it leaves messages out, which must not crowd out the news.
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

/** A reported problem says more: it names the cause. */
function describeSplit(
  state: SummaryState,
  now: Instant,
  line: ExplainedLine,
): SummarySentence | undefined {
  const isReported = line.problem !== "" && state.session?.findings?.isLeftToSource !== false;
  const split = isReported ? undefined : splitInView({ ...state, slowMotion: undefined });
  const { session, cluster } = state;
  if (split === undefined || session === undefined) return undefined;
  const leaders = splitLeaders(split, cluster);
  const { entry, hasRival } = state.writes?.strandedWrite(session, now, leaders) ?? {};
  if (!entry || !hasRival || !leaders.working) {
    // The sentence that told of the cut stays until the others have a leader.
    const sentence = describeCutOffLeader(cluster, line) ?? splitSentence(split, cluster);
    return { ...sentence, ...(entry && { entry }) };
  }
  const rest = text.bothTookWrites(shortLabel(cluster, leaders.working.uuid));
  return { lead: text.hasSplit, rest, entry, isAboutEntry: true };
}

/** A later election is the newer news. */
function describeLogs(
  { session, writes }: SummaryState,
  now: Instant,
): { readonly news: SummarySentence; readonly newsAt: Instant } | undefined {
  const found = session && writes?.logNews(session, now);
  if (!found || sessionElections(session).some(({ from }) => from > found.at && from <= now))
    return undefined;
  const { at: newsAt, ...news } = found;
  return { news, newsAt };
}

function describeTrouble(
  state: AppState,
  now: Instant,
  line: ExplainedLine,
): SummarySentence | undefined {
  const { headline, remark, cause, problem, outlook, trouble } = line;
  const told = state.cluster.origin?.status;
  if (problem === headline) {
    // The header has all that is wrong, so this adds what is not known.
    const lead = sentences(problem);
    // The source's warning follows anyway.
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
  // A lost majority matters more than what a candidate sends.
  const candidate = trouble === "leaderless" && describeCandidate(state, now);
  if (candidate) return { ...candidate, lead: sentences(cause, candidate.lead) };
  return {
    lead: sentences(remark ? `${headline}, ${remark}` : headline),
    rest: sentences(cause, outlook),
  };
}

/** What the source says of its many Raft groups, which have no single last election. */
function groupsOf({ cluster, session }: AppState): unknown {
  return cluster.origin?.status?.headline ?? session?.logs?.overview;
}

/** Churn lasts for minutes, and must not hide the elections of that time. */
function isOnlyChurn(state: AppState): boolean {
  const lasting = lastingProblems(state);
  return (
    lasting.length > 0 && lasting.every(({ kind, isObserved }) => kind === "churn" && isObserved)
  );
}

/** An election is news for this long, whatever else is wrong. */
const FRESH_MS = 15_000;

function isFresh(election: ElectionSentence | undefined, now: Instant): boolean {
  return election !== undefined && now - election.at < FRESH_MS;
}

/** Tells of an election and of what is wrong, the one or the other first. */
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

/** Adds a fresh election to the trouble that lasts, the newer of the two first. */
function withFreshElection(
  state: AppState,
  now: Instant,
  line: ExplainedLine,
  trouble: SummarySentence,
  election: ElectionSentence | undefined,
): SummarySentence {
  const isLeaderInDoubt = line.trouble === "quorum-lost" || line.problem === line.headline;
  // That both leaders took writes can only be newer.
  const isOvertaken = isLeaderInDoubt || trouble.isAboutEntry || groupsOf(state) !== undefined;
  if (election === undefined || !isFresh(election, now) || isOvertaken) return trouble;
  // If nobody leads now, the winner has been cut off since.
  const isNewest =
    line.trouble !== "leaderless" &&
    lastingProblems(state).every(({ from }) => from <= election.at);
  return withElection(election, trouble, isNewest ? "first" : "later");
}

/** The newest of a write, an election and an absence comes first, and an alarm last. */
function describeWorking(
  state: SummaryState,
  now: Instant,
  { risk, problem, alarm = problem || undefined }: ExplainedLine,
  lastElection: ElectionSentence | undefined,
): SummarySentence | undefined {
  const { cluster } = state;
  const { news, newsAt = -Infinity } = describeLogs(state, now) ?? {};
  const election = news ? undefined : lastElection;
  // A log that ends proves nothing. What logs do show of a member comes as a reported problem.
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
    // An older absence in front of the news would read as its cause.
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
  return [...new Set(missing.flatMap((node) => absenceOf(node) ?? []))].map((how) => {
    const nodes = missing.filter((node) => absenceOf(node) === how);
    return absenceClause(
      nodes.map(({ uuid }) => shortLabel(cluster, uuid)),
      how,
    );
  });
}

function absenceOf(node: ClusterNode): string | undefined {
  if (node.isStale) return undefined;
  if (node.isInactive) return "down";
  if (isIsolated(node)) return "cut off";
  // While the others know its role, only the source has lost sight of it.
  if (isUnreachable(node) && (node.absence || node.role === "unknown")) return "unreachable";
  return node.absence && "silent";
}

/** `hasRemark`: another sentence follows. */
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
  const { incidents, from } = sessionHistory(session);
  const isUneventful = from === 0 && incidents.length === 0;
  return { lead: text.connected, rest: hasRemark ? "" : isUneventful ? text.noElection : state };
}

function sentences(...parts: readonly (string | undefined)[]): string {
  return parts.flatMap((part) => (part ? part.replace(/[^.?!…]$/, "$&.") : [])).join(" ");
}

const LASTING_MS = 10_000;

/** Whether a live problem has lasted long enough to unfold the panel. A demo stages its own. */
export function hasLastingProblem(state: AppState, now: Instant): boolean {
  const { session, time, slowMotion, cluster } = state;
  if (session?.name.type !== "live" || time !== undefined || slowMotion !== undefined) return false;
  if (cluster.nodes.size === 0 || isDemo(state)) return false;
  const confirmedAt = confirmedTime(session, now);
  // An idle exporter's last message may be much older than the news of its connection.
  const isSilent = state.greyed && state.status?.type === "open";
  if (isSilent && now - (state.lastMessageAt ?? now) >= LASTING_MS) return true;
  return sessionHistory(session).incidents.some((incident) => {
    const { severity } = kindOf(incident);
    const lasted = (severity === "blind" ? now : confirmedAt) - incident.begin;
    return incident.end === undefined && severity !== "news" && lasted >= LASTING_MS;
  });
}
