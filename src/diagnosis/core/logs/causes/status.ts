/** Decides whether the cluster works. With many Raft groups, it has the state of its worst one. */
import {
  type ClusterState,
  STATES,
  type ClusterHealth,
  assessGroupHealth,
  type Situation,
  assessSituation,
} from "#workbench/core/stream/analysis/index.ts";
import { type Cluster, lacksLog, isTakingPart } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { censusAt, isDownOrBooting } from "../history/census.ts";
import {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  tallyAt,
} from "../history/all-groups.ts";
import { type LogHistory, historyEnd } from "../history/log-history.ts";
import { majorityAmong } from "../history/majority.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { leaderlessSince, viewsAt } from "../history/views.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import { isUndated } from "../read/log-time.ts";
import { NOTICE_MS, ONE_EVENT_MS } from "../read/times.ts";
import { diagnosisOf } from "./log-problems.ts";

export interface LogStatus {
  readonly cluster: Cluster;
  /** Who leads and what is wrong. With many groups, this describes the metadata group. */
  readonly situation: Situation;
  readonly groups?: GroupsHealth | undefined;
  /** The current members whose logs are certainly missing. */
  readonly missing: readonly string[];
  /** The members that report having no leader. Like `justStarted`, set only if nobody leads. */
  readonly leaderlessMembers?: LeaderlessMembers | undefined;
  readonly justStarted?: readonly string[];
  /** The logs hold only the members' starts, and end before an election is due. */
  readonly isStarting?: boolean;
  /** The members that have started again since they crashed. */
  readonly restarted?: readonly string[];
}

export function statusAt(history: LogHistory, problems: readonly Problem[], at: number): LogStatus {
  const cluster = censusAt(history, at);
  const { allGroups } = history;
  const ongoing = problems.filter(({ until }) => until === undefined);
  const situation = assessSituation(cluster, { ongoing });
  const present = history.members.filter(({ name }) => cluster.nodes.has(name));
  const writers = present.flatMap(({ name, files }) => (files.length > 0 ? name : []));

  return {
    cluster,
    situation,
    missing: present.flatMap(({ name, files }) =>
      files.length > 0 || possibleWriters(history).has(name) ? [] : name,
    ),
    restarted: writers.filter((name) => hasRestarted(name, history)),
    ...(situation.leaders.length === 0 && {
      leaderlessMembers: leaderlessMembersIn(history, cluster, ongoing),
      justStarted: writers.filter((name) => hasOnlyStarted(name, history)),
      isStarting: problems.length === 0 && endsBeforeFirstTimeout(history, at),
    }),
    groups: allGroups && assessAllGroups(allGroups, tallyAt(allGroups, at), cluster, ongoing),
  };
}

/** Ranks a cluster by its final state, then by whether a problem lasts. Lower is worse. */
export function healthRankOf(history: LogHistory): number {
  const { problems } = diagnosisOf(history);
  const { groups, situation } = statusAt(history, problems, historyEnd(history));
  const isCalm = problems.every(({ until }) => until !== undefined);
  return 2 * STATES.indexOf((groups ?? situation).state) + Number(isCalm);
}

export interface GroupsHealth {
  readonly groups: AllGroups;
  readonly tally: GroupTally;
  readonly state: ClusterState;
  readonly since: number | undefined;
  readonly metadata: ClusterHealth | undefined;
  /** The groups that have no known leader and have probably lost their majority. */
  readonly withoutMajority: readonly GroupChange[];
  /** Why the cluster can't be called healthy even if every group has a leader. */
  readonly doubt: "ends soon" | "one server" | undefined;
}

/**
 * Works out the state of a cluster with many groups. `cluster` has the servers, with their roles in
 * the metadata group. The `ongoing` problems have their causes first.
 */
export function assessAllGroups(
  groups: AllGroups,
  tally: GroupTally,
  cluster: Cluster,
  ongoing: readonly Problem[],
): GroupsHealth {
  const { none, unknown } = tally;
  const { hasMetadata, untriedFrom = Infinity } = groups;
  const wins = [...tally.led.values()].flat().map(({ at }) => at);

  // Problems of the metadata group or of the servers affect all groups.
  const shared = ongoing.filter(({ kind }) => kind !== "no-majority" || none.length === 0);
  const metadata = hasMetadata ? assessGroupHealth(cluster, shared) : undefined;
  const writers = [...cluster.nodes.values()].filter((node) => !lacksLog(node));
  const alone = hasMetadata || writers.length > 1 ? undefined : "one server";
  const doubt = wins.some((at) => at >= untriedFrom) ? "ends soon" : alone;
  const withoutMajority = findWithoutMajority(unknown, groups, cluster, ongoing);
  const found = { groups, tally, metadata, doubt, withoutMajority } as const;
  if (cluster.origin?.inconclusive) return { ...found, state: "unknown", since: undefined };

  const states = new Set([
    ...(metadata ? [metadata.state] : shared.map(({ effect }) => effect)),
    none.length > 0 && "no-leader",
    (unknown.length > 0 || wins.length === 0 || doubt !== undefined) && "unknown",
    wins.length > 0 && ongoing.length > 0 && "degraded",
  ]);

  const state = STATES.find((each) => states.has(each)) ?? "healthy";
  const [first] = (none.length > 0 ? none : unknown).toSorted((a, b) => a.at - b.at);

  // A healthy cluster has been so since the last group got its leader, or the last problem ended.
  const ends = [...wins, ...groups.problems.flatMap(({ until }) => until ?? [])];
  const calm = state === "healthy" ? ends.reduce((a, b) => Math.max(a, b)) : undefined;
  return { ...found, state, since: first?.at ?? ongoing[0]?.from ?? calm };
}

