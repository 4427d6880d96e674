/** Finds the members that were down or out of reach. */
import { during, groupBy } from "#viewer/core/base/index.ts";
import {
  type ProblemFinding,
  changeBetween,
  changeBy,
  sumOfComplaints,
} from "#workbench/core/problems/index.ts";
import type { FailingLink } from "#viewer/core/protocol/index.ts";
import { between, firstFrom } from "../history/fact-index.ts";
import type { TimedSign } from "../history/log-history.ts";
import { type Lookup, mayOutvote, unlessOngoing } from "../history/lookup.ts";
import { majorityAmong, votersAt } from "../history/majority.ts";
import { CLOCK_ERROR_MS, NOTICED_MS, NOTICE_MS, REPEAT_MS, RETRY_MS } from "../read/times.ts";
import { type Sign, isProbable, isHint } from "../read/sign.ts";
import { evidenceOf } from "./evidence.ts";
import { countIn, isAnswer, isSilent, lastEnd, overlapping } from "../history/links.ts";
import { type UnreachablePeriod, blamedFor, partitionsIn } from "./failing-links.ts";

export function findUnreachable(lookup: Lookup): readonly ProblemFinding[] {
  const partitions = partitionsIn(lookup);
  const across = new Set(partitions.flatMap(({ absences }) => absences.map(({ link }) => link)));
  const rest = lookup.history.links.filter((link) => !across.has(link));
  const all = [...findDowntimes(lookup), ...blamedFor(rest, lookup)];

  const single = [
    ...groupBy(all, ({ member, signs }) => `${member} ${isAnswer(signs[0])}`).values(),
  ]
    .flatMap((own) => overlapping(own))
    .flatMap((absences) => splitAtDowntime(absences, lookup))
    .flatMap((absences) => judgeAbsences(absences, lookup));

  const split = partitions.flatMap(({ sides, absences }) =>
    judgeAbsences(absences, lookup, true).map((finding): ProblemFinding => {
      const members = sides.slice(0, -1).flat();
      const others = sides.at(-1) ?? [];
      const detail = absences[0]?.signs.find(({ sign }) => sign.fault !== "closed")?.sign.fault;
      return { ...finding, kind: "unreachable", effect: "no-vote", members, others, sides, detail };
    }),
  );

  return [...single, ...split];
}

function findDowntimes(lookup: Lookup): readonly UnreachablePeriod[] {
  const shutdownSigns = [...lookup.signs("sealed"), ...lookup.signs("unreachable")]
    .filter(({ peer }) => peer === undefined)
    .toSorted((a, b) => a.at - b.at);

  return lookup.history.members.flatMap(({ name: member }) => {
    const stops = shutdownSigns.filter(({ by }) => by === member);
    const reports = lookup.signs("peer-down").filter(({ peer }) => peer === member);

    return lookup.downtimesOf(member).flatMap(({ at: from, until, how }, place, all) => {
      if (from > lookup.end) return [];
      // A leader that is told to stop counts as down only once it has stepped down.
      const isLate = how === "shutdown" && lookup.leads(member, from - CLOCK_ERROR_MS);
      const earliest = Math.max(from - RETRY_MS, lookup.last(`start ${member}`, from - 1));
      const own = how === "down" ? reports : stops;
      const sign = own[firstFrom(own, isLate ? earliest : from - CLOCK_ERROR_MS)];
      const signs = sign !== undefined && sign.at < until ? [sign] : [];

      // A server that is leaving may still win an election.
      const goneAt = all[place + 1]?.at ?? lookup.end;
      const isLeaving =
        how === "shutdown" && goneAt < from + NOTICE_MS && lookup.leads(member, until);

      return {
        member,
        from,
        until: isLeaving ? lookup.next(`start ${member}`, from) : until,
        signs,
        how,
      };
    });
  });
}

