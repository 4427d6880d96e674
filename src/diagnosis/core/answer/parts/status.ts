/** The first lines of an answer: whether the cluster works, and when that was so. */
import {
  capital,
  compareNames,
  countOf,
  displayText,
  listOf,
  plural,
  duration,
  formatWholeSeconds,
} from "../../../../core/base/index.ts";
import {
  type ClusterState,
  type Situation,
  candidatesText,
  causesFirst,
  clausesOf,
  leadersText,
} from "../../../../core/stream/analysis/index.ts";
import {
  isCutOff,
  isSingleExporter,
  majorityOf,
  seesOnlyMinority,
} from "../../../../core/stream/cluster/index.ts";
import { THIS_MEMBER } from "../../../../core/problems/index.ts";
import { NOTICE_MS, hasWonAlone, isUndated, possibleWriters } from "../../logs/index.ts";
import {
  type Problem,
  type ReportedHealth,
  originTraits,
} from "../../../../core/stream/protocol/index.ts";
import type { Report } from "../report.ts";
import { groupsStatusOf, knownFirst } from "./groups-status.ts";
import { leaderHint, leaderNamed } from "./leaders.ts";

export interface AnswerStatus extends Pick<ReportedHealth, "state" | "headline" | "trouble"> {
  readonly leaders: readonly string[];
  /** When the state began, as far as the source shows; absent if it doesn't. */
  readonly since: number | undefined;
  /** The time to which the status applies; absent if no line of the logs could be used. */
  readonly at: number | undefined;
  readonly sentence: string;
  /** The member whose own view this is, if the source is one daemon's exporter. */
  readonly view?: string;
}

interface StatusWords {
  readonly sentence: string;
  readonly since?: number | undefined;
}

interface StatusCase extends Omit<Situation, "leaders"> {
  readonly report: Report;
  readonly leaders: readonly string[];
  /** The ongoing problems, causes before their effects. */
  readonly lasting: readonly Problem[];
}

export function statusIn(report: Report): AnswerStatus {
  const { standing, groups, cluster, keptStatus, clock } = report;
  const lasting = causesFirst(report.problems.filter(({ until }) => until === undefined));
  const at = report.isOfLogs && report.system === undefined ? undefined : report.end;
  if (groups !== undefined) {
    const { state, since, tally } = groups;
    const leaders = [...tally.led.keys()].toSorted(compareNames);
    return { state, leaders, since, at, ...groupsStatusOf(groups, cluster, lasting, clock.time) };
  }
  const { state } = standing;
  const leaders = standing.leaders.map(({ uuid }) => report.nameOf(uuid));
  if (keptStatus?.state === state) {
    const { lastSigns: _, since, ...kept } = keptStatus;
    return { ...kept, leaders: kept.leaders ?? leaders, since, at };
  }
  const { sentence, since } = WORDS[state]({ ...standing, report, leaders, lasting });
  if (standing.view === undefined) return { state, leaders, since, at, sentence: begun(sentence) };
  const view = report.nameOf(standing.view.uuid);
  const isNamed = state === "healthy" && standing.vouched === standing.working;
  return {
    state,
    leaders,
    since,
    at,
    view,
    sentence: isNamed ? sentence : `Seen from ${view}: ${sentence}`,
  };
}

/** The status as it is stored in a recording of logs, or sent to viewers of followed logs. */
export function statusToKeep(report: Report): ReportedHealth {
  return { ...statusIn(report), lastSigns: report.lastSigns };
}

/** Capitalises a sentence that starts with `THIS_MEMBER`. A member's real name keeps its case. */
const begun = (text: string): string => (text.startsWith(THIS_MEMBER) ? capital(text) : text);