/**
 * Rule 6: picks the groups that have too many of their servers down for a majority. A replica may
 * have moved without a log line, so this applies only while the servers lack a majority too.
 */
function findWithoutMajority(
  leaderless: readonly GroupChange[],
  { holders }: AllGroups,
  { nodes }: Cluster,
  ongoing: readonly Problem[],
): readonly GroupChange[] {
  if (!ongoing.some(({ kind, effect }) => kind === "no-majority" && effect === "no-leader")) {
    return [];
  }
  return leaderless.filter(({ group }) => {
    const own = [...(holders.get(group) ?? [])];
    const out = own.filter((name) => isDownOrBooting(nodes.get(name))).length;
    return majorityAmong({ count: own.length, isWhole: false }, { out }) === "no";
  });
}

interface LeaderlessMembers {
  readonly names: readonly string[];
  /** The time since which none of these members has had a leader. */
  readonly since: number;
  /** When the last of them logged its loss. Its complaints may date `since` earlier. */
  readonly lostAt: number;
  /** A log shows the loss of the leader, so the outage did not begin before `since`. */
  readonly isSeen: boolean;
  /** The logs would not show a later win, so the lack of a leader is known only at `since`. */
  readonly isMoment?: boolean;
  /** The lines suggest that there is no leader, but don't say so. */
  readonly isProbable?: boolean;
  /** There is one such member, and its member list has no other voter. */
  readonly isSole: boolean;
}

/** The running members that last logged having no leader. Undefined if there are none. */
function leaderlessMembersIn(logs: LogHistory, cluster: Cluster, ongoing: readonly Problem[]) {
  const views = viewsAt(logs, historyEnd(logs));
  // Some systems log only failed elections, so count those too. Ignore stalled requests, which a
  // slow leader also causes.
  const stuck = ongoing.find(({ kind }) => kind === "no-majority");
  const from = stuck && views.length + logs.leaders.length === 0 ? stuck.from : Infinity;
  const said = logs.signs.filter(
    ({ sign, lastAt }) => sign.kind === "no-majority" && sign.detail !== "stalls" && lastAt >= from,
  );
  const writers = logs.members.filter(({ name }) => said.some(({ by }) => by === name));
  const news = logs.signs.findLast(({ sign }) => sign.kind === "leads" && sign.needsNoLeader);
  const hasHeard = news !== undefined && logs.leaders.length === 0 && stuck === undefined;

  const running = [...views, ...writers.map((member) => ({ member, from }))].filter((view) => {
    const node = cluster.nodes.get(view.member.name);
    return node && isTakingPart(node) === "yes" && !(hasHeard && news.at >= view.from);
  });
  if (running.length === 0) return undefined;

  const lostAt = Math.max(...running.map((view) => view.from));
  const names = [...new Set(running.map(({ member }) => member.name))];
  // One loss has one time, so this is worked out as for its problem.
  const since = stuck ? leaderlessSince(names, stuck.from, logs) : lostAt;
  const sole = logs.signs.findLast(
    ({ sign, by }) => sign.detail === "sole voter" && by === names[0],
  );

  return {
    names,
    since,
    lostAt,
    isProbable: said.length > 0 && said.every(({ sign }) => sign.needsNoLeader),
    isMoment: stuck === undefined && logs.facts.every(({ fact }) => fact.type !== "role"),
    isSole: names.length === 1 && sole !== undefined && sole.lastAt >= lostAt,
    isSeen: views.some((view) => Math.abs(view.from - since) <= ONE_EVENT_MS && view.isSeen),
  };
}

/**
 * Rules 7 and 8: whether the logs end between the members' starts and the first election timeout.
 * Having no leader is normal then.
 */
function endsBeforeFirstTimeout(history: LogHistory, at: number): boolean {
  const { coverage, leaders, elections, facts, warnings } = history;
  if (isUndated(at) || coverage.size === 0 || leaders.length + elections.length > 0) return false;

  const isNew = [...coverage.values()].every(
    ({ timeRanges: [run, second] }) =>
      run?.beginsWithStart === true && second === undefined && at - run.from < NOTICE_MS,
  );

  return (
    isNew &&
    facts.every(
      ({ fact }) => fact.type !== "trouble" && (fact.role ?? "follower") === "follower",
    ) &&
    !warnings.some(({ isFatal }) => isFatal)
  );
}

/**
 * Whether the member has logged no role since its start, so that its Raft may not be running yet.
 */
function hasOnlyStarted(name: string, { facts }: LogHistory): boolean {
  const last = facts.findLast(
    ({ owner, fact }) => owner.name === name && /^(?:role|follows|started)$/.test(fact.type),
  );
  return last?.fact.type === "started";
}

/** Whether the member has started since its last crash, even if it has not rejoined the cluster. */
function hasRestarted(name: string, { signs, facts, turned }: LogHistory): boolean {
  const crash = signs.findLast(
    ({ by, sign }) => by === name && (sign.kind === "crash" || sign.isFatal),
  );
  const start =
    crash && facts.findLast(({ owner, fact }) => owner.name === name && fact.type === "started");
  if (crash === undefined || start === undefined) return false;
  // Times in pasted lines may go backwards, so check the order of the lines too.
  const isAbove = start.file === crash.file && placeIn(turned, start) < placeIn(turned, crash);
  return start.at > crash.lastAt && !isAbove;
}
