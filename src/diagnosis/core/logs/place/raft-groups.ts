/** Tells apart the Raft groups in logs: of several systems, clusters, streams or queues. */
import { groupBy } from "#viewer/core/base/index.ts";
import { oldestFirst } from "../read/forms/oldest-first.ts";
import { groupSegments, segmentsOf } from "../read/records/segments.ts";
import { MembersLogs } from "../read/members-logs.ts";
import { CLOCK_ERROR_MS, NOTICE_MS } from "../read/times.ts";
import type { LoggedFact, ReadLogs } from "../read/log-reader.ts";
import { type MemberFact, type LogMembers, findMembers, othersIn } from "./members/members.ts";
import { SameNames } from "./members/same-names.ts";
import { unusedStoreFacts } from "./unused-stores.ts";
import { productOf } from "../read/products.ts";
import { besideElections, distinctFacts } from "../read/records/fact-kinds.ts";
import { systemNamed } from "../read/systems/index.ts";

export interface RaftGroup {
  /** The group's display name. Undefined if there is only one group and the lines don't name it. */
  readonly name: string | undefined;
  /** The name as it appears in the facts. */
  readonly key: string | undefined;
  readonly elections: number;
  /** True for a stream, queue or region. One answer covers all such groups of a cluster. */
  readonly isOneOfMany: boolean;
  /** The members of all groups in this group's cluster. */
  readonly cluster: LogMembers["all"];
  /** The group's members, with their facts from all groups. */
  readonly members: LogMembers;
}

/** All Raft groups in the logs, those with the most elections first. */
export function raftGroupsOf(logs: ReadLogs): readonly RaftGroup[] {
  const { facts, begins, ends } = logs;
  const files = [...begins.keys()];
  const kept = withoutStaleLeaders(oldestFirst(withoutObservers(ofMembers(facts)), logs));
  const programs = new Set(segmentsOf(kept).map(({ program }) => program));
  const products = new Set([...Array.from(programs, productOf), ...logs.products.values()]);
  products.delete(undefined);

  const systems = groupSegments(kept, ({ system, program, source }) => {
    const isShared = products.size > 1 && systemNamed(system)?.sharesHosts;
    return (isShared ? (productOf(program) ?? logs.products.get(source)) : undefined) ?? system;
  });

  // Drop a system whose only facts are names, since any program may log such a line.
  for (const [system, own] of systems) {
    if (systems.size > 1 && own.every(({ fact }) => fact.type === "named")) systems.delete(system);
  }

  const clusters = [...systems].flatMap(([system, own]) =>
    clustersOf(findMembers(own, { files, ends })).map((members) => ({ system, members })),
  );

  return clusters
    .flatMap(({ system, members }) => {
      const groups = groupSegments(members.facts, ({ group }) => group);
      if (groups.size > 1) groups.delete(undefined);
      const cluster = clusters.length > 1 ? `${system} of ${members.all[0]?.name}` : undefined;
      const unused = unusedStoreFacts(members.facts, members.named);

      return Array.from(groups, ([key, own]) => ({
        name: key ?? cluster,
        key,
        cluster: members.all,
        isOneOfMany: systemNamed(system)?.groups !== undefined,
        // Skip the count for an unnamed group, which is never listed or compared.
        elections: (key ?? cluster) === undefined ? 0 : electionsIn(own, unused),
        get members() {
          return systemNamed(system)?.knowsMembersBy === "peer ids"
            ? withPeersOf(own, members)
            : members;
        },
      }));
    })
    .toSorted((a, b) => b.elections - a.elections);
}

/**
 * Narrows the members to the stores with logs and this region's peers. A TiKV store has a different
 * id in each region, so a store without a log would otherwise be counted many times.
 */
function withPeersOf(region: readonly MemberFact[], members: LogMembers): LogMembers {
  const peers = new Set(region.flatMap(({ fact }) => othersIn(fact).map(members.named)));
  const all = members.all.filter((member) => member.files.length > 0 || peers.has(member));
  return { ...members, all };
}

function ofMembers(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  const keyOf = ({ file, system, program }: Partial<LoggedFact>) => `${file} ${system} ${program}`;
  const chosen = new Set(new MembersLogs().choose(facts).map(keyOf));
  const isChosen = (logged: Partial<LoggedFact>): boolean => chosen.has(keyOf(logged));
  return segmentsOf(facts).every(isChosen) ? facts : facts.filter(isChosen);
}

