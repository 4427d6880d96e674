/** Words the status if the source shows too little, and says what would show more. */
import { countOf, displayText, listOf, plural } from "#viewer/core/base/index.ts";
import { mayHaveUnseenMajority } from "#viewer/core/cluster/index.ts";
import { type LogHistory, NOTICE_MS, possibleWriters } from "../../logs/index.ts";
import { type FinalSituation, hasOneMember } from "../final-situation.ts";
import type { Report } from "../report.ts";
import { knownFirst } from "./groups-status.ts";
import { leaderHint, leaderNamed } from "./leaders.ts";
import { begun, sinceText, timeOf, warningSentence } from "./status-phrases.ts";

/** The headline for a cluster that has a leader, but too little evidence to be called healthy. */
function unconfirmed(leader: string, report: Report): string {
  const { cluster, isOfLogs, situation } = report;
  const { origin, nodes } = cluster;
  const doubt = displayText(situation.doubt?.clause ?? "", 400);

  // A source may give a whole sentence in place of a clause.
  if (doubt.endsWith(".")) {
    return `Health not confirmed: ${leader} leads. ${warningSentence(doubt)}`;
  }

  if (doubt !== "") return `Health not confirmed: ${leader} leads, but ${doubt}.`;
  if (!isOfLogs && cluster.counts.listed === 0) {
    return `Health not confirmed: ${leader} leads, but no list of all members has come.`;
  }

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
  if (missing.length > 0) {
    return `${tooLittle}; add the ${plural(missing.length, "log")} of ${listOf(missing)}.`;
  }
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
  if (hasOneMember(report) || (missing && logs.areAllMembersKnown)) return linesToAdd(logs);
  if (!missing || logs.members.length <= 1) return " Add the logs of any other members.";
  return " Add logs that go on for longer, and those of any other members.";
}

/**
 * Asks for more of the logs if every member has one. Earlier lines help only if a log goes back
 * neither to its member's start nor to the last election.
 */
function linesToAdd({ coverage, elections }: LogHistory): string {
  const electedAt = elections.at(-1)?.at ?? -Infinity;
  const late = [...coverage].flatMap(([name, { timeRanges }]) =>
    timeRanges.some(({ from, beginsWithStart }) => beginsWithStart || from <= electedAt + NOTICE_MS)
      ? []
      : displayText(name, 100),
  );
  if (late.length === 0) return " Add any later lines.";
  if (elections.length === 0) return " Add logs that go back to the last election.";
  return ` Add earlier lines of ${listOf(late)}.`;
}

/** The headline for a source that was not read to its end. */
export function stoppedText(limit: string, { report, leaders, state }: FinalSituation): string {
  const stopped = `Reading stopped at ${report.clock.dated(report.end)}, at the limit of ${limit}.`;
  const led = leaders.length > 0 ? ` Last known: ${listOf(leaders)} led.` : "";
  const known = state === "no-leader" ? " Last known: no leader." : led;
  return `${stopped}${known} What came later is not known.`;
}