/** Splits the absences in two if the member was unreachable long before it went down. */
function splitAtDowntime(
  absences: readonly UnreachablePeriod[],
  lookup: Lookup,
): (readonly UnreachablePeriod[])[] {
  const { member, from: at = -Infinity, how } = absences.find((each) => each.how) ?? {};
  const noticed = (absences[0]?.from ?? 0) + NOTICE_MS;

  // Where members log at a steady pace, a stop is only certain once a line is overdue.
  const isOverdue = how === "stopped" && lookup.history.habits.paceMs !== undefined;
  if (at <= noticed || (isOverdue && lookup.last(`writes ${member}`, at) <= noticed)) {
    return [absences];
  }

  const part = (from: number, until: number): readonly UnreachablePeriod[] =>
    absences
      .filter((absence) => absence.from < until && absence.until > from)
      .map((absence) => ({
        ...absence,
        from: Math.max(from, absence.from),
        until: Math.min(until, absence.until),
        signs: absence.signs.filter(
          (sign) => sign.lastAt >= from - CLOCK_ERROR_MS && sign.at < until,
        ),
      }));

  return [part(-Infinity, at), part(at, Infinity)];
}

/** Turns overlapping absences into one finding, or into none if they are too brief to matter. */
function judgeAbsences(
  absences: readonly UnreachablePeriod[],
  lookup: Lookup,
  isSplit = false,
): readonly ProblemFinding[] {
  const merged = mergeAbsences(absences, isSplit);
  const background = findBackground(merged, lookup);
  if (isTooBrief(merged, background, lookup)) return [];

  const finding = buildFinding(merged, background, lookup);
  const { addedAt } = background;
  return [addedAt === undefined ? finding : recastAsNotJoined(finding, addedAt, lookup)];
}

/** Overlapping absences, taken as one. `member` is that of the first. */
interface MergedAbsence extends Pick<UnreachablePeriod, "member" | "from" | "until" | "how"> {
  readonly parts: readonly UnreachablePeriod[];
  /** The parts that are still ongoing, or all parts if none is. */
  readonly current: readonly UnreachablePeriod[];
  /** The parts are the failing links of a network partition. */
  readonly isSplit: boolean;
}

function mergeAbsences(parts: readonly UnreachablePeriod[], isSplit: boolean): MergedAbsence {
  const { member = "", from = 0 } = parts[0] ?? {};
  const until = lastEnd(parts);
  const isOver = until < Infinity;
  const current = parts.filter((part) => isOver || part.until === until);

  // A past absence is named after its longest downtime, and an ongoing one after its last.
  const downs = current.filter((part) => part.how !== undefined);
  const ranked = isOver ? downs.toSorted((a, b) => a.until - a.from - (b.until - b.from)) : downs;

  return { member, from, until, how: ranked.at(-1)?.how, parts, current, isSplit };
}

/** What the member was before its absence, and how it came back. */
interface Background {
  /** When it was added to the cluster, if it has not been heard from since. */
  readonly addedAt: number | undefined;
  readonly wasLeader: boolean;
  /** Only a follower's line says that it led. The history doesn't have it as the leader then. */
  readonly isFormerLeader: boolean;
  /** When its process started, if that was during an absence that is over. */
  readonly startedAt: number | undefined;
}

function findBackground(
  { member, from, until, how, parts }: MergedAbsence,
  lookup: Lookup,
): Background {
  // A member that is down from the moment it is added has not stopped: it has yet to start.
  const mayBeNew = how === undefined || lookup.statusAt(member, from - 1)?.life === "absent";
  const addedAt = mayBeNew ? findAddition(member, from, lookup) : undefined;

  const leads = lookup.leads(member, from - CLOCK_ERROR_MS);
  const wasLeader = leads || isLostLeader(parts[0], lookup);

  const start = lookup.next(`start ${member}`, from);
  const startedAt = start <= until && until < Infinity ? start : undefined;

  return { addedAt, wasLeader, isFormerLeader: wasLeader && !leads, startedAt };
}

/**
 * Whether the absence ended too soon to be a problem. For example, a link that fails for 8 s is
 * ignored, but a crash that takes 8 s is not, because it is grave.
 */
function isTooBrief(absence: MergedAbsence, background: Background, lookup: Lookup): boolean {
  const { from, until, how, isSplit } = absence;
  const { addedAt } = background;
  // Rule 11: however few the complaints, only a later contact shows that the trouble passed.
  // A peer that isn't known as a member may be one that is heard under another name.
  const isOneName = lookup.isMember(absence.member) || lookup.leaderships.length === 0;
  if (isOneName && dateEnd(absence, lookup)?.latest === Infinity) return false;

  const deposes = isSplit && lookup.leadershipAt(from) !== lookup.leadershipAt(until + NOTICE_MS);
  const isGrave = deposes || (how === "stopped" && addedAt === undefined);
  if (isGrave) return until <= from + CLOCK_ERROR_MS;

  // While a cluster comes up, the wait counts only from the last start of any member.
  const lastStart = lookup.last("start", until);
  const since =
    addedAt ?? (isFirstStart(absence, background, lookup) ? Math.max(from, lastStart) : from);

  // If the logs show no earlier leader or start, they may hold only the end of a longer absence.
  const isTail = lookup.leadershipsBefore(until).length === 0 && lastStart === -Infinity;
  return until <= since + (isTail ? NOTICE_MS / 2 : NOTICE_MS);
}

