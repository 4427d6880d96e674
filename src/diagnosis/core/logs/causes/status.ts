/** Decides whether the cluster works. With many Raft groups, it has the state of its worst one. */
import {
  type ClusterState,
  STATES,
  type Standing,
  standingOfGroup,
  type Situation,
  situationOf,
} from "../../../../core/stream/analysis/index.ts";
import { type Cluster, lacksLog, isTakingPart } from "../../../../core/stream/cluster/index.ts";
import type { Problem } from "../../../../core/stream/protocol/index.ts";
import { censusAt } from "../history/census.ts";
import {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  tallyAt,
} from "../history/all-groups.ts";
import { type LogHistory, historyEnd } from "../history/log-history.ts";
import { majorityAmong } from "../history/majority.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { viewsAt } from "../history/views.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import { isUndated } from "../read/log-time.ts";
import { NOTICE_MS } from "../read/times.ts";
import { diagnosisOf } from "./log-problems.ts";

export interface LogStatus {
  readonly cluster: Cluster;
  /** With many groups, that of the metadata group. */
  readonly standing: Situation;
  readonly groups?: GroupsStanding | undefined;
  /** The present members that certainly have no log. */
  readonly missing: readonly string[];
  /** These two are known only while no member leads. */
  readonly witnesses?: Witnesses | undefined;
  readonly justStarted?: readonly string[];
  /** The logs hold only the members' starts, and end before an election is due. */
  readonly isStarting?: boolean;
  /** Those that have started again since they crashed. */
  readonly restarted?: readonly string[];
}

export function statusAt(history: LogHistory, problems: readonly Problem[], at: number): LogStatus {
  const cluster = censusAt(history, at);
  const { allGroups } = history;
  const lasting = problems.filter(({ until }) => until === undefined);
  const standing = situationOf(cluster, { lasting });
  const present = history.members.filter(({ name }) => cluster.nodes.has(name));
  const writers = present.flatMap(({ name, files }) => (files.length > 0 ? name : []));
  return {
    cluster,
    standing,
    missing: present.flatMap(({ name, files }) =>
      files.length > 0 || possibleWriters(history).has(name) ? [] : name,
    ),
    restarted: writers.filter((name) => hasRestarted(name, history)),
    ...(standing.leaders.length === 0 && {
      witnesses: witnessesIn(history, cluster, lasting),
      justStarted: writers.filter((name) => hasOnlyStarted(name, history)),
      isStarting: problems.length === 0 && endsBeforeFirstTimeout(history, at),
    }),
    groups: allGroups && groupsStandingOf(allGroups, tallyAt(allGroups, at), cluster, lasting),
  };
}

/** Lower is worse: by the state at the end, and then by whether a problem lasts. */
export function healthRankOf(history: LogHistory): number {
  const { problems } = diagnosisOf(history);
  const { groups, standing } = statusAt(history, problems, historyEnd(history));
  const isCalm = problems.every(({ until }) => until !== undefined);
  return 2 * STATES.indexOf((groups ?? standing).state) + Number(isCalm);
}

export interface GroupsStanding {
  readonly groups: AllGroups;
  readonly tally: GroupTally;
  readonly state: ClusterState;
  readonly since: number | undefined;
  readonly metadata: Standing | undefined;
  /** Those of the groups without a known leader that have probably lost their majority. */
  readonly stranded: readonly GroupChange[];
  /** Why leaders for all groups don't show that the cluster is healthy. */
  readonly doubt: "ends soon" | "one server" | undefined;
}

