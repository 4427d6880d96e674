/** Compares the reports of etcd's members to decide who leads, is down or is isolated. */
import { listOf, plural } from "#viewer/core/base/index.ts";
import { faultOf } from "../client/failure.ts";
import { definedFields } from "#viewer/core/base/schemas.ts";
import type { MemberFacts, TrafficCounters } from "../cluster-facts.ts";
import { type MemberReport, isAnswering, memberName } from "./member-report.ts";

/**
 * A member that has had no leader for this long may be isolated: leaders send ten heartbeats a
 * second.
 */
const ISOLATED_AFTER_MS = 3_000;
const MAY_BE_DIVIDED = "no member has a leader: they may be cut off from each other";
const REPLACED = "it has not responded since the new leader was elected";
const UNHEARD = { condition: "isolated", remark: "its replies don't reach the leader" } as const;
const RUNS = ", but it runs: its peer port answers";
const WITHOUT_METRICS = { isUnasked: true, remark: "its metrics can't be read" } as const;
/** Members need this long to find each other again, or to learn of a new leader. */
const SETTLE_MS = 1_000;
/** A leader has lost a member that has not replied for this long. */
const REPLY_LOST_MS = 3_000;

/** Works out one member's facts. `now` is on the process clock, like the times in the reports. */
export function memberFactsOf(
  report: MemberReport,
  reports: readonly MemberReport[],
  now: number,
): MemberFacts {
  const { listed, status, silent, metrics } = report;
  const { id, name, clientUrls, peerUrls, learner } = listed;
  const addr = clientUrls[0] ?? peerUrls[0] ?? "";
  const traffic = trafficOf(report);

  // A voter that responds reports its own log position.
  const matchIndex = learner || silent !== undefined ? matchIndexOf(id, reports) : undefined;
  const { term, votedFor, commitIndex, lastApplied, progress } = status ?? {};
  const isReplaced = silent === undefined && isReplacedLeader(report, reports);
  const role = isReplaced ? undefined : status?.role;
  const own = definedFields({ role, term, votedFor, commitIndex, lastApplied, progress });
  const counted = definedFields({ matchIndex, slowness: metrics?.slowness, traffic });

  const settings = definedFields({
    clientUrl: report.url,
    peerAddress: peerUrls[0],
    peerUrl: peerUrls[0],
  });

  const facts = Object.assign({ id, name, addr, learner, settings }, own, counted);
  if (silent !== undefined) {
    // A member gives the others its client URLs when it first takes part.
    const isUnpublished = clientUrls.length === 0 && peerUrls.length > 0;
    const hasNotJoined = (isUnpublished && status === undefined) || undefined;
    return Object.assign(
      facts,
      { silent: silent.text },
      definedFields({ fault: faultOf(silent), hasNotJoined }),
      factsFromOthers(report, silent.text, reports),
    );
  }

  if (status?.leader === "") {
    Object.assign(facts, { leaderless: `lead: "0", term: ${status.term}` });
  }

  if (isReplaced) return Object.assign(facts, { remark: REPLACED });
  if (role === "leader" && report.lacksMetrics === true) {
    return Object.assign(facts, WITHOUT_METRICS);
  }

  const condition = leaderlessCondition(report, reports, now);
  if ((role === "follower" || condition === undefined) && isUnheard(report, reports)) {
    return Object.assign(facts, UNHEARD);
  }

  const remark = condition === "unclear" ? MAY_BE_DIVIDED : "it knows no leader";
  const isRemarked = condition === "unclear" || (role === undefined && status !== undefined);
  return Object.assign(facts, condition && { condition }, isRemarked ? { remark } : {});
}

/**
 * Whether a newer leader appeared after this leader's last response. Showing both would wrongly
 * suggest two leaders.
 */
function isReplacedLeader(
  { status, askedAt = Infinity }: MemberReport,
  reports: readonly MemberReport[],
): boolean {
  if (status?.role !== "leader") return false;
  const newest = leadershipOf(reports);
  if (newest === undefined || newest.id === status.id || newest.term <= status.term) return false;
  return askedAt < (newest.informant.leaderSince ?? -Infinity);
}

