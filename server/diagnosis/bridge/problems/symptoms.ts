/** Finds what is wrong in any cluster from the facts of its members. */
import { sidesOf } from "../../../../src/core/problems/index.ts";
import {
  Churn,
  Commits,
  HANDOVER_MS,
  isFarBehind,
} from "../../../../src/core/history/findings/index.ts";
import { GapTrend } from "../../../../src/core/stream/replicated-log/index.ts";
import { REPLICATION_TIMEOUT_MS } from "../../../../src/core/stream/observer/index.ts";
import type { Evidence, FailingLink, Sides } from "../../../../src/core/stream/protocol/index.ts";
import { type ClusterFacts, type MemberFacts, type Symptom, isLeader } from "../cluster-facts.ts";

/** Wait this long before reporting, to ignore normal elections and slow requests. */
export const HOLD_MS = 3_000;
/** A member that was added needs this long to start. */
const JOIN_MS = 5_000;
/** Longer than an election takes. NATS's timeouts end after 9 s. */
const electionMs = ({ program }: ClusterFacts): number => (program === "nats" ? 12_000 : 5_000);

/** `answered`: the ids of all that have ever answered us. */
export function symptomsOf(
  facts: ClusterFacts,
  answered: ReadonlySet<string>,
  partitions: readonly Symptom[],
): readonly Symptom[] {
  const { members, symptoms: own = [] } = facts;
  if (isBlind(facts)) return [...own, noAnswer(members)];
  const explained = explainedIn(facts);
  const apart = new Set(partitions.flatMap((each) => each.members));
  const isSplit = own.some(({ kind }) => kind === "split-brain");
  const split = isSplit ? [] : splitBrain(facts);
  const sides = split.flatMap((each) => each.members);
  const ofMembers = members
    .filter(({ id }) => !explained.has(id) && !sides.includes(id))
    .filter((member) => !apart.has(member.id) || !answers(member))
    .flatMap((member) => troubleOf(member, members, answered.has(member.id)) ?? []);
  return [
    ...own,
    ...(isSplit ? [] : partitions),
    ...ofMembers,
    ...split,
    ...(isSplit || sides.length > 0 ? [] : noMajority(facts)),
  ];
}

export function isBlind({ members }: ClusterFacts): boolean {
  return members.length > 0 && !members.some(answers);
}

/** The members whose loss has a known cause. */
function explainedIn({ symptoms = [] }: ClusterFacts): ReadonlySet<string> {
  return new Set(symptoms.filter(explainsLoss).flatMap(({ members }) => members));
}

function explainsLoss({ kind }: Symptom): boolean {
  return kind === "other-cluster" || kind === "certificate" || kind === "disk-full";
}

export function answers({ silent }: MemberFacts): boolean {
  return silent === undefined;
}

function isLost({ condition }: MemberFacts): boolean {
  return condition === "down" || condition === "isolated";
}

export function memberEvidence(member: MemberFacts): Evidence[] {
  const { name, id, settings, silent, leaderless, remark } = member;
  const text = silent ?? leaderless ?? remark;
  return text === undefined ? [] : [{ text, note: settings?.clientUrl ?? (name || id) }];
}

/** We may be the ones who are cut off, so `standingOf` draws no conclusion from it. */
function noAnswer(members: readonly MemberFacts[]): Symptom {
  return {
    kind: "unreachable",
    topic: "all",
    detail: "all",
    members: members.map(({ id }) => id),
    confidence: "proven",
    evidence: members.flatMap(memberEvidence),
    holdMs: HOLD_MS,
  };
}

function troubleOf(
  member: MemberFacts,
  members: readonly MemberFacts[],
  hasAnswered: boolean,
): Symptom | undefined {
  const { id, condition, silent, fault } = member;
  if (member.hasNotJoined !== true && silent === undefined && !isLost(member)) return undefined;
  const common = { members: [id], evidence: memberEvidence(member), confidence: "proven" } as const;
  if (member.hasNotJoined === true && condition !== "running")
    return { ...common, kind: "not-joined", detail: "listed", holdMs: JOIN_MS };
  const leader = members.find((other) => other !== member && isLeader(other));
  const lost = { ...common, kind: "unreachable", holdMs: HOLD_MS } as const;
  const linkFrom = (from: MemberFacts): FailingLink[] =>
    answers(from) ? [{ from: from.id, to: id }] : [];
  const witnesses = leader === undefined ? members : [leader];
  if (condition === "down")
    return { ...lost, detail: fault ?? "down", links: witnesses.flatMap(linkFrom) };
  if (condition === "isolated") {
    // Those who answer may be all that is left.
    if (leader === undefined && answers(member) && !members.every(answers)) return undefined;
    // One that has just started seems cut off too, which says nothing about the time before.
    const own = answers(member) && { key: `cut off ${id}` };
    return { ...lost, ...own, detail: "cut off", links: leader ? linkFrom(leader) : [] };
  }
  if (condition === "running" || isLeader(member)) return undefined;
  if (member.isLostToLeader && leader)
    return { ...lost, detail: "no reports", others: [leader.id], links: linkFrom(leader) };
  // We may never have had a route to it, or its address.
  if (!hasAnswered && (leader !== undefined || fault === undefined)) return undefined;
  return { ...lost, detail: "unanswered", effect: "risk", confidence: "probable" };
}

