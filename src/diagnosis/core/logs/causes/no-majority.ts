/** Finds when too few voters were left, or when members went on asking for votes in vain. */
import { during } from "#viewer/core/base/index.ts";
import { type ProblemFinding, changeBetween, changeBy } from "#workbench/core/problems/index.ts";
import { failedAmong } from "../history/attempts.ts";
import { firstFrom, justAfter, between } from "../history/fact-index.ts";
import type { TimedSign, Attempt, LeaderlessView, Period, Voters } from "../history/log-history.ts";
import { majorityAmong, votersAt } from "../history/majority.ts";
import { periodsUnderUnseenLeader } from "../history/unseen-leaders.ts";
import { leaderlessSince, viewsAt } from "../history/views.ts";
import { isProbable } from "../read/sign.ts";
import { CLOCK_ERROR_MS, EXIT_MS, NOTICE_MS, REPEAT_MS, RETRY_MS } from "../read/times.ts";
import { lacksLines } from "../read/unread-lines.ts";
import { type Lookup, unlessOngoing } from "../history/lookup.ts";
import { evidenceOf } from "./evidence.ts";
import { lastEnd, overlapping } from "../history/links.ts";

/** After this many attempts without a winner, an election counts as an outage. */
const ATTEMPTS = 3;
/** If a candidate's last entry is this many terms old, it was campaigning before its log begins. */
const STALE_TERMS = 100;
/** Kinds of problem that make requests time out even with a majority. */
const STALLING = new Set(["slow-disk", "behind", "not-joined"]);

interface Outage extends Period {
  /** The outage follows from counting the voters, not only from the members' complaints. */
  readonly isCounted?: boolean | undefined;
}

/** Finds the times without a majority. `causes` are the problems of single members. */
export function findNoMajority(
  lookup: Lookup,
  causes: readonly ProblemFinding[],
): readonly ProblemFinding[] {
  // Filtered logs may not show members coming back, so counting the voters would be unreliable.
  const counted = lookup.history.isInconclusive ? [] : findCountedOutages(lookup, causes);
  const all = [...counted, ...findReportedOutages(lookup, causes)];

  return overlapping(all, ({ until }) => until - 1).map((parts) => {
    const until = lastEnd(parts);
    // An ongoing outage is `isCounted` only if the count still shows too few voters at the end.
    const isCounted = parts.some(
      (one) => one.isCounted && (until < Infinity || one.until === until),
    );
    const { from } = parts[0];
    const since = until < Infinity || isCounted ? from : skipEarlierLosses(from, lookup);
    return buildFinding({ from: since, until, isCounted }, causes, lookup);
  });
}

/**
 * The beginning of an ongoing outage whose complaints began at `from`. If each complaining member may
 * have had a leader since then, the earlier complaints were about another loss.
 */
function skipEarlierLosses(from: number, lookup: Lookup): number {
  const views = viewsAt(lookup.history, lookup.end);
  const writers = new Set(between(lookup.signs("no-majority"), from, Infinity).map(({ by }) => by));
  const losses = [...writers].map((name) => {
    const view = views.find(({ member }) => member.name === name);
    return view !== undefined && view.ledAt >= from ? view.from : from;
  });
  return losses.length === 0 ? from : Math.min(...losses);
}

function ongoingAt(causes: readonly ProblemFinding[], at: number): readonly ProblemFinding[] {
  return during(causes, at).filter(({ until }) => until !== at);
}

/** The members that can't vote at `at`. While there is a leader, only links to it matter. */
function outAt(causes: readonly ProblemFinding[], at: number, lookup: Lookup): readonly string[] {
  const leader = lookup.leadershipAt(at)?.leader.name;
  return ongoingAt(causes, at).flatMap(({ kind, effect, members, others = [] }) => {
    if (effect !== "no-vote") return [];
    if (kind !== "unreachable" || leader === undefined || others.includes(leader)) return members;
    return members.filter((name) => lookup.statusAt(name, at)?.life === "down");
  });
}