/** Whether the member has yet to take part: it never ran before, or is sealed since its start. */
function isFirstStart(
  { member, from, how }: MergedAbsence,
  { startedAt, wasLeader }: Background,
  lookup: Lookup,
): boolean {
  const isRestart = startedAt !== undefined && (wasLeader || !mayBeUnstarted(member, from, lookup));
  if (!isRestart && lookup.last(`writes ${member}`, from) === -Infinity) return true;

  return (
    how === "sealed" && lookup.last(`heard ${member}`, from) <= lookup.last(`start ${member}`, from)
  );
}

function buildFinding(
  absence: MergedAbsence,
  { startedAt, wasLeader, isFormerLeader }: Background,
  lookup: Lookup,
): ProblemFinding {
  const { member, from, until, how, current } = absence;
  const reports = gatherReports(absence);
  const { signs, complaints, peers, informants } = reports;
  const isOut = how !== undefined || losesVote({ member, from, until, signs }, peers, lookup);
  const isOngoing = until === Infinity;

  return {
    kind: how === "sealed" ? "sealed" : "unreachable",
    members: [member],
    others: isOut || informants.length === 0 ? [...new Set([...informants, ...peers])] : informants,
    from,
    until: unlessOngoing(until),
    began: dateBeginning(absence, signs),
    ended: dateEnd(absence, lookup),
    complaints: sumUpComplaints(absence, reports),
    count: countIn(signs),
    confidence: isOnlyProbable(absence, signs) ? "probable" : "proven",
    detail: how ?? nameFault(reports),
    address: complaints.findLast(({ sign }) => sign.address)?.sign.address,
    hasLeft: !isOngoing && lookup.statusAt(member, until)?.life === "absent",
    forMs: isOngoing ? findSilenceMs(member, from, lookup) : undefined,
    startedAt,
    isBooting: isOngoing && isOnlyConnected(absence, signs, lookup),
    isLeaving: how === "shutdown" && lookup.isLeaving(member, from),
    wasLeader,
    isFormerLeader,
    effect: isOut ? "no-vote" : "risk",
    evidence: quoteReports(absence, reports, lookup),
    links: current.flatMap((part) => findReportedLink(part, lookup)),
  };
}

/** Whether the member's process is connected again, although no line says that it serves. */
function isOnlyConnected(
  { member, how }: MergedAbsence,
  signs: readonly TimedSign[],
  lookup: Lookup,
): boolean {
  if (how !== undefined) return lookup.statusAt(member, lookup.end)?.why === "booting";
  return lookup.next(`links ${member}`, signs.at(-1)?.lastAt ?? Infinity) < Infinity;
}

/** What was logged about an absence, and by whom. */
interface Reports {
  /** The signs from both ends of the links, oldest first. */
  readonly signs: readonly TimedSign[];
  /** The signs that others logged about the absent member. */
  readonly complaints: readonly TimedSign[];
  /** The last complaint that says more than that a connection closed, or else the last of all. */
  readonly bestComplaint: TimedSign | undefined;
  /** The finding rests on the complaints, rather than on the signs from both ends. */
  readonly isMissed: boolean;
  /** The members at the other end of the current failing links. */
  readonly peers: readonly string[];
  /** The peers that complained if `isMissed`, and otherwise all peers. */
  readonly informants: readonly string[];
}

function gatherReports({ member, parts, current, isSplit }: MergedAbsence): Reports {
  const signs = parts.flatMap((part) => part.signs).toSorted((a, b) => a.at - b.at);
  const complaints = signs.filter(({ peer }) => peer === member);
  const bestComplaint =
    complaints.findLast(({ sign }) => (sign.fault ?? "closed") !== "closed") ?? complaints.at(-1);
  const isMissed = bestComplaint !== undefined && !isSplit;

  const ends = current.flatMap(({ link }) => (link ? [link.by, link.peer] : []));
  const peers = [...new Set(ends)].filter((name) => name !== member);
  const informants = peers.filter((name) => !isMissed || complaints.some(({ by }) => by === name));

  return { signs, complaints, bestComplaint, isMissed, peers, informants };
}