/** `cluster`: the servers, with their roles in the metadata group. `lasting`: causes first. */
export function groupsStandingOf(
  groups: AllGroups,
  tally: GroupTally,
  cluster: Cluster,
  lasting: readonly Problem[],
): GroupsStanding {
  const { none, unknown } = tally;
  const { hasMetadata, untriedFrom = Infinity } = groups;
  const wins = [...tally.led.values()].flat().map(({ at }) => at);
  // All groups depend on the metadata group, or else on most of the servers.
  const shared = lasting.filter(({ kind }) => kind !== "no-majority" || none.length === 0);
  const metadata = hasMetadata ? standingOfGroup(cluster, shared) : undefined;
  const writers = [...cluster.nodes.values()].filter((node) => !lacksLog(node));
  const alone = hasMetadata || writers.length > 1 ? undefined : "one server";
  const doubt = wins.some((at) => at >= untriedFrom) ? "ends soon" : alone;
  const stranded = strandedAmong(unknown, groups, cluster, lasting);
  const found = { groups, tally, metadata, doubt, stranded } as const;
  if (cluster.origin?.inconclusive) return { ...found, state: "unknown", since: undefined };
  const states = new Set([
    ...(metadata ? [metadata.state] : shared.map(({ effect }) => effect)),
    none.length > 0 && "no-leader",
    (unknown.length > 0 || wins.length === 0 || doubt !== undefined) && "unknown",
    wins.length > 0 && lasting.length > 0 && "degraded",
  ]);
  const state = STATES.find((each) => states.has(each)) ?? "healthy";
  const [first] = (none.length > 0 ? none : unknown).toSorted((a, b) => a.at - b.at);
  // It has been healthy since the last group got its leader, or the last problem ended.
  const ends = [...wins, ...groups.problems.flatMap(({ until }) => until ?? [])];
  const calm = state === "healthy" ? ends.reduce((a, b) => Math.max(a, b)) : undefined;
  return { ...found, state, since: first?.at ?? lasting[0]?.from ?? calm };
}

/**
 * Rule 6: the servers that are down count against the groups that they hold. A replica may have
 * moved without a line, so this is said only while the servers as a whole lack a majority too.
 */
function strandedAmong(
  leaderless: readonly GroupChange[],
  { holders }: AllGroups,
  { nodes }: Cluster,
  lasting: readonly Problem[],
): readonly GroupChange[] {
  if (!lasting.some(({ kind, effect }) => kind === "no-majority" && effect === "no-leader"))
    return [];
  return leaderless.filter(({ group }) => {
    const own = [...(holders.get(group) ?? [])];
    const out = own.filter((name) => nodes.get(name)?.isInactive).length;
    return majorityAmong({ count: own.length, isWhole: false }, { out }) === "no";
  });
}

interface Witnesses {
  readonly names: readonly string[];
  /** Since when none of them has had a leader. */
  readonly since: number;
  /** A log shows that it had one before. */
  readonly isSeen: boolean;
  /** Only a warning says so, among lines that would show no win. */
  readonly isMoment?: boolean;
  /** Its lines only fit that, and don't say it. */
  readonly isProbable?: boolean;
  /** It is the only voter of its member list. */
  readonly isSole: boolean;
}

/** Undefined if no running member's last word is that it has no leader. */
function witnessesIn(logs: LogHistory, cluster: Cluster, lasting: readonly Problem[]) {
  const views = viewsAt(logs, historyEnd(logs));
  // Some systems log only that their elections fail. A request that stalls may have a slow leader.
  const stuck = lasting.find(({ kind }) => kind === "no-majority");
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
  const since = Math.max(...running.map((view) => view.from));
  const names = [...new Set(running.map(({ member }) => member.name))];
  const sole = logs.signs.findLast(
    ({ sign, by }) => sign.detail === "sole voter" && by === names[0],
  );
  return {
    names,
    since,
    isProbable: said.length > 0 && said.every(({ sign }) => sign.needsNoLeader),
    isMoment: stuck === undefined && logs.facts.every(({ fact }) => fact.type !== "role"),
    isSole: names.length === 1 && sole !== undefined && sole.lastAt >= since,
    isSeen: views.some((view) => view.from === since && view.isSeen),
  };
}

/** Rules 7 and 8: nobody leads until the first election timeout has passed, and that is no fault. */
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

/** Every member begins as a follower, but its Raft may not have come that far. */
function hasOnlyStarted(name: string, { facts }: LogHistory): boolean {
  const last = facts.findLast(
    ({ owner, fact }) => owner.name === name && /^(?:role|follows|started)$/.test(fact.type),
  );
  return last?.fact.type === "started";
}

/** A crash lasts until the member is back in the cluster, but its process may already run again. */
function hasRestarted(name: string, { signs, facts, turned }: LogHistory): boolean {
  const crash = signs.findLast(
    ({ by, sign }) => by === name && (sign.kind === "crash" || sign.isFatal),
  );
  const start =
    crash && facts.findLast(({ owner, fact }) => owner.name === name && fact.type === "started");
  if (crash === undefined || start === undefined) return false;
  // The times of pasted lines may go back.
  const isAbove = start.file === crash.file && placeIn(turned, start) < placeIn(turned, crash);
  return start.at > crash.lastAt && !isAbove;
}
