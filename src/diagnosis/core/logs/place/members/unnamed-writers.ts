/** Joins names that no line ties together, where their form or other logs show one member. */
import { groupBy, entryOf } from "../../../../../core/base/index.ts";
import type { KeptFact, LoggedFact } from "../../read/log-fact.ts";
import { isAddress } from "./addresses.ts";
import type { SameNames } from "./same-names.ts";
import { CLOCK_ERROR_MS, REPEAT_MS, SAME_EVENT_MS } from "../../read/times.ts";

export type WrittenFact = LoggedFact & { readonly owner: string };

/** Random ids, of which no two share a beginning or an end. */
const WHOLE_ID = /^(?:[0-9a-f]{14,16}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$/;
const PART_OF_ID = /^(?=.*[a-f])[0-9a-f-]{4,35}$/;
const FIRST_LABEL = /^([a-z][\w-]*)[.:]/i;
/** More names than this are not those of a paste. */
const NAMES_LIMIT = 200;

/** Pasted lines may begin or end in the middle of an id. Returns those parts. */
export function joinCutIds(names: SameNames): ReadonlySet<string> {
  const all = names.all().flat();
  const cut = new Set<string>();
  if (all.length > NAMES_LIMIT) return cut;
  const ids = all.filter((name) => WHOLE_ID.test(name));
  for (const part of all.filter((name) => PART_OF_ID.test(name))) {
    const [only, second] = ids.filter(
      (id) => id !== part && (id.startsWith(part) || id.endsWith(part)),
    );
    if (only === undefined || second !== undefined) continue;
    names.join(only, part);
    cut.add(part);
  }
  return cut;
}

/** `vault-0` is the only member at `vault-0.vault-internal:8201`. */
export function joinByDomain(facts: readonly WrittenFact[], names: SameNames): void {
  const all = names.all().flat();
  const known = new Set(all);
  const hosts = groupBy(all, (name) => (name.includes("\n") ? "" : FIRST_LABEL.exec(name)?.[1]));
  for (const [host = "", addresses] of hosts) {
    // Compose calls a service's only container `db_1`.
    const label = known.has(host) || known.has(`${host}_2`) ? host : `${host}_1`;
    if (!known.has(label)) continue;
    const own = names.of(label);
    const other = names.of(addresses[0]);
    // NATS Streaming's addresses begin and end with the name of the cluster.
    const isOne = addresses.every((each) => other.has(each) && !each.endsWith(`.${label}`));
    if (own === other || !isOne || hasAddress(own) || areApart(own, other, facts)) continue;
    names.join(addresses[0], label);
  }
}

/** hashicorp/raft logs a candidate's own vote by its id. Where no other comes, it is that one. */
export function joinByOwnVote(facts: readonly WrittenFact[], names: SameNames): void {
  const votes = new Map<string, Set<string>>();
  const sole = new Map<string, string>();
  const close = (owner: string): void => {
    const [only, second] = votes.get(owner) ?? [];
    if (only !== undefined && second === undefined) sole.set(only, owner);
  };
  for (const { fact, owner } of facts) {
    if (fact.type === "received-vote") votes.get(owner)?.add(fact.other);
    if (fact.type !== "role") continue;
    // Of a winner's votes, lines may have been left out.
    if (fact.role !== "leader") close(owner);
    if (fact.role === "candidate") votes.set(owner, new Set());
    else votes.delete(owner);
  }
  for (const owner of votes.keys()) close(owner);
  for (const [id, owner] of sole) {
    const own = names.of(owner);
    const voter = names.of(id);
    if (own === voter || hasAddress(voter) || areApart(own, voter, facts)) continue;
    const hasId = facts.some(
      ({ fact }) =>
        (fact.type === "members" && fact.names.some((name) => own.has(name))) ||
        (fact.type === "received-vote" && own.has(fact.other)),
    );
    if (!hasId) names.join(owner, id);
  }
}

function hasAddress(names: ReadonlySet<string>): boolean {
  return [...names].some(isAddress);
}

/** Both have written lines, or one has named the other as its peer. */
function areApart(
  a: ReadonlySet<string>,
  b: ReadonlySet<string>,
  facts: readonly WrittenFact[],
): boolean {
  const writes = (own: ReadonlySet<string>): boolean => facts.some(({ owner }) => own.has(owner));
  const knows = (own: ReadonlySet<string>, other: ReadonlySet<string>): boolean =>
    facts.some(({ owner, fact }) => own.has(owner) && other.has(peerIn(fact) ?? ""));
  return (writes(a) && writes(b)) || knows(a, b) || knows(b, a);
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
  const followed = new Map<string, WrittenFact>();
  const writers = new Set(facts.map(({ owner }) => owner));
  // Without terms, the same second stands for the same election.
  const keyOf = ({ term, group, time }: WrittenFact): string =>
    `${term ?? Math.round(time.at / 1_000)} ${group}`;
  const joinedAt = new Map<string, number>();
  for (const written of facts) {
    const { fact, owner, time } = written;
    // At first, followers may still name the leader of the term before.
    if (fact.type === "follows" && fact.leader !== undefined) followed.set(keyOf(written), written);
    if (fact.type === "joined") joinedAt.set(owner, time.at);
  }
  const leaders = new Set(Array.from(followed.values(), ({ fact }) => fact.leader ?? ""));
  const isAmong = (name: string, among: ReadonlySet<string>): boolean =>
    [...names.of(name)].some((each) => among.has(each));
  for (const written of facts) {
    const { fact, owner, source } = written;
    if (fact.type !== "role" || fact.role !== "leader" || owner !== source) continue;
    // Until it joins, its terms are those of another cluster.
    if (written.time.at <= (joinedAt.get(owner) ?? -Infinity)) continue;
    const said = followed.get(keyOf(written));
    const leader = said?.fact.leader ?? "";
    if (said === undefined || isAmong(leader, writers) || isAmong(owner, leaders)) continue;
    // It has won that term alone, and then joined another cluster. A winner names itself at once.
    const apartMs = said.time.at - written.time.at - written.time.precisionMs;
    if (said.owner !== owner || apartMs < SAME_EVENT_MS) names.join(owner, leader);
  }
}

/** A log of hashicorp/raft in JSON names every member but its own. */
export function joinByElimination(facts: readonly WrittenFact[], names: SameNames): void {
  const listed = new Set<ReadonlySet<string>>();
  const peers = new Map<ReadonlySet<string>, Set<ReadonlySet<string>>>();
  const winner = facts.find(({ fact }) => fact.type === "role" && fact.role === "leader")?.owner;
  let hasWholeList = false;
  for (const { fact, owner } of facts) {
    const own = entryOf(peers, names.of(owner), () => new Set());
    const peer = peerIn(fact);
    if (peer !== undefined) own.add(names.of(peer));
    if (fact.type !== "members") continue;
    for (const name of fact.names) listed.add(names.of(name));
    // The only voter is the one that leads.
    hasWholeList ||= fact.names.length > 1 || (fact.learners?.length === 0 && owner === winner);
  }
  // These writers have already identified themselves.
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

/**
 * A log of etcd that begins late may only name its peers. If a line of that time names all members,
 * the writer is the one that it does not name, and that did not write another log meanwhile.
 */
export function joinLateLogs(
  facts: readonly WrittenFact[],
  distinct: readonly WrittenFact[],
  names: SameNames,
  idsIn: (fact: KeptFact) => readonly string[],
): void {
  const ids = new Set<string>();
  for (const { fact, member } of distinct)
    for (const id of [...idsIn(fact), peerIn(fact), member]) if (id !== undefined) ids.add(id);
  if (distinct.every(({ owner }) => ids.has(owner))) return;
  const logs = [...groupBy(facts, ({ owner }) => names.of(owner)).values()].map((own) => ({
    own,
    owner: own[0].owner,
    from: own.reduce((least, { time }) => Math.min(least, time.at), Infinity),
    until: own.reduce((most, { time }) => Math.max(most, time.at), -Infinity),
  }));
  type Log = (typeof logs)[number];
  const meet = (a: Log, b: Log, ms = 0): boolean => a.from < b.until + ms && b.from < a.until + ms;
  const isOf = ({ owner }: Log, id: string): boolean => names.of(owner).has(id);
  const unnamed = new Set(logs.filter((log) => ![...ids].some((id) => isOf(log, id))));
  const free = [...ids].filter((id) => !logs.some((log) => isOf(log, id)));
  if (unnamed.size === 0 || unnamed.size > free.length) return;
  const end = Math.max(...logs.map(({ until }) => until));
  const whole = logs.filter(({ own }) => namesAll(own, end));
  for (let before = Infinity; unnamed.size < before;) {
    before = unnamed.size;
    for (const log of unnamed) {
      if (!whole.some((other) => meet(log, other, REPEAT_MS))) continue;
      const peers = new Set(log.own.map(({ fact }) => peerIn(fact)));
      const [only, second] = [...ids].filter(
        (id) => !peers.has(id) && !logs.some((other) => isOf(other, id) && meet(log, other)),
      );
      if (only === undefined || second !== undefined) continue;
      unnamed.delete(log);
      names.join(log.owner, only);
    }
  }
}

/** Whether the log has a complete configuration or a candidate's complete set of requests. */
function namesAll(own: readonly WrittenFact[], end: number): boolean {
  let stands = false;
  let hasAsked = false;
  const list = own.findLast(({ fact }) => fact.type === "members");
  const isWhole = list?.fact.learners !== undefined && list.fact.names.length > 0;
  if (isWhole && list.time.at + CLOCK_ERROR_MS < end) return true;
  return own.some(({ fact }) => {
    if (fact.type === "role") stands = fact.role === "candidate";
    hasAsked ||= stands && fact.type === "requested";
    return hasAsked && fact.type !== "requested";
  });
}

/** A member that is certainly not the writer. */
export function peerIn(fact: KeptFact): string | undefined {
  if (fact.type === "follows") return fact.lost;
  if (fact.type === "mentions") return fact.other;
  const isPeer = ["pre-voted", "trouble", "reconnected", "outdated", "voted"].includes(fact.type);
  return isPeer ? fact.other : undefined;
}