function leavesTooFew(names: readonly string[], at: number, lookup: Lookup): boolean {
  const voters = votersAt(lookup.history, at);
  const out = voters.names.filter((name) => names.includes(name)).length;
  return out > 0 && majorityAmong(voters, { out }) === "no";
}

/** Finds outages by counting: the problems of single members leave too few voters. */
function findCountedOutages(lookup: Lookup, all: readonly ProblemFinding[]): readonly Outage[] {
  const causes = all
    .filter(({ effect }) => effect === "no-vote")
    .toSorted((a, b) => a.from - b.from);
  const outages: Outage[] = [];
  for (const { from } of causes) {
    const isTooFew = (at: number): boolean => leavesTooFew(outAt(causes, at, lookup), from, lookup);
    if (from < (outages.at(-1)?.until ?? -Infinity) || !isTooFew(from)) continue;

    const open = ongoingAt(causes, from);
    const elected = lookup.nextWin(justAfter(from));
    const ends = during(causes, from, elected).flatMap(({ until }) => until ?? []);
    const back = ends.toSorted((a, b) => a - b).find((at) => !isTooFew(at));
    const until = Math.min(elected, back ?? Infinity);
    const outage = { from, until, isCounted: true };

    const late = lookup.lastMoment(until);
    const isSilent = stallsSilently(from, late, lookup);
    if (leadsOnRegardless(outage, open, isSilent, lookup)) continue;
    if (isLeaderDropped(outage, all, lookup)) continue;

    if (isNoticeable(outage, open, isSilent, lookup)) outages.push(outage);
  }

  return outages;
}

/**
 * If the leader keeps leading, it must have a majority with members that these logs don't name.
 * `open` are the problems at the outage's beginning.
 */
function leadsOnRegardless(
  { from, until }: Period,
  open: readonly ProblemFinding[],
  isSilent: boolean,
  lookup: Lookup,
): boolean {
  const late = lookup.lastMoment(until);
  const leader = lookup.leadershipAt(late)?.leader.name;
  if (!leader) return false;

  const { isWhole } = votersAt(lookup.history, from);
  const mustStepDown =
    lookup.history.habits.stepsDown && open.every(({ kind }) => kind !== "behind");
  const limitMs = mustStepDown ? NOTICE_MS : isWhole || isSilent ? Infinity : REPEAT_MS;

  return late - from > limitMs && !outAt(open, from, lookup).includes(leader);
}

/** A member that forces a new cluster drops the others, but they carry on under their leader. */
function isLeaderDropped(
  { from, until }: Period,
  findings: readonly ProblemFinding[],
  lookup: Lookup,
): boolean {
  const late = lookup.lastMoment(until);
  const leadership = lookup.leadershipAt(late);
  const leader = leadership?.leader.name ?? "";

  return during(findings, leadership?.from ?? from, late).some(
    ({ kind, others }) => kind === "forced-cluster" && others?.includes(leader),
  );
}

/** Shutting down or restarting the whole cluster is no outage: some member must keep running. */
function isNoticeable(
  { from, until }: Period,
  open: readonly ProblemFinding[],
  isSilent: boolean,
  lookup: Lookup,
): boolean {
  const isOngoing = until === Infinity;
  const isShutDown = open.every(({ detail }) => detail === "shutdown" || detail === "down");
  const othersLackLeader =
    isOngoing && (isSilent || (isShutDown && leavesLeaderBehind(from, lookup)));
  if (othersLackLeader) return true;

  const late = lookup.lastMoment(until);
  const settled = from + EXIT_MS;
  if (late < settled) return false;

  const { count } = votersAt(lookup.history, from);
  const ranOn = count > 1 && runningAt(settled, settled, lookup).length > 0;
  return isShutDown ? ranOn && runningAt(late, from, lookup).length > 0 : ranOn || isOngoing;
}

/**
 * Rule 5: whether the member that led at `at` is left on its own, as no line says that it stopped.
 */