function dateBeginning(
  { from, how, parts }: MergedAbsence,
  signs: readonly TimedSign[],
): ProblemFinding["began"] {
  // Rule 3: a shutdown begins when the signal is logged.
  const signal = signs.find(
    ({ sign, at }) => sign.detail === "shutdown" && at < from - CLOCK_ERROR_MS,
  );

  const isFailureSeen = parts.some(
    ({ link }) => link !== undefined && Math.abs(link.began.earliest - from) < CLOCK_ERROR_MS,
  );
  const isStopLogged = how !== undefined && how !== "stopped";

  return changeBy(signal?.at ?? from, isFailureSeen || isStopLogged);
}

/** A failing link knows when it recovered. A downtime's end is in doubt only in filtered logs. */
function dateEnd(
  { from, until, how, parts }: MergedAbsence,
  lookup: Lookup,
): ProblemFinding["ended"] {
  if (until === Infinity) return undefined;
  if (how !== undefined) {
    return lookup.history.isInconclusive ? changeBetween(from, until) : undefined;
  }
  return parts.findLast(({ link }) => link?.until === until)?.link?.ended ?? changeBy(until);
}

/** Rule 2: the number and the times of the lines, if they are all that is known of the absence. */
function sumUpComplaints({ parts }: MergedAbsence, reports: Reports): ProblemFinding["complaints"] {
  if (!parts.every(({ link }) => link?.isRepeated)) return undefined;
  return sumOfComplaints(
    reports.complaints.flatMap(({ sign, count, at, lastAt }) =>
      isFailedCall(sign) ? { count, from: at, until: lastAt, fault: sign.fault } : [],
    ),
  );
}

/** Whether the line reports a failed call, and not a peer's message or the length of a silence. */
function isFailedCall({ basis, isWarning, detail, amount }: Sign): boolean {
  const isOfMessage = detail === "disrupts" || detail === "higher term";
  return basis !== "supporting" && !isWarning && !isOfMessage && amount === undefined;
}

/** Whether the absence is inferred from a silent log, or from signs that prove nothing. */
function isOnlyProbable({ how }: MergedAbsence, signs: readonly TimedSign[]): boolean {
  return how === "stopped" || (signs.length > 0 && signs.every(({ sign }) => isProbable(sign)));
}

/** How the links to the member failed. If only the member itself complains, it is “cut off”. */
function nameFault({ bestComplaint }: Reports): string | undefined {
  if (bestComplaint === undefined) return "cut off";
  return bestComplaint.sign.fault ?? bestComplaint.sign.detail;
}

/** Quotes what others logged about the member, not what it logged about them. */
function quoteReports(
  { member, how }: MergedAbsence,
  { signs, bestComplaint, isMissed, informants }: Reports,
  lookup: Lookup,
): ProblemFinding["evidence"] {
  if (!isMissed) return evidenceOf(signs, lookup);

  const aboutMember = signs.filter(({ peer = member }) => peer === member);
  const isSource = ({ sign, by, peer }: TimedSign): boolean =>
    how === undefined
      ? sign.fault === bestComplaint?.sign.fault && informants.includes(by)
      : peer === undefined;

  return evidenceOf(aboutMember, lookup, isSource);
}

/**
 * Whether the member may just be the last to start while a cluster comes up. That its own log
 * begins later isn't enough, since a restart may have replaced that log (rule 1).
 */
function mayBeUnstarted(member: string, at: number, lookup: Lookup): boolean {
  return (
    lookup.last(`heard ${member}`, at) === -Infinity && at - lookup.last("start", at) < RETRY_MS
  );
}