const WORDS: Readonly<Record<ClusterState, (found: StatusCase) => StatusWords>> = {
  split(found) {
    const who = found.leaders.length > 2 ? "All" : "Both";
    const sentence = `${leadersText(found.leaders)}. ${who} may be taking writes.`;
    return { sentence, since: leadershipOf(found)?.from };
  },
  "no-leader": ({ report, lasting, view, majority }) => {
    const { since, isSeen } = leaderlessIn(report);
    if (report.isStarting) return { sentence: `No leader yet. ${startText(report)}`, since };
    // A timeout gives only the latest time at which the leader was lost.
    const isLate = ({ members, beganUnseen, from }: Problem): boolean =>
      beganUnseen === true && from >= (since ?? 0) && members[0] === report.leaders.at(-1)?.name;
    const when = sinceText(since, isSeen && !(report.isOfLogs && lasting.some(isLate)), report);
    // If this is one of many Raft groups, the others may still accept writes.
    const isOfGroup =
      report.cluster.origin?.kind === "nats" || report.logs?.habits.groups !== undefined;
    // Members without a log that belong to another cluster may have a leader there.
    const isOfTwo =
      lasting.some(({ kind }) => kind === "other-cluster") && report.missing.length > 0;
    const isGuessed = report.logs?.areAllMembersKnown === false && report.leaders.length === 0;
    const rest = isGuessed ? ", unless there are more members than these lines show" : "";
    const other = isOfTwo ? " to this cluster; the other one may work" : "";
    const where = isOfGroup ? ` to this Raft group${rest}` : other || rest;
    const why = whyNoLeader(report.standing);
    if (view && majority === "no")
      return {
        sentence:
          "it reaches no majority, and may be cut off itself. The others may have a leader.",
        since,
      };
    if (view) return { sentence: `no leader${when}.${why} The others may have one.`, since };
    return { sentence: `No leader${when}. Nothing can be written${where}.${why}`, since };
  },
  "no-writes": ({ report, leaders, lasting }) => {
    const cause = lasting.find(({ effect }) => effect === "no-writes" || effect === "no-leader");
    const why = cause?.brief ?? "too few voters are left for a majority";
    const lost = lasting.filter(({ effect }) => effect === "no-vote").map(({ from }) => from);
    return {
      sentence: `${listOf(leaders)} leads, but writes fail: ${why}.`,
      since: cause?.from ?? latest(lost) ?? report.leaders.at(-1)?.until,
    };
  },
  degraded,
  healthy,
  unknown,
};

function startText({ logs, begin, clock }: Report): string {
  const who = begun(listOf([...(logs?.coverage.keys() ?? [])]));
  return `${who} started at ${clock.time(begin)}, and the logs end before an election is due.`;
}

/**
 * Whether the cluster has only one member, so that there are no other logs or peers to ask about.
 */
export function hasOneMember({ cluster: { counts, nodes }, logs }: Report): boolean {
  if (nodes.size !== 1) return false;
  return (
    counts.listed > 0 || (logs !== undefined && (logs.areAllMembersKnown || hasWonAlone(logs)))
  );
}

/** A sentence on why there is no leader, for exporters only. Logs and bridges report a problem. */
function whyNoLeader({ cluster, majority, out, candidates }: Situation): string {
  if (!originTraits(cluster.origin).showsRealCalls) return "";
  const { counts } = cluster;
  if (majority === "no") {
    const down = `${counts.down} of ${countOf(counts.voters, "voter")}`;
    const how = out.some(isCutOff) ? "down or cut off" : "down";
    return ` ${down} ${plural(counts.down, "is", "are")} ${how}, and a leader needs ${majorityOf(counts)}.`;
  }
  return candidates.length === 0 ? "" : ` ${candidatesText(candidates)}.`;
}

