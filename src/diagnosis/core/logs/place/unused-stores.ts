/**
 * Finds the lines of metadata stores that nobody uses. From 3.13 on, each RabbitMQ node starts a
 * store and elects itself in it, even if the cluster keeps its metadata in Mnesia, without Raft.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { factRecord } from "../read/records/fact-record.ts";
import { systemNamed } from "../read/systems/index.ts";
import { QUIET_MS } from "../read/times.ts";
import {
  type LogMember,
  type LogMembers,
  type MemberFact,
  type TimedFact,
  othersIn,
} from "./members/members.ts";
import { SameNames } from "./members/same-names.ts";

/**
 * Drops the facts of such stores. A store's win is a node's first sign of life, often long before it
 * announces its start, so the start takes the place of that win.
 */
export function withoutUnusedStores(
  facts: readonly TimedFact[],
  named: LogMembers["named"],
): readonly TimedFact[] {
  const unused = unusedStoreFacts(facts, named);
  if (unused.size === 0) return facts;

  const latest = new Map<LogMember, TimedFact>();
  const replaced = new Map<TimedFact, readonly TimedFact[]>();
  for (const timed of facts) {
    const { fact, owner, at } = timed;
    if (unused.has(timed)) replaced.set(timed, []);
    const before = latest.get(owner);
    latest.set(owner, timed);
    if (fact.type !== "started" || before === undefined) continue;
    if (!unused.has(before) || at - before.at > QUIET_MS) continue;
    replaced.set(before, [factRecord(before, owner, fact)]);
    replaced.set(timed, []);
  }

  return facts.flatMap((timed) => replaced.get(timed) ?? timed);
}

/**
 * The facts of such stores. The stores may be joined later, when Khepri is enabled. A node's facts
 * then count from its first line about another member, and the leader's from its last win.
 */
export function unusedStoreFacts(
  facts: readonly MemberFact[],
  named: LogMembers["named"],
): ReadonlySet<MemberFact> {
  const naming = systemNamed(facts[0]?.system)?.groups;
  if (naming?.startsAlone !== true) return new Set();

  const sorted = facts.toSorted((a, b) => a.time.at - b.time.at);
  const isOfStore = ({ group = "" }: MemberFact): boolean => naming.metadata.includes(group);
  const joint = sorted.find((each) => isOfStore(each) && isShared(each));
  const before = joint === undefined ? sorted : sorted.slice(0, sorted.indexOf(joint));
  const wins = before.filter((each) => isOfStore(each) && each.fact.role === "leader");

  // A lone store stays if it is the only Raft group: without a leader, no state could be told.
  const hasOtherGroup = sorted.some((each) => Boolean(each.group) && !isOfStore(each));
  const lone = joint === undefined && hasOtherGroup ? loneWinnerOnMnesia(sorted, wins) : undefined;

  const servers = lone === undefined ? serversWithOwnStores(before, wins, named) : [lone.name];
  const leader = joint?.fact.leader === undefined ? undefined : named(joint.fact.leader);
  const lastWin = wins.findLast(({ owner }) => owner === leader);
  const stores = groupBy(sorted.filter(isOfStore), ({ owner }) => owner.name);

  const unused = [...servers].flatMap((name) => {
    const own = stores.get(name) ?? [];
    const firstUsed = own.findIndex((each) => each === lastWin || isShared(each));
    return firstUsed < 0 ? own : own.slice(0, firstUsed);
  });

  return new Set(unused);
}

/**
 * The only node that has won in a store, if its last start used Mnesia. A node also waits for Mnesia
 * while it moves its metadata to Khepri, as a new one does from 4.2 on, so that line isn't enough.
 */
function loneWinnerOnMnesia(
  facts: readonly MemberFact[],
  wins: readonly MemberFact[],
): LogMember | undefined {
  const winner = wins[0]?.owner;
  if (winner === undefined || wins.some(({ owner }) => owner !== winner)) return undefined;

  const own = besideElections(facts).filter(({ owner }) => owner === winner);
  const start = own.findLastIndex(({ fact }) => fact.type === "started");
  if (start < 0) return undefined;

  const usesMnesia = own.slice(start).some(({ fact }) => fact.store === "mnesia");
  return usesMnesia && own.every(({ fact }) => fact.store !== "khepri") ? winner : undefined;
}

/** Whether the fact shows that its group has another member. */
function isShared({ fact }: MemberFact): boolean {
  return fact.type === "follows" || othersIn(fact).length > 0;
}

/**
 * The names of a cluster's servers, if each has a store of its own. `facts` show no shared store.
 * That counts only if a server whose log covers a win then has the winner as its peer: in a shared
 * store it would have logged that leader (rule 1). Nodes that never joined are no such cluster.
 */
function serversWithOwnStores(
  facts: readonly MemberFact[],
  wins: readonly MemberFact[],
  named: LogMembers["named"],
): ReadonlySet<string> {
  const winsBy = groupBy(wins, ({ owner }) => owner);
  const begins = new Map<LogMember, number>();
  const clusters = new SameNames();
  let witness: LogMember | undefined;
  for (const { fact, owner, time } of facts) {
    const begin = begins.get(owner) ?? time.at;
    begins.set(owner, begin);
    if (fact.isClustered !== true) continue;
    const peer = named(fact.other);
    clusters.join(owner.name, peer.name);
    const isCovered = (win: MemberFact): boolean => begin <= win.time.at && win.time.at < time.at;
    if (peer !== owner && winsBy.get(peer)?.some(isCovered)) witness = owner;
  }

  if (witness === undefined) return new Set();
  const servers = clusters.of(witness.name);
  return wins.every(({ owner }) => servers.has(owner.name)) ? servers : new Set();
}