/**
 * Drops Kafka's brokers, which only observe. They stay as learners unless most voters have logs.
 */
function withoutObservers(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  if (!besideElections(facts).some(({ fact }) => fact.isObserver)) return facts;
  const lists = facts.flatMap(({ fact }) => (fact.type === "members" && fact.learners ? fact : []));
  const voters = new Set(
    lists.flatMap(({ names, learners }) => names.filter((name) => !learners?.includes(name))),
  );
  const ofVoters = facts.filter(({ member = "" }) => voters.has(member));
  if (2 * new Set(ofVoters.map(({ member }) => member)).size <= voters.size) return facts;

  const observers = facts.filter(({ fact, member = "" }) => fact.isObserver && !voters.has(member));
  const names = new Set(observers.map(({ member }) => member));
  const sources = new Set(observers.map(({ source }) => source));
  return facts.filter(({ member, source }) => !(member ? names.has(member) : sources.has(source)));
}

/**
 * Drops the lines in which a RabbitMQ follower names its old leader again when asked for a vote. It
 * logs either the new term, or the old term followed at once by losing that leader.
 */
function withoutStaleLeaders(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  if (!segmentsOf(facts).some(({ system }) => systemNamed(system)?.namesStaleLeader)) return facts;
  const latest = new Map<string, readonly [leader: string, logged: LoggedFact]>();

  /**
   * Each writer's last line, if it repeats the leader that the writer already named in this term.
   */
  const repeats = new Map<string, LoggedFact>();
  const stale = new Set<LoggedFact>();
  for (const logged of facts) {
    const { fact, system, source, group } = logged;
    if (fact.type !== "follows" || !systemNamed(system)?.namesStaleLeader) continue;

    const writer = `${source}\n${group}`;
    const repeat = repeats.get(writer);
    repeats.delete(writer);

    if (fact.leader === undefined) {
      if (repeat && logged.time.at - repeat.time.at <= CLOCK_ERROR_MS) stale.add(repeat);
      continue;
    }

    const key = `${writer}\n${logged.term}`;
    const [leader, before] = latest.get(key) ?? [];
    const isSoon = before !== undefined && logged.time.at - before.time.at <= NOTICE_MS;
    if (isSoon && leader !== fact.leader) stale.add(before);
    if (leader === fact.leader) repeats.set(writer, logged);
    latest.set(key, [fact.leader, logged]);
  }

  return stale.size === 0 ? facts : facts.filter((logged) => !stale.has(logged));
}

/** Members that mention each other but never the rest form a separate cluster. */
function clustersOf(members: LogMembers): readonly LogMembers[] {
  const { all, facts, named } = members;
  // A separate cluster needs the logs of at least two members, or that of its only voter.
  const soleVoters = new Set(
    facts.filter(({ fact }) => fact.role && fact.isSole).map(({ owner }) => owner),
  );
  const isCluster = (some: LogMembers["all"]): boolean =>
    writersAmong(some) > 1 || some.some((member) => soleVoters.has(member));
  if (writersAmong(all) + soleVoters.size < 4) return [members];
  if (segmentsOf(facts).some(({ group }) => group !== undefined)) return [members];

  const linked = new SameNames();
  for (const { owner, fact } of distinctFacts(facts)) {
    for (const name of othersIn(fact)) linked.join(owner.name, named(name).name);
  }

  const parts = [...groupBy(all, ({ name }) => linked.of(name)).values()];
  const [, ...others] = parts.filter(isCluster);
  if (others.length === 0) return [members];

  const first = all.filter((member) => !others.some((part) => part.includes(member)));
  return [first, ...others].map((part) => ({
    ...members,
    all: part,
    facts: facts.filter(({ owner }) => part.includes(owner)),
  }));
}

function writersAmong(members: LogMembers["all"]): number {
  return members.filter(({ files }) => files.length > 0).length;
}

/** Counts the terms that had a candidate or a leader. If lines have no terms, counts the wins. */
function electionsIn(facts: readonly MemberFact[], unused: ReadonlySet<MemberFact>): number {
  const terms = new Set<number>();
  let leaders = 0;
  facts.forEach((logged) => {
    const { fact, term } = logged;
    if ((fact.role !== "leader" && fact.role !== "candidate") || unused.has(logged)) return;
    if (term !== undefined) terms.add(term);
    if (fact.role === "leader") leaders += 1;
  });
  return terms.size || leaders;
}
