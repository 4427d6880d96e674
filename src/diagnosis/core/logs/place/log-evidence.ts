/** The result of the stage `place`: who wrote each line, and when. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { Habits } from "../read/log-fact.ts";
import type { LinePlace, LoggedFact, ReadLogs } from "../read/log-reader.ts";
import { logHabitsOf } from "../read/systems/index.ts";
import { splitAtForwardJumps } from "./clocks/forward-jumps.ts";
import { clockRunsOf, withoutRepeatedLines } from "./clocks/clock-runs.ts";
import { type Clocks, type RunClocks, alignClocks } from "./clocks/clocks.ts";
import { exchangesOf } from "./clocks/exchanges.ts";
import { timed } from "./clocks/one-clock.ts";
import { type StepBack, outerStepsOf } from "./clocks/steps-back.ts";
import { type LogMember, type LogMembers, type TimedFact, findMembers } from "./members/members.ts";
import { quietHostsIn } from "./members/quiet-hosts.ts";
import { type RaftGroup, raftGroupsOf } from "./raft-groups.ts";
import { type PlacedSigns, signsOf } from "./timed-signs.ts";

export interface LogEvidence extends PlacedSigns {
  readonly members: LogMembers;
  /** The files of the members of any cluster in the logs. */
  readonly usedFiles: ReadonlySet<string>;
  /** The group's name as it appears in the facts. */
  readonly key: string | undefined;
  /** The facts of all groups of these members, sorted by time. */
  readonly facts: readonly TimedFact[];
  /** The facts as they were read. Present only if some of `facts` are substitutes for them. */
  readonly written?: readonly TimedFact[];
  /** True if a clock's offset had to be guessed, so that the order of events is uncertain. */
  readonly isTimeGuessed: boolean;
  readonly habits: Habits;
  readonly clocks: Clocks;
  /** Where a member's clock jumped: back by `byMs`, or forward if that is negative. */
  readonly clockJumps: readonly {
    readonly member: LogMember;
    readonly at: number;
    readonly byMs: number;
    readonly place: LinePlace;
  }[];
  readonly stepsBack: readonly StepBack[];
  readonly group?: string;
  /** The Raft groups in the logs (clusters, streams, regions), those with most elections first. */
  readonly groups: readonly { readonly name: string; readonly elections: number }[];
  readonly unusedHosts: readonly string[];
  /** Why the other clusters in the logs rule out "Healthy". Without a full stop. */
  readonly doubt?: string;
}

export function logEvidenceOf(
  read: ReadLogs,
  wanted: string,
  clocksByHand?: ReadonlyMap<string, number>,
): LogEvidence {
  const logs = withoutRepeatedLines(read);
  const groups = raftGroupsOf(logs);
  const chosen = groups.find(({ name }) => name === wanted) ?? groups[0];
  return evidenceOf(chosen, { read, logs, groups }, clocksByHand);
}

/**
 * For each cluster, a function that computes its evidence. Those with most elections come first.
 */
export function clustersIn(
  read: ReadLogs,
  clocksByHand?: ReadonlyMap<string, number>,
): readonly [() => LogEvidence, ...(() => LogEvidence)[]] {
  const logs = withoutRepeatedLines(read);
  const groups = raftGroupsOf(logs);
  const [first, ...others] = groupBy(groups, (each) =>
    each.isOneOfMany ? each.cluster : each,
  ).values();
  const lazily = (own?: readonly RaftGroup[]) => (): LogEvidence =>
    evidenceOf(own?.[0], { read, logs, groups }, clocksByHand);
  return [lazily(first), ...others.map(lazily)];
}

interface GroupedLogs {
  readonly read: ReadLogs;
  /** The same logs as `read`, without duplicated lines. */
  readonly logs: ReadLogs;
  readonly groups: readonly RaftGroup[];
}

function evidenceOf(
  chosen: RaftGroup | undefined,
  { read, logs, groups }: GroupedLogs,
  clocksByHand: ReadonlyMap<string, number> | undefined,
): LogEvidence {
  const members = chosen?.members ?? findMembers(logs.facts);
  const exchanges = exchangesOf(members);
  const stepsBack: StepBack[] = [];
  const written = clockRunsOf(members.facts, logs, (step) => stepsBack.push(step));
  stepsBack.push(...outerStepsOf(members.facts, logs));
  const runs = splitAtForwardJumps(members, exchanges, written);
  const runClocks = alignClocks(members, exchanges, runs, clocksByHand);
  const clocks = firstClocks(runClocks);
  const isAnyOff = [...runClocks.values()].some(({ offsetMs }) => offsetMs !== 0);

  const facts = timed(members, (_, index) => {
    const run = isAnyOff ? runs[index] : undefined;
    return (run && runClocks.get(run)?.offsetMs) ?? 0;
  });

  const clusters = new Set([members.all, ...groups.map(({ cluster }) => cluster)]);
  const usedFiles = new Set([...clusters].flat().flatMap(({ files }) => files));

  return {
    // Replace the unsorted facts, so that only one list stays in memory.
    members: { ...members, facts },
    key: chosen?.key,
    facts,
    ...signsOf(read, members, facts),
    habits: logHabitsOf(facts[0]?.system),
    clocks,
    clockJumps: jumpsIn(runClocks, facts),
    stepsBack,
    usedFiles,
    unusedHosts: quietHostsIn(logs, usedFiles),
    isTimeGuessed: [...clocks].some(
      ([{ name }, { offsetMs, errorMs }]) =>
        offsetMs !== 0 && errorMs === undefined && clocksByHand?.has(name) !== true,
    ),
    ...(chosen?.name !== undefined && { group: chosen.name }),
    groups: groups.flatMap(({ name, elections }) =>
      name === undefined ? [] : { name, elections },
    ),
  };
}

/** Each member's clock before its first jump. */
function firstClocks(clocks: RunClocks): Clocks {
  const first = [...clocks].filter(([{ jump }]) => jump === undefined);
  return new Map(first.map(([{ member }, clock]) => [member, clock]));
}

function jumpsIn(clocks: RunClocks, facts: readonly TimedFact[]): LogEvidence["clockJumps"] {
  return [...clocks].flatMap(([{ member, jump }, { offsetMs }]) => {
    if (jump === undefined) return [];
    const { file, line } = jump.first;
    const at = facts.find((fact) => fact.file === file && fact.line === line)?.at ?? 0;
    const byMs = (clocks.get(jump.before)?.offsetMs ?? 0) - offsetMs;
    return [{ member, at, byMs, place: jump.place }];
  });
}

/**
 * Whether a fact applies to the group `key`. Starts, names, shutdowns and connections apply to all.
 */
export function isOfGroup({ fact, group }: LoggedFact, { key }: Pick<LogEvidence, "key">): boolean {
  if (group === undefined || group === key) return true;
  const isShutdown = fact.trouble === "shutdown";
  return fact.type === "started" || fact.type === "named" || isShutdown || fact.isAddress === true;
}