/** Whether a follower names the absent member as the leader that it lost when the link failed. */
function isLostLeader(absence: UnreachablePeriod | undefined, lookup: Lookup): boolean {
  if (absence?.link === undefined || absence.link.peer !== absence.member) return false;
  const { member, from, link } = absence;
  const { facts, members } = lookup.history;
  const names = members.find(({ name }) => name === member)?.names ?? [];

  // A call times out long after the heartbeats have stopped.
  const earliest = from - (isSilent(link) ? NOTICED_MS : CLOCK_ERROR_MS);
  const loss = between(facts, earliest, Math.min(from + NOTICE_MS, lookup.nextWin(from) + 1)).find(
    ({ fact }) => fact.lost !== undefined && fact.leader === undefined && names.includes(fact.lost),
  );
  if (loss === undefined || lookup.next(`heard ${member}`, loss.at) < from) return false;

  return (lookup.leadershipAt(loss.at - CLOCK_ERROR_MS)?.leader.name ?? member) === member;
}

/** How long the member has not answered, if a leader logged that. */
function findSilenceMs(member: string, from: number, lookup: Lookup): number | undefined {
  const tells = ({ sign, at }: TimedSign): boolean =>
    sign.kind === "unreachable" && sign.amount !== undefined && at >= from;
  return lookup.signsAbout(member).findLast(tells)?.sign.amount;
}

/** Whether a member that may be running is unreachable for the cluster, not just for `others`. */
function losesVote(
  { member, from, until, signs }: UnreachablePeriod,
  others: readonly string[],
  lookup: Lookup,
): boolean {
  if (signs.length > 0 && signs.every((each) => isHint(each.sign) || isAnswer(each))) return false;
  const late = lookup.lastMoment(until);
  const leader = lookup.leadershipAt(late)?.leader.name;

  // A brief failure may mean nothing: running members replace a closed connection at once, and the
  // only member that reports it may itself be cut off.
  const mayPass =
    (leader === undefined && others.length === 1) ||
    (lookup.history.habits.paceMs === undefined &&
      signs.every(({ sign }) => (sign.fault ?? "closed") === "closed"));
  if (mayPass && late - from < NOTICE_MS / 2) return false;
  if (leader !== undefined) return others.includes(leader);
  if (lookup.history.habits.connectsNodes && keepsMajority(member, late, lookup)) return false;

  // A log that ends early may just have been copied earlier, unless connections were refused.
  const since = signs.some(({ sign }) => sign.fault === "refused") ? -Infinity : from;
  return lookup.endOf(member) > since || !mayOutvote(lookup, since);
}

/** Whether a node that logs each lost peer has logged some, but is still connected to a majority. */
function keepsMajority(member: string, at: number, lookup: Lookup): boolean {
  const own = during(lookup.history.links, at).filter(({ by, peer }) =>
    [by, peer].includes(member),
  );
  const lost = new Set(own.flatMap(({ by, peer }) => [by, peer]));
  const isKept = (name: string): boolean =>
    !lost.has(name) && lookup.statusAt(name, at)?.life !== "down";
  const voters = votersAt(lookup.history, at);
  const working = 1 + voters.names.filter(isKept).length;
  return own.some(({ by }) => by === member) && majorityAmong(voters, { working }) === "yes";
}

/** When the member was added to the cluster, if nobody heard from it between then and `from`. */
function findAddition(member: string, from: number, lookup: Lookup): number | undefined {
  const added = lookup.history.events.find(
    ({ type, member: { name }, at }) =>
      type === "added" && name === member && Math.abs(from - at) <= REPEAT_MS,
  );
  return added && lookup.next(`heard ${member}`, added.at) > from ? added.at : undefined;
}

function recastAsNotJoined(finding: ProblemFinding, from: number, lookup: Lookup): ProblemFinding {
  const lines = lookup
    .signs("added")
    .filter(({ peer, at }) => peer === finding.members[0] && at >= from - CLOCK_ERROR_MS);
  const evidence = [...evidenceOf(lines.slice(0, 1), lookup), ...finding.evidence];
  return { ...finding, kind: "not-joined", detail: "added", from, began: undefined, evidence };
}

/** The failing link of an absence, but only if a running member reports it outright. */
function findReportedLink(
  { link, signs, until }: UnreachablePeriod,
  lookup: Lookup,
): readonly FailingLink[] {
  if (link === undefined || signs.every(({ sign }) => isProbable(sign))) return [];
  const late = lookup.lastMoment(until);
  if (lookup.statusAt(link.by, late)?.life === "down") return [];
  return [{ from: link.by, to: link.peer, ...(link.fault && { fault: link.fault }) }];
}