/** Whether the leader hears from a majority, but not from this member. */
function isUnheard(report: MemberReport, reports: readonly MemberReport[]): boolean {
  if (report.status?.role === undefined || report.status.role === "leader") return false;
  const { id, informant: leader } = leadershipOf(reports) ?? {};
  const metrics = leader?.metrics;
  if (metrics?.status.role !== "leader" || metrics.isOutdated === true) return false;
  if (metrics.status.term !== leader?.status?.term) return false;

  const isHeard = ({ listed }: MemberReport, from = -Infinity): boolean =>
    listed.id === id ||
    metrics.at - Math.max(from, metrics.lastReplies.get(listed.id)?.by ?? -Infinity) <
      REPLY_LOST_MS;

  // Give the member time to reply after it returns or finds a leader, but not after it loses one.
  const own = report.status.leader === "" ? (report.backAt ?? -Infinity) : report.leaderSince;
  const since = Math.max(own ?? Infinity, leader.leaderSince ?? -Infinity);
  if (isHeard(report, since)) return false;

  return isMajority(
    reports.filter((other) => isHeard(other)),
    reports,
  );
}

/** The counters of a leader. Counters that were read while it was a follower are ignored. */
function trafficOf({ status, metrics }: MemberReport): TrafficCounters | undefined {
  const { progress, role, term } = metrics?.status ?? {};
  if (metrics === undefined || progress === undefined) return undefined;
  if (role !== "leader" || status?.role !== "leader" || status.term !== term) return undefined;
  const { readAt: at, sentBytes, receivedBytes, snapshotsSent } = metrics;
  return { at, sentBytes, receivedBytes, snapshotsSent, progress };
}

function matchIndexOf(id: string, reports: readonly MemberReport[]): number | undefined {
  const leader = leadershipOf(reports)?.informant.status;
  return leader?.role === "leader" ? leader.progress?.get(id)?.match : undefined;
}

interface ReportedLeader {
  readonly id: string;
  readonly term: number;
  /** The leader itself if it answers, or the first member that follows it. */
  readonly informant: MemberReport;
  /** The names of the members that report a leader in this term. */
  readonly names: readonly string[];
}

/**
 * The leader of the newest term, according to the voters that answer. Learners are ignored, because
 * they start no elections and so name their last leader for ever.
 */
function leadershipOf(reports: readonly MemberReport[]): ReportedLeader | undefined {
  const informed = reports.filter(
    (report) =>
      isAnswering(report) && !report.listed.learner && (report.status?.leader ?? "") !== "",
  );
  const term = Math.max(...informed.map(({ status }) => status?.term ?? 0));
  const newest = informed.filter(({ status }) => status?.term === term);
  const informant = newest.find(({ status }) => status?.role === "leader") ?? newest[0];
  if (informant?.status === undefined) return undefined;
  return { id: informant.status.leader, term, informant, names: newest.map(memberName) };
}

/** What answering members report about a silent one. */
function factsFromOthers(
  report: MemberReport,
  silent: string,
  reports: readonly MemberReport[],
): Partial<MemberFacts> {
  const { id } = report.listed;
  if (isShutOut(report, reports)) return { condition: "isolated", silent: `${silent}${RUNS}` };
  if (isDown(report, reports)) return { condition: "down" };

  const leadership = leadershipOf(reports);
  // The members that report it as leader may be cut off, and unaware of a newer term.
  const newestTerm = Math.max(
    ...reports.filter(isAnswering).map(({ status }) => status?.term ?? 0),
  );
  if (leadership?.id === id && leadership.term >= newestTerm) {
    const { term, names } = leadership;
    const says = plural(names.length, "says", "say");
    const words = `${silent}, but ${shortList(names)} ${says} it leads`;
    // The leader of a term has voted for itself.
    return { isNamedLeader: true, term, votedFor: id, silent: words };
  }

  // Ignore leaderless members, which may be cut off along with the silent one. Prefer the leader.
  const led = informantsOf(report, reports).filter(({ status }) => status?.leader !== "");
  const leader = led.find(({ status }) => status?.role === "leader");

  // From 3.5 on, followers keep their connections to a frozen process, so only the leader can tell.
  if (leader && hasContact(leader, report) === "no") {
    return isMajority(reachedBy(leader, reports), reports) ? { isLostToLeader: true } : {};
  }

  const inContact = (leader === undefined ? led : [leader]).filter(
    (informant) => hasContact(informant, report) === "yes",
  );
  if (inContact.length === 0) return {};

  const verb = inContact.length === 1 ? "is" : "are";
  const words = `${silent}, but ${shortList(inContact.map(memberName))} ${verb} in contact with it`;
  return { condition: "running", silent: words };
}