export function unknownText({
  report,
  leaders,
  ongoing,
  doubt,
  confinedViewer,
}: FinalSituation): string {
  const { cluster, nameOf, leaderlessMembers, leaders: leaderships } = report;
  const cause = knownFirst(cluster, ongoing);
  const { inconclusive, warning = "" } = cluster.origin ?? {};
  if (inconclusive) return `${cause}Leader not known. ${displayText(warning, 400)}`.trim();
  if (doubt?.isOfLeader) return `Health not confirmed: ${doubt.clause}.`;
  if (leaders.length > 0) return unconfirmed(listOf(leaders), report);

  // If a log's writer is unknown, it may be one of the members that seem to have no log.
  const isUnplaced = report.logs !== undefined && possibleWriters(report.logs).size > 0;
  const missing = isUnplaced && report.missing.length === 0 ? undefined : report.missing;
  if (leaderlessMembers !== undefined) {
    return ofLeaderlessMembers(leaderlessMembers, missing, report);
  }

  if (confinedViewer !== undefined) {
    const reach = `${cluster.counts.up} of ${countOf(cluster.counts.voters, "voter")}`;
    const sentence = `${nameOf(confinedViewer.uuid)} can reach only ${reach}, counting itself.`;
    return mayHaveUnseenMajority(cluster.counts)
      ? `${sentence} The others may have a leader.`
      : sentence;
  }

  const last = leaderships.at(-1);
  const led =
    last?.until !== undefined && last.mayHaveLedOn !== true
      ? ` ${begun(last.name)} led until about ${timeOf(last.until, !last.endedUnseen, report)}.`
      : last !== undefined && report.logs !== undefined
        ? ` The last one was ${last.name}.`
        : "";

  const hint = last === undefined ? leaderHint(report) : undefined;
  const why = doubt === undefined ? "" : `: ${displayText(doubt.clause, 400)}`;
  return `${cause}${begun(hint ?? `Leader not known${why}.`)}${led}${logsToAdd(missing, report)}`;
}

/**
 * The headline when some members report having no leader. It speaks only for them,
 * because the members without logs could still form a majority.
 */
function ofLeaderlessMembers(
  leaderlessMembers: NonNullable<Report["leaderlessMembers"]>,
  missing: readonly string[] | undefined,
  report: Report,
): string {
  const { names, since, isSeen, isMoment } = leaderlessMembers;
  const have = plural(names.length, "has", "have");
  const when = sinceText(since, isSeen, report);
  const had = isMoment
    ? `had no leader${sinceText(since, true, report, "at")}`
    : `${have} ${leaderlessMembers.isProbable ? "probably " : ""}had no leader${when}`;
  const own = `${listOf(names.map(report.nameOf))} ${had}.`;
  if (leaderlessMembers.isSole) return `${own} Its member list has only one voter.`;

  const followed =
    report.leaders.length === 0 &&
    leaderNamed(report, "followed", report.end - NOTICE_MS, Infinity, names);
  if (followed) return `${own} ${followed}${logsToAdd(missing, report)}`;

  // Announcements name no members but former leaders, so the caveat says best what to add.
  const warning = report.cluster.origin?.warning;
  if (report.logs?.leadersFrom === "announcements" && warning !== undefined) {
    return `${own} Other members, if any, may have one. ${displayText(warning, 400)}`;
  }

  const others = [...report.cluster.nodes.values()].flatMap(({ uuid, isInactive }) =>
    names.includes(uuid) || isInactive || missing === undefined ? [] : uuid,
  );
  const named = missing?.length ? missing : others.map(report.nameOf);
  const lacksSome = missing === undefined && report.cluster.nodes.size > names.length;
  const unnamed = lacksSome ? "Others" : "Other members, if any,";
  const part = !missing?.length && others.length > 0 ? "more of " : "";
  const theirs = part + plural(named.length, "its log", "their logs");
  const add = missing === undefined ? "any logs that are missing" : theirs;

  // A member that refuses connections is not running, so it can't have a leader.
  const refusing = named.filter((name) => refusesConnections(name, report));
  const open = named.filter((name) => !refusing.includes(name));
  if (refusing.length > 0) {
    const refuse = `${listOf(refusing)} ${plural(refusing.length, "refuses", "refuse")} connections`;
    const rest = open.length > 0 ? `, and ${listOf(open)} may have a leader` : "";
    return `${own} ${refuse}${rest}; add ${add}.`;
  }

  // If the other known members are no majority, they could elect a leader only with unknown ones.
  const isTooFew = others.length > 0 && others.length <= names.length;
  const more = isTooFew ? " if there are more members" : "";
  return `${own} ${listOf(named) || unnamed} may have one${more}; add ${add}.`;
}

function refusesConnections(name: string, { problems, nameOf }: Report): boolean {
  return problems.some(
    ({ until, links }) =>
      until === undefined &&
      links?.some(({ to, fault }) => fault === "refused" && nameOf(to) === name),
  );
}
