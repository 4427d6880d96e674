/** Joins names that no line ties together, but whose form or place shows one member. */
import { groupBy } from "../../../base/index.ts";
import { isAddress } from "./addresses.ts";
import type { SameNames } from "./same-names.ts";
import { type WrittenFact, peerIn } from "./unnamed-writers.ts";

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
    const [own, other] = [names.of(label), names.of(addresses[0])];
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
    const [own, voter] = [names.of(owner), names.of(id)];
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