/**
 * The voters whose contacts were read after this member's trouble began. Learners don't count: they
 * can't list the members, so a removed member would seem to be down.
 */
function informantsOf(
  { troubledSince = Infinity }: MemberReport,
  reports: readonly MemberReport[],
): readonly MemberReport[] {
  return reports.filter(
    (report) =>
      isAnswering(report) && !report.listed.learner && hasContactsSince(report, troubledSince),
  );
}

function hasContactsSince(report: MemberReport, since: number): boolean {
  const { metrics } = report;
  if (metrics === undefined || metrics.isOutdated === true) return false;
  return metrics.at >= since && !wasAway(report, metrics.at);
}

/** Whether the member was still unreachable at `at`, or had not yet reconnected to the others. */
function wasAway({ backAt = -Infinity }: MemberReport, at: number): boolean {
  return at < backAt + SETTLE_MS;
}

/**
 * Whether a silent member is down. All informants must have lost contact with it. They could be cut
 * off themselves, so one of these must hold too: a leader is known and the member refuses
 * connections, an informant leads a majority, or the other members are too few for a majority.
 */
function isDown(report: MemberReport, reports: readonly MemberReport[]): boolean {
  if (!isMissed(report, reports)) return false;
  const informants = informantsOf(report, reports);
  const isLed = informants.some(({ status }) => status?.leader !== "");
  if (isLed && report.silent?.kind === "refused") return true;

  const leader = informants.find(({ status }) => status?.role === "leader");
  if (leader !== undefined && isMajority(reachedBy(leader, reports), reports)) return true;

  // If it was the leader, wait until its followers' contacts have been read, since they know best.
  const followers = reports.filter(({ status }) => status?.leader === report.listed.id);
  if (followers.some((each) => isAnswering(each) && !informants.includes(each))) return false;

  // The others may have removed the stopped members, which makes a majority smaller.
  const left = reports.filter(
    (other) => other.silent?.kind !== "refused" || !isMissed(other, reports),
  );
  const rest = left.filter((other) => !informants.includes(other));

  return !isMajority(rest, left);
}

/**
 * Whether the member has been running for a while, but no other member has contact with it. It
 * looks silent to us, because etcd serves no clients until it has joined.
 */
function isShutOut(report: MemberReport, reports: readonly MemberReport[]): boolean {
  const { runsSince } = report;
  if (runsSince === undefined || !isMissed(report, reports)) return false;
  return informantsOf(report, reports).some((each) =>
    hasContactsSince(each, runsSince + SETTLE_MS),
  );
}

/** Whether the member is silent, and all informants have lost contact with it. */
export function isMissed(report: MemberReport, reports: readonly MemberReport[]): boolean {
  if (report.silent === undefined) return false;
  const informants = informantsOf(report, reports);
  return (
    informants.length > 0 && informants.every((informant) => hasContact(informant, report) === "no")
  );
}

/**
 * Whether the first member is in contact with the second. An open connection alone proves nothing,
 * because it stays open to a frozen process.
 */