function leavesLeaderBehind(at: number, lookup: Lookup): boolean {
  const leader = lookup.leadershipAt(at - 1)?.leader.name;
  if (leader === undefined) return false;
  const life = lookup.statusAt(leader, lookup.end)?.life;
  return life !== "down" && life !== "absent";
}

/**
 * Rule 5: whether most voters are down at `at`, while another runs on until `late` and would log
 * nothing about it. Its log may end with the last loss, or go on for hours as if it still led.
 * Members that are merely out of reach don't count: they may have a majority of their own.
 */
function stallsSilently(at: number, late: number, lookup: Lookup): boolean {
  const { habits, facts, members } = lookup.history;
  if (!habits.stallsSilently || runningAt(late, at, lookup).length === 0) return false;

  // Without a line about any Raft group, the servers may run none.
  if (facts.every(({ group }) => group === undefined)) return false;
  // Servers that are known only as somebody's peers may be voters too.
  const known = new Set(members.flatMap(({ names }) => names));
  if (facts.some(({ fact }) => fact.isClustered && !known.has(fact.other))) return false;

  // A queue may have replicas on only some of the servers. Those log about it.
  const ofQueue = facts.filter(
    ({ fact, group }) => group && fact.type !== "named" && !habits.groups?.metadata.includes(group),
  );
  const holders = new Set(ofQueue.map(({ owner }) => owner.name));
  for (const { fact } of ofQueue) {
    if (fact.replica === "dropped") holders.delete(fact.other);
    if (fact.replica === "kept") holders.add(fact.other);
  }

  const voters = holders.size > 0 ? [...holders] : votersAt(lookup.history, at).names;
  const out = voters.filter((name) => lookup.statusAt(name, at)?.life === "down").length;
  return majorityAmong({ count: voters.length, isWhole: false }, { out }) === "no";
}

/** The members that are not down at `at`, and whose logs continue at least until `since`. */
function runningAt(at: number, since: number, lookup: Lookup): readonly string[] {
  return lookup.history.members.flatMap(({ name }) => {
    const life = lookup.statusAt(name, at)?.life;
    return life !== "down" && life !== "absent" && lookup.endOf(name) >= since ? name : [];
  });
}

/**
 * Finds outages from complaints: no leader is known, and members without a problem of their own
 * keep logging that they have none.
 */
function findReportedOutages(lookup: Lookup, causes: readonly ProblemFinding[]): readonly Outage[] {
  const { views, habits } = lookup.history;
  const led = periodsUnderUnseenLeader(lookup);
  const signs = findComplaints(led, causes, lookup);

  // Signs that imply a leader without naming it. For example, a member learns that it is behind
  // only from a leader's entries.
  const news = lookup.history.signs.filter(({ sign }) =>
    sign.kind === "leads"
      ? sign.needsNoLeader && lookup.leaderships.length === 0
      : sign.kind === "behind" && !("peer" in sign),
  );

  const outages: Outage[] = [];
  let first = 0;
  for (const [index, { lastAt, at, by }] of signs.entries()) {
    const ledAgain = led.find((period) => period.from > at)?.from ?? Infinity;
    const elected = Math.min(lookup.nextWin(at), ledAgain);
    const hasEnded = during(views, lastAt).some(
      (one) => one.member.name === by && one.until === lastAt,
    );
    const heard = hasEnded ? lastAt : (news[firstFrom(news, lastAt)]?.at ?? Infinity);
    const found = habits.namesLeader
      ? Infinity
      : Math.min(heard, lookup.next(`follower ${by}`, lastAt));

    // A deposed leader soon campaigns, unless it has found a successor, which it may not log.
    const isDeposed =
      !habits.namesLeader && lookup.leads(by, at - 1) && lookup.next(`alone ${by}`, at) > elected;
    const again = Math.min(elected, lastAt + (isDeposed ? RETRY_MS : REPEAT_MS), found + NOTICE_MS);
    if ((signs[index + 1]?.at ?? Infinity) < again) continue;

    const run = signs.slice(first, index + 1);
    first = index + 1;
    const isOver = elected > lastAt + REPEAT_MS && hasEndedUnlogged(by, lastAt, lookup);
    const from = run[0]?.at ?? 0;
    const until = Math.min(elected, found, isOver ? lastAt : Infinity);
    if (isOrdinary({ from, until }, run, causes, lookup)) continue;

    outages.push(backdate({ from, until }, run[0]?.by, led, lookup));
  }

  return outages;
}

