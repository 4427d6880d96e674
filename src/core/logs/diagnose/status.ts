/** Decides whether the cluster works. With many Raft groups, it has the state of its worst one. */
import {
  type ClusterState,
  STATES,
  type Standing,
  standingOfGroup,
} from "../../stream/analysis/index.ts";
import { type Cluster, lacksLog } from "../../stream/cluster/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";
import { type Census, censusAt } from "../history/census.ts";
import { type AllGroups, type GroupTally, tallyAt } from "../history/all-groups.ts";
import type { LogHistory } from "../history/log-history.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { type Witnesses, hasOnlyStarted, hasRestarted, witnessesIn } from "./last-words.ts";

export interface LogStatus extends Census {
  /** With many groups, that of the metadata group. */
  readonly standing: Standing;
  readonly groups?: GroupsStanding | undefined;
  /** The present members that certainly have no log. */
  readonly missing: readonly string[];
  /** These two are known only while no member leads. */
  readonly witnesses?: Witnesses | undefined;
  readonly justStarted?: readonly string[];
  /** Those that have started again since they crashed. */
  readonly restarted?: readonly string[];
}

export function statusAt(history: LogHistory, problems: readonly Problem[], at: number): LogStatus {
  const [census, { allGroups }] = [censusAt(history, at), history];
  const lasting = problems.filter(({ until }) => until === undefined);
  const standing = standingOfGroup(census.cluster, lasting);
  const present = history.members.filter(({ name }) => census.cluster.nodes.has(name));
  const writers = present.flatMap(({ name, files }) => (files.length > 0 ? name : []));
  return {
    ...census,
    standing,
    missing: present.flatMap(({ name, files }) =>
      files.length > 0 || possibleWriters(history).has(name) ? [] : name,
    ),
    restarted: writers.filter((name) => hasRestarted(name, history)),
    ...(standing.leaders.length === 0 && {
      witnesses: witnessesIn(history, census.cluster, lasting),
      justStarted: writers.filter((name) => hasOnlyStarted(name, history)),
    }),
    groups:
      allGroups && groupsStandingOf(allGroups, tallyAt(allGroups, at), census.cluster, lasting),
  };
}

export interface GroupsStanding {
  readonly groups: AllGroups;
  readonly tally: GroupTally;
  readonly state: ClusterState;
  readonly since: number | undefined;
  readonly metadata: Standing | undefined;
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
  const [{ none, unknown }, { hasMetadata, untriedFrom = Infinity }] = [tally, groups];
  const wins = [...tally.led.values()].flat().map(({ at }) => at);
  // All groups depend on the metadata group, or else on most of the servers.
  const shared = lasting.filter(({ kind }) => kind !== "no-majority" || none.length === 0);
  const metadata = hasMetadata ? standingOfGroup(cluster, shared) : undefined;
  const writers = [...cluster.nodes.values()].filter((node) => !lacksLog(node));
  const alone = hasMetadata || writers.length > 1 ? undefined : "one server";
  const doubt = wins.some((at) => at >= untriedFrom) ? "ends soon" : alone;
  const found = { groups, tally, metadata, doubt } as const;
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
