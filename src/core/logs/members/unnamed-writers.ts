/** Finds out whose a log is that never says so, by what the other logs say. */
import { groupBy } from "../../base/index.ts";
import type { LogFact } from "../log-fact.ts";
import type { SameNames } from "./same-names.ts";

interface WrittenFact {
  readonly fact: LogFact;
  readonly owner: string;
  readonly source: string;
  readonly group?: string;
  readonly time: { readonly at: number };
}

/** `rabbit@mq-0.example.org` wrote the log of the host `mq-0`. `hosts`: by the owners of facts. */
export function joinByHost(hosts: ReadonlyMap<string, string>, names: SameNames): void {
  const nodes = groupBy(names.all().flat(), (name) => /^[\w-]+@([\w-]+)[\w.-]*$/.exec(name)?.[1]);
  for (const [owner, host] of hosts) {
    const [only, second] = nodes.get(host) ?? [];
    if (only !== undefined && second === undefined) names.join(owner, only);
  }
}

/** A term has one leader: the writer that won it is the member that the others follow in it. */
export function joinByTerm(facts: readonly WrittenFact[], names: SameNames): void {
  const followed = new Map<string, string>();
  const writers = new Set(facts.map(({ owner }) => owner));
  // Without terms, the same second stands for the same election.
  const keyOf = (term: number | undefined, { group, time }: WrittenFact): string =>
    `${term ?? Math.round(time.at / 1_000)} ${group}`;
  // At first, followers may still name the leader of the term before.
  for (const written of facts) {
    const { fact } = written;
    if (fact.type === "follows" && fact.leader !== undefined)
      followed.set(keyOf(fact.term, written), fact.leader);
  }
  const leaders = new Set(followed.values());
  const isAmong = (name: string, among: ReadonlySet<string>): boolean =>
    [...names.of(name)].some((each) => among.has(each));
  for (const written of facts) {
    const { fact, owner, source } = written;
    if (fact.type !== "role" || fact.role !== "leader" || owner !== source) continue;
    const leader = followed.get(keyOf(fact.term, written));
    if (leader !== undefined && !isAmong(leader, writers) && !isAmong(owner, leaders))
      names.join(owner, leader);
  }
}

/** A log of hashicorp/raft in JSON names every member but its own. */
export function joinByElimination(facts: readonly WrittenFact[], names: SameNames): void {
  const listed = new Set<ReadonlySet<string>>();
  const peers = new Map<ReadonlySet<string>, Set<ReadonlySet<string>>>();
  let hasWholeList = false;
  for (const { fact, owner } of facts) {
    const own = peers.get(names.of(owner)) ?? new Set();
    peers.set(names.of(owner), own);
    const peer = peerIn(fact);
    if (peer !== undefined) own.add(names.of(peer));
    if (fact.type !== "members") continue;
    for (const name of fact.names) listed.add(names.of(name));
    hasWholeList ||= fact.names.length > 1;
  }
  // These have said who they are.
  for (const writer of peers.keys()) if (listed.delete(writer)) peers.delete(writer);
  if (peers.size > listed.size) return;
  if (!hasWholeList && (peers.size < 2 || listed.size < 3)) return;
  for (let before = Infinity; peers.size < before;) {
    before = peers.size;
    for (const [writer, named] of peers) {
      const [only, second] = [...listed].filter((member) => !named.has(member));
      if (only === undefined || second !== undefined) continue;
      peers.delete(writer);
      listed.delete(only);
      names.join([...writer][0] ?? "", [...only][0] ?? "");
    }
  }
}

/** A member that is certainly not the writer. */
function peerIn(fact: LogFact): string | undefined {
  if (fact.type === "follows") return fact.lost;
  const isPeer = ["pre-voted", "trouble", "reconnected", "outdated", "voted"].includes(fact.type);
  return isPeer && "other" in fact ? fact.other : undefined;
}