/** The complaints that may show an outage. `led` are the periods under an unseen leader. */
function findComplaints(
  led: readonly Period[],
  causes: readonly ProblemFinding[],
  lookup: Lookup,
): readonly TimedSign[] {
  const { leaders } = lookup.history;
  const own = causes.filter(({ kind, effect }) => kind !== "unreachable" && effect === "no-vote");
  const isSlow = ongoingAt(causes, lookup.end).some(({ kind }) => STALLING.has(kind));
  const lastWinsAlone = new Map(
    leaders.filter((it) => it.isAlone).map((it) => [it.leader.name, it.from]),
  );

  return lookup.signs("no-majority").filter(
    ({ at, by, sign }) =>
      sign.basis !== "supporting" &&
      !mayHaveWon(by, at, lookup) &&
      !(isSlow && sign.detail === "stalls") &&
      lookup.leadershipAt(at) === undefined &&
      during(led, at).every(({ until }) => until === at) &&
      // Ignore elections that a member held alone, before it joined the cluster.
      at > (lastWinsAlone.get(by) ?? -Infinity) &&
      // Ignore a member that is shutting down, since it no longer hears from the leader.
      lookup.statusAt(by, at)?.why !== "shutdown" &&
      !ongoingAt(own, at + NOTICE_MS).some(({ members }) => members.includes(by)),
  );
}

/** Moves an outage's beginning back: a member loses its leader a while before it complains. */
function backdate(
  { from, until }: Period,
  by: string | undefined,
  led: readonly Period[],
  lookup: Lookup,
): Outage {
  const views = viewsAt(lookup.history, from);
  const lost = views[0]?.from ?? from;
  const before = lookup.leadershipsBefore(from).at(-1);
  const followsUnseenLeader = led.some(
    (it) => it.until <= from && it.until > (before?.from ?? -Infinity),
  );

  // Without a known leader before it, only the complaining member's own loss counts.
  const own = views.find(({ member }) => member.name === by)?.from ?? from;
  const ended = followsUnseenLeader ? from : before ? (before.end?.latest ?? from) : own;
  return { from: Math.min(from, Math.max(lost, ended)), until };
}

/** Whether the member's last candidacy began by `at`, and has lapsed without a logged outcome. */
function mayHaveWon(name: string, at: number, lookup: Lookup): boolean {
  const last = lookup.statusAt(name, lookup.end);
  if (
    last?.life !== "up" ||
    last.role !== undefined ||
    lookup.endOf(name) < lookup.end - NOTICE_MS
  ) {
    return false;
  }

  return (
    lookup.statusAt(name, at)?.role === "candidate" && lookup.next(`alone ${name}`, at) === Infinity
  );
}

/**
 * Whether an outage ended although no win was logged: the member stopped complaining, or somebody
 * later stepped down and so must have led.
 */
function hasEndedUnlogged(by: string, lastAt: number, lookup: Lookup): boolean {
  // Logs that hold only warnings never show a win, so a shorter silence is enough there.
  const later = lastAt + (lookup.history.isInconclusive ? RETRY_MS : REPEAT_MS);
  return (
    lookup.endOf(by) > later ||
    lookup.history.views.some(({ from, hasSteppedDown }) => hasSteppedDown && from > later)
  );
}