/** A leader that was deposed steps down within an election timeout or two. */
function splitBrain(facts: ClusterFacts): readonly Symptom[] {
  const leaders = facts.members.filter((member) => answers(member) && isLeader(member));
  if (leaders.length < 2) return [];
  const evidence = leaders.map(({ name, term }) => ({
    text: `role: leader${term === undefined ? "" : `, term: ${term}`}`,
    note: name,
  }));
  const members = leaders.map(({ id }) => id);
  const isExplained = facts.symptoms?.some(
    ({ kind, members: [id = ""], from = facts.at }) =>
      (kind === "other-cluster" || kind === "forced-cluster") &&
      members.includes(id) &&
      facts.at - from < electionMs(facts),
  );
  const holdMs = isExplained === true ? 0 : electionMs(facts);
  return [{ kind: "split-brain", members, confidence: "proven", evidence, holdMs }];
}

function noMajority(facts: ClusterFacts): readonly Symptom[] {
  const voters = facts.members.filter(({ learner }) => !learner);
  const leaderless = voters.filter((member) => member.leaderless !== undefined);
  const isProven = voters.length > 0 && 2 * voters.filter(isLost).length >= voters.length;
  if (!isProven && (leaderless.length === 0 || facts.members.some(isLeader))) return [];
  const left = voters.filter(answers);
  const unled = voters.filter((member) => isLost(member) || leaderless.includes(member));
  // Whether they can't reach each other or refuse to lead is not known.
  const isEnough = !isProven && 2 * left.length > voters.length;
  const detail = `no election succeeds, with ${left.length} of ${voters.length} voters running`;
  return [
    {
      kind: "no-majority",
      members: [],
      others: left.map(({ id }) => id),
      // Those that we can't ask may have a leader.
      effect: 2 * unled.length >= voters.length ? undefined : "risk",
      detail: isEnough ? detail : undefined,
      confidence: isProven ? "proven" : "probable",
      evidence: [...leaderless, ...voters.filter((member) => !answers(member))].flatMap(
        memberEvidence,
      ),
      holdMs: isProven ? HOLD_MS : electionMs(facts),
    },
  ];
}

// Makes one problem of the members that are cut off together, and names the sides.

/** The members of one side notice a cut within this time of each other. */
const TOGETHER_MS = 15_000;
/** The work grows with the square of the members. */
const MEMBERS_LIMIT = 64;

export function createPartitionWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  let held: { symptom: Symptom; readonly since: number; seenAt: number } | undefined;
  return (facts) => {
    const { at } = facts;
    const explained = explainedIn(facts);
    const members = facts.members.filter(({ id }) => !explained.has(id));
    const found = members.length > MEMBERS_LIMIT ? undefined : partitionOf(members);
    if (held !== undefined && at - held.seenAt > HOLD_MS) held = undefined;
    const before = held?.symptom.members ?? [];
    const now = found?.members ?? [];
    const hasMore = now.some((id) => !before.includes(id));
    const hasAll = found !== undefined && before.every((id) => now.includes(id));
    if (held !== undefined && held.seenAt - held.since >= HOLD_MS) {
      // A partition outlasts the leader, and its members come back one after the other.
      const isLed = members.some(isLeader);
      const apart = members.filter(
        (member) => before.includes(member.id) && isStillApart(member, before, isLed),
      );
      if (apart.length > 0 && !(hasMore && isLed)) {
        if (apart.length === before.length) held.seenAt = at;
        return [withSilentLast(held.symptom, members)];
      }
    }
    if (found === undefined) return [];
    const since = held && hasAll && at - held.since < TOGETHER_MS ? held.since : at;
    held = { symptom: { ...found, key: `partition ${since}` }, since, seenAt: at };
    return [held.symptom];
  };
}

