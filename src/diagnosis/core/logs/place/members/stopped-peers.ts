/**
 * Decides when RabbitMQ's "rabbit on node X down" means that a member's server has stopped, as
 * after `stop_app`. A node logs the same line whenever it loses its connection to X.
 */
import { groupBy, mapSome } from "#viewer/core/base/index.ts";
import type { LoggedFact } from "../../read/log-fact.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { factRecord } from "../../read/records/fact-record.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, QUIET_MS } from "../../read/times.ts";

/** What one log says about one peer, in order. */
type Link = readonly LoggedFact[];

/** A log that was rotated names few peers, but a cluster has at least this many nodes. */
const USUAL_NODES = 3;

/** Drops the reports that are no news, and marks those that are known to be about a member. */
export function withTruePeerStops(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  const events = besideElections(facts);
  if (!events.some(isReport)) return facts;

  const ofLinks = events.filter((each) => isReport(each) || isLoss(each) || isConnection(each));
  const all = [...groupBy(ofLinks, ({ source, fact }) => `${source}\n${fact.other}`).values()];
  const dropped = new Set(all.flatMap(misleadingIn));
  const links = all.map((link) => link.filter((logged) => !dropped.has(logged)));
  const ofMembers = reportsOfMembers(links);

  return mapSome(facts, (logged) => {
    if (!isReport(logged) && !isConnection(logged)) return logged;
    if (dropped.has(logged)) return undefined;
    return ofMembers.has(logged) ? asOfMember(logged) : logged;
  });
}

const isReport = ({ fact }: LoggedFact): boolean => fact.type === "peer-down";
const isLoss = ({ fact }: LoggedFact): boolean => fact.trouble === "lost-connection";
const isConnection = ({ fact }: LoggedFact): boolean => fact.type === "reconnected";

function asOfMember(report: LoggedFact): LoggedFact {
  const { other = "" } = report.fact;
  return factRecord(report, undefined, { type: "peer-down", other, isMember: true });
}

function misleadingIn(link: Link): readonly LoggedFact[] {
  return link.flatMap((logged, place) => {
    if (!isReport(logged)) return [];
    if (isLossBeside(logged, link[place + 1]) || isLossBeside(logged, link[place - 1])) {
      return logged;
    }

    // With Khepri, any new connection makes a node announce all peers that it reaches. It takes
    // that back at once for those that are stopped or still booting, so nothing has changed.
    let first = place;
    while (isConnectionJustBefore(logged, link[first - 1])) first -= 1;
    if (first === place) return [];

    const connections = link.slice(first, place);
    if (link[first - 1]?.fact.type === "peer-down") return connections;
    return [...connections.filter(({ fact }) => fact.isClustered), logged];
  });
}

/**
 * Whether `other` is the lost connection that caused the report. Between the two lines, a node may
 * spend long on trying to reach a peer that doesn't answer.
 */
function isLossBeside(report: LoggedFact, other: LoggedFact | undefined): boolean {
  if (other === undefined || !isLoss(other)) return false;
  const withinMs = other.fact.loss === "silent" ? QUIET_MS : NOTICE_MS;
  return Math.abs(other.time.at - report.time.at) <= withinMs;
}

function isConnectionJustBefore(report: LoggedFact, other: LoggedFact | undefined): boolean {
  if (other === undefined || !isConnection(other)) return false;
  return report.time.at - other.time.at <= CLOCK_ERROR_MS;
}

/**
 * A node is also stopped in order to be removed, which only one of the others logs. So it is known
 * to be a member only if it returns, or if no running node's log is missing (rule 1).
 * Logs in which no peer ever comes up were filtered or rotated, and can't show the latter.
 */
function reportsOfMembers(links: readonly Link[]): ReadonlySet<LoggedFact> {
  const reports = new Set<LoggedFact>();
  const open: LoggedFact[] = [];
  for (const link of links) {
    const back = link.findLastIndex(isConnection);
    for (const report of link.slice(0, back + 1).filter(isReport)) reports.add(report);
    open.push(...link.slice(back + 1).filter(isReport));
  }

  const lastWords = groupBy(
    links.flatMap((link) => link.slice(-1)),
    ({ source }) => source,
  );

  const aboutPeers = groupBy(open, ({ fact }) => fact.other);
  const connections = links.flat().filter(isConnection);
  const withConnections = new Set(connections.map(({ source }) => source));
  for (const report of open) {
    const peers = lastWords.get(report.source) ?? [];
    const away = peers.filter((logged) => !isConnection(logged)).length;
    const witnesses = new Set(aboutPeers.get(report.fact.other)?.map(({ source }) => source));
    const showsReturns = [...witnesses].some((source) => withConnections.has(source));
    const hasAllLogs = witnesses.size + away >= Math.max(USUAL_NODES, peers.length + 1);
    if (showsReturns && hasAllLogs) reports.add(report);
  }

  return reports;
}
