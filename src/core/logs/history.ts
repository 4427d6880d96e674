/** Tells from the facts of logs who led when, and how each leader was elected. */
import { type ClockRun, clockRunsOf } from "./clocks/clock-runs.ts";
import { JUMP_MS as OUT_OF_ORDER_MS } from "./clocks/clock-watch.ts";
import { splitAtLeaps } from "./clocks/clock-leaps.ts";
import { type Clocks, type RunClocks, alignClocks, clockOffsetAt } from "./clocks/clocks.ts";
import { type LogMember, type MemberFact, type Members, findMembers } from "./members/members.ts";
import type { ReadLogs } from "./log-reader.ts";
import { exchangesOf } from "./clocks/exchanges.ts";
import { withoutRepeatedLines } from "./clocks/repeated-lines.ts";
import { findElections } from "./history/elections.ts";
import { eventsOf } from "./history/events.ts";
import { FactIndex } from "./history/fact-index.ts";
import { inOrder } from "./history/fact-order.ts";
import { gapsOf } from "./history/gaps.ts";
import type { LogHistory, TimedFact } from "./log-history.ts";
import { raftGroupsOf } from "./raft-groups.ts";
import { withReasons } from "./history/reasons.ts";
import { reignsOf } from "./history/reigns.ts";

/**
 * `wanted`: one of many groups; without it the one with the most elections. `clocksByHand`: how far
 * members' clocks were ahead, by their names, where somebody knows better.
 */
export function historyOf(
  read: ReadLogs,
  wanted?: string,
  clocksByHand?: ReadonlyMap<string, number>,
): LogHistory {
  const logs = withoutRepeatedLines(read);
  const groups = raftGroupsOf(logs);
  const chosen = groups.find(({ name }) => name === wanted) ?? groups[0];
  const members = chosen?.members ?? findMembers([]);
  const exchanges = exchangesOf(members);
  const runs = splitAtLeaps(members, exchanges, clockRunsOf(members.facts, logs));
  const runClocks = alignClocks(members, exchanges, runs, clocksByHand);
  const clocks = firstClocks(runClocks);
  const all = timed(members, runs, runClocks);
  const facts = all.filter(
    (fact) => fact.group === undefined || fact.group === chosen?.key || isOfProcess(fact),
  );
  const index = new FactIndex(facts, members.named);
  const leaders = reignsOf(facts, members, index);
  const writers = members.all.filter(({ files }) => files.length > 0);
  const ends = endsOf(writers, { facts: all, clocks }, logs);
  const elections = findElections(facts, leaders, members.named);
  const clockJumps = jumpsIn(runClocks, all);
  const events = eventsOf(facts, members, { index, leaders });
  const isTimeGuessed = [...clocks].some(
    ([{ name }, { offsetMs, errorMs }]) =>
      offsetMs !== 0 && errorMs === undefined && clocksByHand?.has(name) !== true,
  );
  const named = groups.flatMap(({ name, elections: count }) =>
    name === undefined ? [] : [{ name, elections: count }],
  );
  return {
    members: members.all,
    clocks,
    clockJumps,
    facts,
    leaders,
    elections: withReasons(elections, {
      facts,
      index,
      leaders,
      writers,
      members,
      events,
      clockJumps,
      isTimeGuessed,
    }),
    ends,
    gaps: gapsOf({ members: members.all, facts, clocks, ends }, logs),
    events,
    ...(chosen?.name !== undefined && { group: chosen.name }),
    groups: named,
    otherGroups: named.map(({ name }) => name).filter((name) => name !== chosen?.name),
    objectFiles: logs.objectFiles,
  };
}

function endsOf(
  writers: readonly LogMember[],
  { facts, clocks }: Pick<LogHistory, "facts" | "clocks">,
  { ends }: ReadLogs,
): ReadonlyMap<LogMember, number> {
  const offsets = new Map(facts.map((fact) => [fact.owner, clockOffsetAt(fact, clocks)]));
  return new Map(
    writers.map((member) => {
      const last = Math.max(...member.files.map((file) => ends.get(file) ?? Infinity));
      return [member, last - (offsets.get(member) ?? 0)];
    }),
  );
}

/** Those until somebody set them. */
function firstClocks(clocks: RunClocks): Clocks {
  const first = [...clocks].filter(([{ jump }]) => jump === undefined);
  return new Map(first.map(([{ member }, clock]) => [member, clock]));
}

function jumpsIn(clocks: RunClocks, facts: readonly TimedFact[]): LogHistory["clockJumps"] {
  return [...clocks].flatMap(([{ member, jump }, { offsetMs }]) => {
    if (jump === undefined) return [];
    const { file, line } = jump.first;
    const at = facts.find((fact) => fact.file === file && fact.line === line)?.at ?? 0;
    const byMs = (clocks.get(jump.before)?.offsetMs ?? 0) - offsetMs;
    return [{ member, at, byMs, place: jump.place }];
  });
}

/** A start, a name or a signal concerns every group of the process. */
function isOfProcess({ fact }: MemberFact): boolean {
  const isShutdown = fact.type === "trouble" && fact.trouble === "shutdown";
  return fact.type === "started" || fact.type === "named" || isShutdown;
}

/** Lines of one clock stay in their order, if they are out of it by little. */
function timed(
  { facts }: Members,
  runs: readonly ClockRun[],
  clocks: RunClocks,
): readonly TimedFact[] {
  const latest = new Map<string, number>();
  const all = facts.map((fact, index) => {
    const run = runs[index];
    const raw = fact.time.at - ((run && clocks.get(run)?.offsetMs) ?? 0);
    const key = `${fact.source}\n${fact.owner.name}`;
    const before = latest.get(key) ?? -Infinity;
    const at = before - raw > OUT_OF_ORDER_MS ? raw : Math.max(raw, before);
    latest.set(key, at);
    return { ...fact, at };
  });
  return inOrder(all);
}