/** The next step is to try the first member of a side. */
function withSilentLast(symptom: Symptom, members: readonly MemberFacts[]): Symptom {
  const rank = (id: string): number =>
    Number(members.some((each) => each.id === id && !answers(each)));
  return {
    ...symptom,
    sides: symptom.sides?.map((side) => side.toSorted((a, b) => rank(a) - rank(b))),
  };
}

function isStillApart(member: MemberFacts, side: readonly string[], isLed: boolean): boolean {
  const { condition, leaderless, hears = [] } = member;
  if (!answers(member)) return false;
  if (condition === "isolated") return true;
  return leaderless !== undefined && (isLed || hears.every((id) => side.includes(id)));
}

function partitionOf(members: readonly MemberFacts[]): Symptom | undefined {
  const running = members.filter((each) => answers(each) || each.condition === "running");
  const leader = running.find((each) => isLeader(each) && each.condition !== "isolated");
  const lost = running.flatMap(({ id: from, lost: ids = [] }) => ids.map((to) => ({ from, to })));
  const byLinks = members.some(isLeader) ? undefined : sidesOf(idsOf(running), lost);
  // Without a leader, those who answer may be all that is left.
  const found = byLinks ?? (leader || members.every(answers) ? reportedSides(running) : undefined);
  if (found === undefined) return undefined;
  const sides = found.map((side) => idsOf(running).filter((id) => side.includes(id)));
  const apart = sides.slice(0, -1).flat();
  const links: readonly FailingLink[] = leader
    ? apart.map((to) => ({ from: leader.id, to }))
    : lost;
  return {
    kind: "unreachable",
    detail: "cut off",
    members: apart,
    sides,
    links,
    confidence: "proven",
    evidence: running.filter(({ id }) => apart.includes(id)).flatMap(memberEvidence),
    holdMs: HOLD_MS,
  };
}

/** Those that are isolated, and the rest; unless messages are known to pass between them. */
function reportedSides(running: readonly MemberFacts[]): Sides | undefined {
  const apart = idsOf(running.filter(({ condition }) => condition === "isolated"));
  const rest = running.filter(({ id }) => !apart.includes(id));
  const following = rest.filter(({ leaderless }) => leaderless === undefined);
  const isHeard = following.some(({ hears }) => hears?.some((id) => apart.includes(id)));
  if (apart.length === 0 || following.length === 0 || isHeard) return undefined;
  return [apart, idsOf(following)];
}

function idsOf(members: readonly MemberFacts[]): readonly string[] {
  return members.map(({ id }) => id);
}

// Finds followers that run but are far behind, by how long they have lacked committed entries.

/** Polled figures trail by a few entries even in a sound cluster, so those get more time. */
const FEW = { entries: 100, patienceMs: 15_000 };
/** RabbitMQ's figures of a member may be this old. */
const FIGURES_AGE_MS = 10_000;

export function createLagWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  const commits = new Commits<number>();
  /** Since when the leader has reported a lag of each member without a break. */
  let laggingSince: ReadonlyMap<string, number> = new Map();
  /** The recent gaps of each member that lacks entries. */
  let trends: ReadonlyMap<string, GapTrend> = new Map();
  return ({ at, members, program }) => {
    const earlierTrends = trends;
    const presentTrends = new Map<string, GapTrend>();
    trends = presentTrends;
    const lagging = members.filter(({ lag }) => lag !== undefined);
    laggingSince = new Map(lagging.map(({ id }) => [id, laggingSince.get(id) ?? at]));
    const [leader, second] = members.filter(isLeader);
    if (leader === undefined || second !== undefined) return [];
    const indexes = members.filter(answers).map(({ commitIndex = 0 }) => commitIndex);
    const committed = leader.writes ?? Math.max(0, ...indexes);
    commits.add({ index: committed, time: at });
    const gaining = new Set<Symptom>();
    const behind = members.flatMap((member): readonly Symptom[] => {
      const position = member === leader ? undefined : knownPosition(member, leader, committed);
      if (position === undefined || position.has >= committed) return [];
      const { has, text } = position;
      const trend = earlierTrends.get(member.id) ?? new GapTrend();
      presentTrends.set(member.id, trend);
      const isGaining = trend.add({ at, entries: committed - has });
      const lacked = commits.firstLacked(has);
      const since = Math.max(lacked?.time ?? at, laggingSince.get(member.id) ?? -Infinity);
      const lateMs = at - since - (program === "rabbitmq" ? FIGURES_AGE_MS : 0);
      const patienceMs = committed - has < FEW.entries ? FEW.patienceMs : REPLICATION_TIMEOUT_MS;
      if (lateMs < patienceMs && !isFarBehind(has, committed)) return [];
      const about = { members: [member.id], amount: committed - has, holdMs: HOLD_MS };
      const evidence = [{ text, note: `${member.name}, whose leader is ${leader.name}` }];
      const symptom: Symptom = { kind: "behind", ...about, confidence: "proven", evidence };
      if (isGaining) gaining.add(symptom);
      return [symptom];
    });
    // A member that catches up is no problem, unless commits may have to wait for it.
    const areOthersWell = members.every(answers) && 2 * behind.length < members.length;
    return areOthersWell ? behind.filter((symptom) => !gaining.has(symptom)) : behind;
  };
}

