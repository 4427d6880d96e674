/**
 * Joins names of one member that no line links directly, by their form or by what other logs show.
 */
import { groupBy, entryOf } from "#viewer/core/base/index.ts";
import type { KeptFact, LoggedFact } from "../../read/log-fact.ts";
import { isAddress } from "./addresses.ts";
import type { SameNames } from "./same-names.ts";
import { CLOCK_ERROR_MS, REPEAT_MS, SAME_EVENT_MS } from "../../read/times.ts";

export type WrittenFact = LoggedFact & { readonly owner: string };

/** A complete random id. A few characters from its start or end are enough to identify it. */
const WHOLE_ID = /^(?:[0-9a-f]{14,16}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$/;
const PART_OF_ID = /^(?=.*[a-f])[0-9a-f-]{4,35}$/;
const FIRST_LABEL = /^([a-z][\w-]*)[.:]/i;
/** With more names than this, the input isn't a paste, and isn't searched for partial ids. */
const NAMES_LIMIT = 200;

/** Joins ids that were cut off in a paste to their complete ids, and returns the partial ones. */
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

/**
 * Joins a name such as `vault-0` to the address `vault-0.vault-internal:8201`, if that is
 * unambiguous.
 */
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
    // Exclude NATS Streaming's addresses, which begin and end with the cluster's name.
    const isOne = addresses.every((each) => other.has(each) && !each.endsWith(`.${label}`));
    if (own === other || !isOne || hasAddress(own) || areApart(own, other, facts)) continue;
    names.join(addresses[0], label);
  }
}

/**
 * Joins a hashicorp/raft candidate to the id of the only vote that it got, which must be its own.
 */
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
    // Skip a winner: its other votes may just be missing from the excerpt.
    if (fact.role !== "leader") close(owner);
    if (fact.role === "candidate") {
      votes.set(owner, new Set());
    } else {
      votes.delete(owner);
    }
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

/**
 * Whether two sets of names must be different members: both have logs, or one is the other's peer.
 */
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

/**
 * Joins a node such as `rabbit@mq-0.example.org` to the log of host `mq-0`. `hosts` is keyed by
 * owner.
 */
export function joinByHost(hosts: ReadonlyMap<string, string>, names: SameNames): void {
  const nodes = groupBy(names.all().flat(), (name) => /^[\w-]+@([\w-]+)[\w.-]*$/.exec(name)?.[1]);
  for (const [owner, host] of hosts) {
    const [only, second] = nodes.get(host) ?? [];
    if (only !== undefined && second === undefined) names.join(owner, only);
  }
}

/** Joins the writer that won a term to the name that the others follow in that term. */
export function joinByTerm(facts: readonly WrittenFact[], names: SameNames): void {
  const followed = new Map<string, WrittenFact>();
  const writers = new Set(facts.map(({ owner }) => owner));

  // Without terms, the same second stands for the same election.
  const keyOf = ({ term, group, time }: WrittenFact): string =>
    `${term ?? Math.round(time.at / 1_000)} ${group}`;
  const joinedAt = new Map<string, number>();
  for (const written of facts) {
    const { fact, owner, time } = written;
    // Keep the last report in each term, because followers may first name the previous leader.
    if (fact.type === "follows" && fact.leader !== undefined) followed.set(keyOf(written), written);
    if (fact.type === "joined") joinedAt.set(owner, time.at);
  }

  const leaders = new Set(Array.from(followed.values(), ({ fact }) => fact.leader ?? ""));
  const isAmong = (name: string, among: ReadonlySet<string>): boolean =>
    [...names.of(name)].some((each) => among.has(each));
  for (const written of facts) {
    const { fact, owner, source } = written;
    if (fact.type !== "role" || fact.role !== "leader" || owner !== source) continue;

    // Skip wins from before the writer joined, since those terms belong to another cluster.
    if (written.time.at <= (joinedAt.get(owner) ?? -Infinity)) continue;
    const said = followed.get(keyOf(written));
    const leader = said?.fact.leader ?? "";
    if (said === undefined || isAmong(leader, writers) || isAmong(owner, leaders)) continue;

    // A winner names itself at once. If it names a leader later, it has joined another cluster.
    const apartMs = said.time.at - written.time.at - written.time.precisionMs;
    if (said.owner !== owner || apartMs < SAME_EVENT_MS) names.join(owner, leader);
  }
}

/**
 * Joins a writer to the only member that it never names as a peer. This is needed for
 * hashicorp/raft's JSON logs, which name every member except their writer.
 */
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
    // A list with a single member counts as complete if the winner logged it.
    hasWholeList ||= fact.names.length > 1 || (fact.learners?.length === 0 && owner === winner);
  }

  // Leave out the writers that have already identified themselves.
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
 * Identifies the writer of an etcd log that begins late and names only peers. Given a full member
 * list from that time, the writer is the one member that is neither among its peers nor writing
 * another log.
 */
export function joinLateLogs(
  facts: readonly WrittenFact[],
  distinct: readonly WrittenFact[],
  names: SameNames,
  idsIn: (fact: KeptFact) => readonly string[],
): void {
  const ids = new Set<string>();
  for (const { fact, member } of distinct) {
    for (const id of [...idsIn(fact), peerIn(fact), member]) if (id !== undefined) ids.add(id);
  }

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

/** The member that a fact names as a peer, and which therefore can't be its writer. */
export function peerIn(fact: KeptFact): string | undefined {
  if (fact.type === "follows") return fact.lost;
  if (fact.type === "mentions") return fact.other;
  const isPeer = ["pre-voted", "trouble", "reconnected", "outdated", "voted"].includes(fact.type);
  return isPeer ? fact.other : undefined;
}