/** Whether this is a normal election: it was soon won, or had only just begun when the logs end. */
function isOrdinary(
  outage: Outage,
  run: readonly TimedSign[],
  causes: readonly ProblemFinding[],
  lookup: Lookup,
): boolean {
  const { from, until } = outage;
  const lastAt = run.at(-1)?.lastAt ?? from;
  if (until < Infinity && lastAt - from < NOTICE_MS) return true;

  // The members of a new cluster wait for the last one to start.
  const wasLed =
    lookup.leadershipsBefore(from).length > 0 || (lookup.history.handover?.at ?? Infinity) <= from;
  const started = lookup.last("start", lastAt);
  const isStarting = !wasLed && lookup.last("start", from) > -Infinity;
  if (run.length > 1 && lastAt - Math.max(from, isStarting ? started : from) >= NOTICE_MS) {
    return false;
  }

  if (until < Infinity || countStaleTerms(outage, lookup) !== undefined) return until < Infinity;
  const gone = ongoingAt(causes, lookup.end).filter(({ kind }) => kind === "unreachable").length;
  const isLossSeen = viewsAt(lookup.history, lookup.end).some(({ lostLeader }) => lostLeader);
  if (gone === 1 && isLossSeen && lookup.end - from < CLOCK_ERROR_MS) return true;

  const isStated = run.some(({ sign }) => sign.detail === undefined && !isProbable(sign));
  const isVain = findAttempts(outage, lookup).length >= (gone > 0 && !wasLed ? 2 : ATTEMPTS);
  return !isStated && !isVain && (wasLed || started > -Infinity);
}

/**
 * The failed and open election attempts of an outage. The search starts a little early, because the
 * attempt that reveals the outage begins before it.
 */
function findAttempts({ from, until }: Outage, lookup: Lookup): readonly Attempt[] {
  const first = Math.max(
    from - NOTICE_MS,
    lookup.leadershipsBefore(from).at(-1)?.from ?? -Infinity,
  );
  const all = between(lookup.history.attempts, first, justAfter(until));
  return all.filter(({ outcome }) => outcome === "failed" || outcome === "open");
}

/** By how many terms the first candidate's last entry is old. Undefined below `STALE_TERMS`. */
function countStaleTerms({ from, until }: Outage, lookup: Lookup): number | undefined {
  const signs = between(lookup.signs("no-majority"), from, until);
  const amount = signs.find(({ sign }) => sign.amount)?.sign.amount ?? 0;
  return amount >= STALE_TERMS ? amount : undefined;
}

/** The findings about unreachable members that may explain why `writers` have no majority. */
function findBlockers(
  ongoing: readonly ProblemFinding[],
  writers: readonly string[],
): readonly ProblemFinding[] {
  return ongoing.filter(({ kind, detail, members }) => {
    // A member whose vote requests or higher term reach the others is not blocked.
    if (kind !== "unreachable" || detail === "disrupts" || detail === "higher term") return false;
    return detail !== "shutdown" || writers.some((name) => !members.includes(name));
  });
}

/**
 * Names the most that the lines prove about an outage. Requests that time out ("stalls") don't
 * prove that the member has no leader.
 */
function nameSymptom(
  signs: readonly TimedSign[],
  attempts: number,
  hasSteppedDown: boolean,
): string {
  if (signs.some(({ sign }) => sign.detail === "refused")) return "refused";
  if (attempts > 0 || hasSteppedDown) return attempts > 0 ? "votes" : "stepped down";
  return signs.every(({ sign }) => sign.detail === "stalls") ? "stalls" : "no leader";
}