function degraded(found: StatusCase): StatusWords {
  const { report, leaders, lasting, working, spare, lost, out, deposed } = found;
  const { counts, nodes } = report.cluster;
  const voteless = lasting.filter(({ effect }) => effect === "no-vote");
  const absent = lasting.filter(({ members }) => members.some((uuid) => nodes.get(uuid)?.absence));
  // Slow commits come first: they delay every client, and a lost member doesn't.
  const slow = lasting.find(({ kind }) => kind === "no-commit");
  const worst = slow ?? voteless[0] ?? absent[0] ?? lasting[0];
  const how = out.every(({ isInactive }) => isInactive) ? "down" : "down or cut off";
  const who =
    out.length > 3 ? `${out.length} members` : listOf(out.map(({ uuid }) => report.nameOf(uuid)));
  const unheard = [...nodes.keys()].filter((uuid) => nodes.get(uuid)?.absence).map(report.nameOf);
  // An unreachable member may matter as much as one that is down, so the headline names both.
  const [lostClause] = clausesOf(voteless, report.cluster);
  const [absentClause] = clausesOf(
    absent.filter((each) => !voteless.includes(each)),
    report.cluster,
  );
  const clauses = [lostClause ?? [], absentClause ?? []].flat();
  const but =
    slow?.brief ??
    (clauses.length > 0 ? clauses.join(", and ") : undefined) ??
    worst?.brief ??
    (out.length > 0
      ? `${who} ${plural(out.length, "is", "are")} ${how}`
      : unheard.length > 0
        ? `nothing is heard from ${listOf(unheard)}`
        : undefined);
  const rivals = listOf(deposed.map(({ uuid }) => report.nameOf(uuid)));
  // An old leader's log may simply end before it stepped down.
  const claim =
    but === undefined || deposed.length === 0 || report.isOfLogs
      ? ""
      : ` ${rivals} ${plural(deposed.length, "is", "are")} still reported as leader too, but can't commit.`;
  const why = but ?? "a leader of an older term hasn't stepped down";
  const more = lost > 0 ? " more" : "";
  const unsure =
    found.view?.role === "follower" && out.length > 0
      ? " A follower's list may be out of date: ask the leader's host."
      : "";
  const tolerance =
    spare === undefined || spare < 0
      ? unsure
      : ` With ${working} of ${countOf(counts.voters, "voter")}, the cluster tolerates ` +
        `${spare === 0 ? "no" : spare}${more} ${plural(spare, "failure")}.`;
  const isLost = lasting.some(
    ({ kind, members }) =>
      kind === "unreachable" &&
      members.some((uuid) => leaders.includes(uuid) && report.missing.includes(uuid)),
  );
  const warning = report.isOfLogs && report.cluster.origin?.warning;
  const caveat = warning ? ` ${displayText(warning, 400)}` : "";
  const leads = isLost ? "is the last known leader" : "leads";
  return {
    sentence: `${listOf(leaders)} ${leads}, but ${why}.${tolerance}${claim}${caveat}`,
    since: worst?.from ?? out[0]?.changedAt,
  };
}

function healthy(found: StatusCase): StatusWords {
  const { report, leaders, working, lost, view, vouched } = found;
  const { voters, listed } = report.cluster.counts;
  const leadership = leadershipOf(found);
  const leads =
    leadership === undefined || leadership.wasOutOfSight
      ? "leads"
      : `has led since ${timeOf(leadership.from, !leadership.beganUnseen, report)}`;
  const up = working + lost === voters ? "up" : "known to be up";
  const among = voters === 1 ? "as the only voter" : `with ${working} of ${voters} voters ${up}`;
  // Omit a count below a majority: healthy followers may log nothing, and it would suggest an
  // outage.
  const count = listed === 0 || 2 * working <= voters ? "" : `, ${among}`;
  // The cluster has been healthy only since its last problem ended.
  const ends = report.problems.flatMap(({ until }) => until ?? []);
  const since = leadership && latest([leadership.from, ...ends]);
  // Pass on the source's warning about what it has not checked. Skip our own exporter's, which only
  // says that messages were left out.
  const { origin } = report.cluster;
  const warning =
    report.isOfLogs || originTraits(origin).includesPeerReports ? undefined : origin?.warning;
  const but = warning === undefined ? "" : ` ${warningSentence(warning)}`;
  // etcd's first leader has term 2, so any other term means that the logs miss the cluster's start.
  const beginsLate = report.logs?.habits.sharesAlarms && report.logs.leaders[0]?.term !== 2;
  const unseen = beginsLate ? " Logs may not show an older alarm." : "";
  const unchecked = report.unchecked === undefined ? "" : ` ${report.unchecked}`;
  const whose = view ? `, seen from ${report.nameOf(view.uuid)}` : "";
  const isPartial = vouched === undefined ? view !== undefined : vouched < working;
  const verdict = isPartial
    ? `${listOf(leaders)} ${leads}. ${unheardText(vouched, voters)}`
    : `Healthy: ${listOf(leaders)} ${leads}${count}${whose}.`;
  return { sentence: `${verdict}${but}${unseen}${unchecked}`, since };
}