/** How much of the log a running member is known to have. */
export function knownPosition(
  member: MemberFacts,
  leader: MemberFacts,
  committed: number,
): { readonly has: number; readonly text: string } | undefined {
  const { id, condition, lag, term, lastLogIndex, commitIndex } = member;
  const runs = condition === "running" || (condition === undefined && answers(member));
  if (!runs) return undefined;
  if (lag !== undefined) return { has: committed - lag, text: `current: false, lag: ${lag}` };
  const match = answers(leader) ? leader.progress?.get(id)?.match : undefined;
  // Figures without a term are old ones.
  const own = answers(member) && term !== undefined ? (lastLogIndex ?? commitIndex) : undefined;
  if (match === undefined && own === undefined) return undefined;
  const has = Math.max(match ?? 0, own ?? 0);
  return { has, text: `${has === match ? "match" : "index"}: ${has}, commit: ${committed}` };
}

// Tells the changes of leader from handovers and crashes, which polls show only indirectly.

/** By then a leader that handed over follows its successor, or has stopped. */
const FOLLOWS_MS = 1_000;

interface LeaderChange {
  readonly at: number;
  readonly before: MemberFacts;
  readonly after: MemberFacts;
}

export function createChurnWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  let last: MemberFacts | undefined;
  let lostAt: number | undefined;
  /** So quick that it may be a handover. */
  let quick: LeaderChange | undefined;
  let recent: readonly LeaderChange[] = [];
  let hasStopped = false;
  const churn = new Churn();

  const count = (change: LeaderChange): void => {
    recent = [...recent.slice(-1), change];
    churn.add({ begin: change.at, uuid: change.after.id, former: change.before.id });
  };
  const follow = ({ at, members }: ClusterFacts): void => {
    const [leader] = members.filter(isLeader).toSorted((a, b) => (b.term ?? 0) - (a.term ?? 0));
    const isSame = leader?.id === last?.id;
    const former = members.find(({ id }) => id === last?.id);
    hasStopped ||= former === undefined || former.fault === "refused";
    // The others name a leader that has failed until their election timeouts end.
    if (leader === undefined || (isSame && last?.silent === undefined && !answers(leader))) {
      lostAt ??= at;
      return;
    }
    if (last !== undefined && !isSame && !hasStopped) {
      const change = { at, before: last, after: leader };
      if (at - (lostAt ?? at) >= HANDOVER_MS) count(change);
      else quick = change;
    }
    last = leader;
    lostAt = undefined;
    hasStopped = false;
  };
  return (facts) => {
    const { at, members } = facts;
    if (quick !== undefined) {
      const { before, after } = quick;
      const former = members.find(({ id }) => id === before.id);
      if (former === undefined || hasGivenWay(former)) quick = undefined;
      else if (at - quick.at >= FOLLOWS_MS) {
        if (members.some((member) => member.id === after.id && isLeader(member))) count(quick);
        quick = undefined;
      }
    }
    if (members.some(answers)) follow(facts);
    else last = undefined;
    const newest = recent.at(-1);
    churn.advance(at);
    const run = churn.findings.find(({ until }) => until === undefined);
    if (run === undefined || newest === undefined) return [];
    const evidence = recent.map(({ at, before, after }) => ({
      text: `leader: ${after.name}`,
      note: `after ${before.name}`,
      at,
    }));
    const times = {
      from: run.from,
      count: run.count,
      lastAt: newest.at,
      forMs: newest.at - run.from,
    };
    return [{ kind: "churn", members: [], confidence: "proven", evidence, ...times }];
  };
}

function hasGivenWay(former: MemberFacts): boolean {
  if (!answers(former)) return former.fault !== "timed out" || former.condition === "running";
  return former.role === "follower" && former.leaderless === undefined;
}