function buildFinding(
  outage: Outage,
  causes: readonly ProblemFinding[],
  lookup: Lookup,
): ProblemFinding {
  const { from, until, isCounted } = outage;
  const facts = gatherFacts(outage, causes, lookup);
  const { writers, voters, isBlocked, view } = facts;
  const { count, detail } = describeAttempts(facts, lookup);
  // Rule 3: a shutdown may be the beginning itself, but a complaint comes only after a timeout.
  const isEvent = during(causes, from).some((it) => (it.began?.earliest ?? it.from) === from);
  const isProven = isCounted && voters.isWhole && !lacksLines(lookup.history, from, until);

  // What is said of several members holds only from the last one's loss on.
  const witness = findWitness(facts, lookup);
  const since =
    witness && until === Infinity ? leaderlessSince(witness.names, from, lookup.history) : from;

  return {
    kind: "no-majority",
    members: [],
    others: listAffected(facts, lookup),
    from,
    until: unlessOngoing(until),
    began: changeBy(since, isEvent && since === from),
    ended: dateEnd(outage, writers, causes, lookup),
    count,
    witness,
    confidence: isProven ? "proven" : "probable",
    isMajorityGone: isProven && leavesTooFew(listDown(facts, lookup), from, lookup),
    detail: countsLaggingVoter(facts) ? "behind" : detail,
    amount: countStaleTerms(outage, lookup),
    lostLeader: isBlocked ? undefined : view?.lostLeader?.name,
    steppedDown: !isBlocked && view?.hasSteppedDown ? view.member.name : undefined,
    effect: affectsWholeCluster(facts, lookup) ? undefined : "risk",
    evidence: quoteEvidence(facts, lookup),
  };
}

/** What the rules below judge an outage by. */
interface OutageFacts {
  readonly outage: Outage;
  /** The outage's last instant within the logs. */
  readonly late: number;
  /** The problems of single members at `late`. */
  readonly ongoing: readonly ProblemFinding[];
  readonly voters: Voters;
  /** The members that can't vote at `late`. */
  readonly out: readonly string[];
  /** The complaints about a missing leader or majority. */
  readonly signs: readonly TimedSign[];
  /** The members that logged these complaints. */
  readonly writers: readonly string[];
  /** How many unreachable members may explain the complaints. */
  readonly blocked: number;
  /** Missing members explain the outage, or may do so. */
  readonly isBlocked: boolean;
  /** The failed and open attempts to get elected. */
  readonly attempts: readonly Attempt[];
  readonly writersAttempts: readonly Attempt[];
  /** How one of the writers came to be without a leader. */
  readonly view: LeaderlessView | undefined;
}

function gatherFacts(
  outage: Outage,
  causes: readonly ProblemFinding[],
  lookup: Lookup,
): OutageFacts {
  const { from, until, isCounted } = outage;
  const late = lookup.lastMoment(until);
  const ongoing = ongoingAt(causes, late);
  const signs = between(lookup.signs("no-majority"), from, until);
  const writers = [...new Set(signs.map(({ by }) => by))];
  const blocked = findBlockers(ongoing, writers).flatMap(({ members }) => members).length;
  const attempts = findAttempts(outage, lookup);

  return {
    outage,
    late,
    ongoing,
    voters: votersAt(lookup.history, from),
    out: outAt(causes, late, lookup),
    signs,
    writers,
    blocked,
    isBlocked: isCounted || blocked > 0,
    attempts,
    writersAttempts: attempts.filter(({ candidate }) => writers.includes(candidate)),
    view: viewsAt(lookup.history, from).find(({ member }) => writers.includes(member.name)),
  };
}

/** Counts the attempts to get elected. There is no `detail` if missing members explain them. */
function describeAttempts(
  { outage, voters, signs, blocked, isBlocked, attempts, writersAttempts, view }: OutageFacts,
  { history }: Lookup,
): Pick<ProblemFinding, "count" | "detail"> {
  const asked = isBlocked ? failedAmong(writersAttempts) : writersAttempts.length;
  const shown = nameSymptom(signs, asked, !!view?.hasSteppedDown && !!history.habits.groups);

  // Blame unreachable peers only if they break the majority. Stalled requests need at least two.
  const isCutOff =
    outage.isCounted ||
    (blocked > (shown === "stalls" ? 1 : 0) && majorityAmong(voters, { out: blocked }) === "no");

  return {
    count: isCutOff || asked === 0 ? failedAmong(attempts) : writersAttempts.length,
    detail: isCutOff ? undefined : shown,
  };
}