/** Says why the voters are not all counted, although none is known to be out. */
function unheardText(heard: number | undefined, voters: number): string {
  const advice = "name every member's host to see them all";
  if (heard === undefined) return `A follower can't tell how the other members are: ${advice}.`;
  const who = heard > 1 ? `Only ${heard} of ${voters} voters are heard` : "No other voter is heard";
  return `${who}, though none is reported inactive: ${advice}.`;
}

/**
 * Turns a source's warning into a sentence. The warning may begin with a name, so its case is kept,
 * and “But” is added only if it begins in lower case.
 */
function warningSentence(warning: string): string {
  const sentence = displayText(warning, 400).replace(/[^.?!…]$/, "$&.");
  return /^\p{Ll}/u.test(sentence) ? `But ${sentence}` : sentence;
}

/** The headline for a cluster that has a leader, but too little evidence to be called healthy. */
function unconfirmed(leader: string, report: Report): string {
  const { cluster, isOfLogs, standing } = report;
  const { origin, nodes } = cluster;
  const doubt = displayText(standing.doubt?.clause ?? "", 400);
  // A source may give a whole sentence in place of a clause.
  if (doubt.endsWith("."))
    return `Health not confirmed: ${leader} leads. ${warningSentence(doubt)}`;
  if (doubt !== "") return `Health not confirmed: ${leader} leads, but ${doubt}.`;
  if (!isOfLogs) return `${leader} claims to lead, but no majority is known to follow it.`;
  const isSole = hasOneMember(report);
  const more = nodes.size === 1 && !isSole ? " Add the logs of any other members." : "";
  const others = isSole ? "It needed no vote but its own." : lackOfOthers(report);
  return origin?.warning === undefined
    ? `${leader} leads, as far as these lines show, and no problem was recognised. ${others}`
    : `${leader} leads, as far as is known. ${displayText(origin.warning, 400)} ` +
        `No problem was recognised.${more}`;
}

/** Says what is unknown about the leader's peers, and asks for the logs that are missing. */
function lackOfOthers({ cluster, missing, logs }: Report): string {
  const tooLittle = "They say too little about other members";
  if (cluster.nodes.size === 1) return `${tooLittle}; add their logs, if there are any.`;
  if (missing.length > 0)
    return `${tooLittle}; add the ${plural(missing.length, "log")} of ${listOf(missing)}.`;
  return logs?.areAllMembersKnown === false ? "Raftglass found no member list." : `${tooLittle}.`;
}

/**
 * Asks for the logs that would show who leads. `missing` is undefined if we can't tell whose logs
 * are missing.
 */
function logsToAdd(missing: readonly string[] | undefined, report: Report): string {
  const { logs, system } = report;
  if (logs === undefined || system === undefined) return "";
  if (missing?.length) return ` Add the ${plural(missing.length, "log")} of ${listOf(missing)}.`;
  if (hasOneMember(report) || (missing && logs.areAllMembersKnown))
    return " Add logs that go back to the last election.";
  if (!missing || logs.members.length <= 1) return " Add the logs of any other members.";
  return " Add logs that go on for longer, and those of any other members.";
}