function hasContact(
  { metrics }: MemberReport,
  { listed: { id }, silent, troubledSince = Infinity }: MemberReport,
): "yes" | "no" | "unknown" {
  if (metrics === undefined) return "unknown";
  if (!metrics.contacts.has(id)) return "no";
  const reply = metrics.lastReplies.get(id);
  if (reply !== undefined && metrics.at - reply.by >= REPLY_LOST_MS) return "no";
  if (reply?.isFaint === true) return "unknown";
  if (reply !== undefined && reply.after >= troubledSince) return "yes";
  // A member that refuses our connections is not frozen, so its open peer connection counts.
  return silent?.kind === "refused" ? "yes" : "unknown";
}

/** The informant itself, and the members that it may be in contact with. */
function reachedBy(
  informant: MemberReport,
  reports: readonly MemberReport[],
): readonly MemberReport[] {
  return reports.filter(
    (other) => other.listed.id === informant.listed.id || hasContact(informant, other) !== "no",
  );
}

function isMajority(some: readonly MemberReport[], all: readonly MemberReport[]): boolean {
  const votersIn = (reports: readonly MemberReport[]): number =>
    reports.filter(({ listed }) => !listed.learner).length;
  return 2 * votersIn(some) > votersIn(all);
}

/**
 * Classifies a member that has long had no leader. It is `isolated` if others have a leader, or if
 * it lacks a majority because of members that are not known to be down. If it seems connected to a
 * majority, it is `unclear`: working connections would have led to an election win.
 */
function leaderlessCondition(
  report: MemberReport,
  reports: readonly MemberReport[],
  now: number,
): "isolated" | "unclear" | undefined {
  const { status, troubledSince = now } = report;
  if (status?.leader !== "" || now - troubledSince < ISOLATED_AFTER_MS) return undefined;

  const informant = leadershipOf(reports)?.informant;
  if (informant !== undefined && now - (informant.leaderSince ?? -Infinity) >= SETTLE_MS) {
    return "isolated";
  }

  if (!hasContactsSince(report, troubledSince)) return "unclear";
  const reached = reachedBy(report, reports);
  if (isMajority(reached, reports)) return "unclear";

  const lost = reports.filter((other) => !reached.includes(other));
  const isExcused = (other: MemberReport): boolean =>
    isAnswering(other) ? wasAway(other, report.metrics?.at ?? now) : isDown(other, reports);
  return lost.every(isExcused) ? undefined : "isolated";
}

const NAMES_LIMIT = 3;

function shortList(names: readonly string[]): string {
  const more = names.length - NAMES_LIMIT;
  return listOf(more > 0 ? [...names.slice(0, NAMES_LIMIT), `${more} more`] : names);
}

/**
 * Finds which leaderless members this member hears from, and which it has lost. Their silence is
 * meaningful, because a member without a leader keeps asking everybody for votes.
 */
export function peerLinksOf(
  report: MemberReport,
  reports: readonly MemberReport[],
): Pick<MemberFacts, "hears" | "lost"> {
  const leaderless = reports.filter((each) => isAnswering(each) && each.status?.leader === "");
  const others = leaderless.filter((other) => other !== report);
  const { metrics, troubledSince = Infinity } = report;
  if (others.length === 0 || metrics === undefined || !isAnswering(report)) return {};

  const isFresh = metrics.at >= troubledSince && metrics.isOutdated !== true;
  const talks = (one: MemberReport): boolean => leaderless.some((other) => hears(one, other));

  // From 3.5 on, connections stay open when their packets are dropped.
  const isLost = (other: MemberReport): boolean =>
    !hears(report, other) &&
    !hears(other, report) &&
    (!metrics.contacts.has(other.listed.id) || (talks(report) && talks(other)));

  return {
    hears: others.filter((other) => hears(report, other)).map(({ listed }) => listed.id),
    lost: isFresh ? others.filter(isLost).map(({ listed }) => listed.id) : [],
  };
}

/** Whether the member has received a message from `sender` since the sender lost its leader. */
function hears({ metrics }: MemberReport, sender: MemberReport): boolean {
  const { listed, troubledSince = Infinity } = sender;
  return (metrics?.heardAfter?.get(listed.id) ?? -Infinity) >= troubledSince;
}