/** The members that were left without a majority. */
function listAffected(
  { outage, late, out, signs, writers, isBlocked, writersAttempts }: OutageFacts,
  lookup: Lookup,
): readonly string[] {
  // List only members that complain: the others may have a leader, or may not hold this group.
  const mustComplain = (!outage.isCounted || lookup.history.groups.length > 1) && signs.length > 0;
  const running = runningAt(late, outage.from, lookup).filter(
    (name) => writers.includes(name) || !(mustComplain || out.includes(name)),
  );
  if (isBlocked) return running;

  const candidates = writers.filter((name) =>
    writersAttempts.some(({ candidate }) => candidate === name),
  );
  return ([candidates, running].find(({ length }) => length > 0) ?? writers).toSorted();
}

/** The members that can't vote because they are down or refuse connections. */
function listDown({ late, ongoing, out }: OutageFacts, lookup: Lookup): readonly string[] {
  const refusing = new Set(
    ongoing.flatMap(({ detail, members }) => (detail === "refused" ? members : [])),
  );
  return out.filter((name) => lookup.statusAt(name, late)?.life === "down" || refusing.has(name));
}

/** Whether one of the voters that were counted as lost is merely too far behind. */
function countsLaggingVoter({ outage, ongoing }: OutageFacts): boolean {
  if (!outage.isCounted) return false;
  return ongoing.some(({ kind, effect }) => kind === "behind" && effect === "no-vote");
}

/** Whether the members that neither complain nor are out are too few to have a leader. */
function affectsWholeCluster(
  { outage, late, out, writers, isBlocked, writersAttempts: { length: attempts } }: OutageFacts,
  lookup: Lookup,
): boolean {
  const { from, isCounted } = outage;
  if (isCounted) return true;

  // Candidates retry at once, so long pauses between attempts mean that lines are missing.
  const hasGaps = !isBlocked && attempts > 0 && (late - from) / attempts > NOTICE_MS;
  return !hasGaps && leavesTooFew([...writers, ...out], from, lookup);
}

/** Quotes the complaints or, if there are none, one line for each problem of a single member. */
function quoteEvidence(
  { signs, ongoing }: OutageFacts,
  lookup: Lookup,
): ProblemFinding["evidence"] {
  const evidence = evidenceOf(signs, lookup);
  return evidence.length > 0 ? evidence : ongoing.flatMap((cause) => cause.evidence.slice(0, 1));
}

/** Rule 3: only a win is the end itself. Anything else is the last complaint, or a later contact. */
function dateEnd(
  { from, until }: Outage,
  writers: readonly string[],
  causes: readonly ProblemFinding[],
  lookup: Lookup,
): ProblemFinding["ended"] {
  if (until === Infinity) return undefined;
  if (lookup.nextWin(until) === until) {
    return changeBy(until, !lookup.leadershipAt(until)?.isHearsay);
  }

  const back = during(causes, until).find((cause) => cause.until === until);
  if (back !== undefined) return back.ended;

  const isLastWord =
    during(lookup.history.views, until).some(
      (view) => writers.includes(view.member.name) && (view.endsInGap || view.until > until),
    ) ||
    between(lookup.signs("no-majority"), from, until + 1).some(({ lastAt }) => lastAt === until);
  return isLastWord ? changeBetween(until, Infinity) : changeBy(until);
}

/**
 * Rule 6: who said what, if that is all that is known. To speak of the majority takes a member list,
 * and evidence about enough of its voters.
 */
function findWitness(facts: OutageFacts, lookup: Lookup): ProblemFinding["witness"] {
  const { voters, signs, writers, writersAttempts, view } = facts;
  if (signs.length === 0 || (voters.isWhole && affectsWholeCluster(facts, lookup))) {
    return undefined;
  }

  const gaveUp = view?.hasSteppedDown === true;
  const asking = [...new Set(writersAttempts.map(({ candidate }) => candidate))];
  const symptom = nameSymptom(signs, asking.length, gaveUp && !!lookup.history.habits.groups);
  return { names: (asking.length > 0 ? asking : writers).toSorted(), symptom, gaveUp };
}