function unknown({ report, leaders, lasting, doubt, majority }: StatusCase): StatusWords {
  const { cluster, nameOf, leaderlessMembers, leaders: leaderships } = report;
  const cause = knownFirst(cluster, lasting);
  const { inconclusive, warning = "" } = cluster.origin ?? {};
  if (inconclusive)
    return { sentence: `${cause}Leader not known. ${displayText(warning, 400)}`.trim() };
  if (doubt?.isOfLeader) return { sentence: `Health not confirmed: ${doubt.clause}.` };
  if (leaders.length > 0) return { sentence: unconfirmed(listOf(leaders), report) };
  // If a log's writer is unknown, it may be one of the members that seem to have no log.
  const isUnplaced = report.logs !== undefined && possibleWriters(report.logs).size > 0;
  const missing = isUnplaced && report.missing.length === 0 ? undefined : report.missing;
  if (leaderlessMembers !== undefined)
    return ofLeaderlessMembers(leaderlessMembers, missing, report);
  const isMinority = seesOnlyMinority(cluster.counts);
  const viewer = [...cluster.nodes.values()].find((node) =>
    isMinority ? node.isExporter : isSingleExporter(node),
  );
  if (viewer !== undefined && (isMinority || majority === "no")) {
    const reach = `${cluster.counts.up} of ${countOf(cluster.counts.voters, "voter")}`;
    const sentence = `${nameOf(viewer.uuid)} can reach only ${reach}, counting itself.`;
    return { sentence: `${sentence} The others may have a leader.` };
  }
  const last = leaderships.at(-1);
  const led =
    last?.until !== undefined && last.mayHaveLedOn !== true
      ? ` ${begun(last.name)} led until about ${timeOf(last.until, !last.endedUnseen, report)}.`
      : last !== undefined && report.logs !== undefined
        ? ` The last one was ${last.name}.`
        : "";
  const hint = last === undefined ? leaderHint(report) : undefined;
  return {
    sentence: `${cause}${begun(hint ?? "Leader not known.")}${led}${logsToAdd(missing, report)}`,
    since: last?.mayHaveLedOn === true ? undefined : last?.until,
  };
}

/**
 * The headline when some members report having no leader. It speaks only for them,
 * because the members without logs could still form a majority.
 */
function ofLeaderlessMembers(
  leaderlessMembers: NonNullable<Report["leaderlessMembers"]>,
  missing: readonly string[] | undefined,
  report: Report,
): StatusWords {
  const { names, since, isSeen, isMoment } = leaderlessMembers;
  const have = plural(names.length, "has", "have");
  const when = sinceText(since, isSeen, report);
  const had = isMoment
    ? `had no leader${sinceText(since, true, report, "at")}`
    : `${have} ${leaderlessMembers.isProbable ? "probably " : ""}had no leader${when}`;
  const own = `${listOf(names.map(report.nameOf))} ${had}.`;
  if (leaderlessMembers.isSole)
    return { sentence: `${own} Its member list has only one voter.`, since };
  const followed =
    report.leaders.length === 0 &&
    leaderNamed(report, "followed", report.end - NOTICE_MS, Infinity, names);
  if (followed) return { sentence: `${own} ${followed} Add the whole logs of all members.`, since };
  const others = [...report.cluster.nodes.values()].flatMap(({ uuid, isInactive }) =>
    names.includes(uuid) || isInactive || missing === undefined ? [] : uuid,
  );
  const named = missing?.length ? missing : others.map(report.nameOf);
  const lacksSome = missing === undefined && report.cluster.nodes.size > names.length;
  const unnamed = lacksSome ? "Others" : "Other members, if any,";
  const part = !missing?.length && others.length > 0 ? "more of " : "";
  const add = part + plural(named.length, "its log", "their logs");
  // A member that refuses connections is not running, so it can't have a leader.
  const refusing = named.filter((name) => refusesConnections(name, report));
  const open = named.filter((name) => !refusing.includes(name));
  if (refusing.length > 0) {
    const refuse = `${listOf(refusing)} ${plural(refusing.length, "refuses", "refuse")} connections`;
    const rest = open.length > 0 ? `, and ${listOf(open)} may have a leader` : "";
    return { sentence: `${own} ${refuse}${rest}; add ${add}.`, since };
  }
  // If the other known members are no majority, they could elect a leader only with unknown ones.
  const isTooFew = others.length > 0 && others.length <= names.length;
  const more = isTooFew ? " if there are more members" : "";
  return { sentence: `${own} ${listOf(named) || unnamed} may have one${more}; add ${add}.`, since };
}

function refusesConnections(name: string, { problems, nameOf }: Report): boolean {
  return problems.some(
    ({ until, links }) =>
      until === undefined &&
      links?.some(({ to, fault }) => fault === "refused" && nameOf(to) === name),
  );
}

/** The newest ongoing leadership of the current leaders. */
function leadershipOf({ report, leaders }: Pick<StatusCase, "report" | "leaders">) {
  return report.leaders.findLast(
    ({ name, until }) => until === undefined && leaders.includes(name),
  );
}

/** Since when the cluster has had no leader. Unless `isSeen`, the outage may have begun earlier. */
function leaderlessIn({ leaders, cluster, elections, standing }: Report) {
  const { outageClock } = standing;
  if (outageClock) return { since: outageClock.begin, isSeen: outageClock.isExact };
  const last = leaders.toSorted((a, b) => (a.until ?? Infinity) - (b.until ?? Infinity)).at(-1);
  if (last?.until !== undefined && last.mayHaveLedOn !== true)
    return { since: last.until, isSeen: last.endedUnseen !== true };
  const since = cluster.leaderlessSince ?? (last === undefined ? elections[0]?.at : undefined);
  return { since, isSeen: last !== undefined && last.until === undefined };
}

function sinceText(
  at: number | undefined,
  isSeen: boolean,
  report: Report,
  word = "since",
): string {
  if (at === undefined || (report.logs !== undefined && isUndated(at))) return "";
  return ` ${word} ${timeOf(at, isSeen, report)}`;
}

function timeOf(at: number, isSeen: boolean, { clock }: Report): string {
  return `${clock.time(at)}${isSeen ? "" : " or earlier"}`;
}

function latest(times: readonly number[]): number | undefined {
  return times.toSorted((a, b) => a - b).at(-1);
}

/** The second line of an answer: when its source ends, so that old logs don't sound live. */
export function endingOf(report: Report, status: AnswerStatus, followsHeadline: boolean): string {
  const { state, since, leaders, at, headline } = status;
  if (at === undefined) return "";
  const { end, clock, isOfLogs, logs } = report;
  if (isOfLogs && logs !== undefined && isUndated(end))
    return "No line has a date and time that Raftglass can read.";
  // “Later” refers to the time that the first line names.
  const leadership =
    state === "healthy" && !headline ? leadershipOf({ report, leaders }) : undefined;
  const led = isOfLogs && leadership?.beganUnseen ? undefined : leadership?.from;
  const named = state === "no-leader" ? since : led;
  const span =
    named === undefined || !followsHeadline ? "" : formatWholeSeconds(duration(end - named));
  const later = span === "" ? "" : ` ${span.replace(/ 0 (?:s|min)$/, "")} later,`;
  const metadata = logs?.habits.groups?.metadata;
  const isOfData = !logs?.allGroups && metadata?.includes(logs?.group ?? "") === false;
  const recorded = isOfLogs && headline === undefined ? report.cluster.origin?.name : undefined;
  const name = isOfData || logs?.otherGroups.length ? logs?.group : recorded;
  const group = name === undefined ? "" : ` This is about the group ${displayText(name, 200)}.`;
  if (logs !== undefined && logs.endUndated.size > 0)
    return `The last time that could be read is ${clock.dated(end)}.${group}`;
  const ends = isOfLogs ? "The logs end" : "The last message came";
  return `${ends}${later} at ${clock.dated(end)}.${group}`;
}
