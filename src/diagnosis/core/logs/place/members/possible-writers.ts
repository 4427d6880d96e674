/**
 * Finds the members that seem to have no log, but may have written one that never names its writer.
 */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { TimedSign } from "../../read/records/sign-record.ts";
import { hostOf, isAddress } from "./addresses.ts";
import type { LogMember, TimedFact } from "./members.ts";
import { peerIn } from "./unnamed-writers.ts";
import { systemNamed } from "../../read/systems/index.ts";

const ETCD_ID = /^[0-9a-f]{12,16}$/;

type PossibleWriters = ReadonlyMap<string, readonly string[]>;

interface Lines {
  readonly members: readonly LogMember[];
  readonly facts: readonly TimedFact[];
  readonly signs: readonly TimedSign[];
}

/** Maps each member without a log to the unidentified writers that it may be, all by name. */
export const possibleWriters = memoizeWeak(find);

function find(lines: Lines): PossibleWriters {
  const { members, facts, signs } = lines;
  const unplaced = unplacedWriters(lines);
  if (unplaced.length === 0) return new Map();

  const strangers = new Set(signs.map(({ peer }) => peer));
  for (const { name } of members) strangers.delete(name);

  const logless = [
    ...members.filter(({ files }) => files.length === 0),
    ...[...strangers].flatMap((name) => (name === undefined ? [] : { name, names: [] })),
  ];

  // Collect whom each writer can't be: nobody complains about itself, or connects to itself.
  const peers = new Map(unplaced.map(({ name }) => [name, new Set<string | undefined>()]));
  for (const { fact, owner } of facts) peers.get(owner.name)?.add(peerIn(fact));

  // A writer also isn't the leader that it follows, unless it has logged a win.
  const winners = new Set(
    facts.flatMap(({ fact, owner }) => (fact.role === "leader" ? owner : [])),
  );
  for (const { fact, owner } of facts) {
    if (!winners.has(owner)) peers.get(owner.name)?.add(fact.leader);
  }

  for (const { sign, by, peer } of signs) if (sign.kind !== "added") peers.get(by)?.add(peer);
  return new Map(
    logless.flatMap(({ name, names }) => {
      const writers = [...peers].flatMap(([writer, own]) =>
        own.has(name) || names.some((each) => own.has(each) || isElsewhere(writer, each))
          ? []
          : writer,
      );
      return writers.length === 0 ? [] : [[name, writers] as const];
    }),
  );
}

/** Whether a cloud host name such as `ip-10-0-0-1` shows that `address` is another machine's. */
function isElsewhere(host: string, address: string): boolean {
  const own = /^ip-(\d+(?:-\d+){3})\b/.exec(host)?.[1]?.replaceAll("-", ".");
  // Compare only within the host's network, because its containers have addresses in other
  // networks.
  const network = own?.replace(/\d+\.\d+$/, "");
  return network !== undefined && address.startsWith(network) && hostOf(address) !== own;
}

/** The writers whose logs never give the id or address by which member lists or peers know them. */
function unplacedWriters({ facts, members, signs }: Lines): readonly LogMember[] {
  const writers = members.filter(({ files }) => files.length > 0);
  const { knowsMembersBy, leadersOnly } = systemNamed(facts[0]?.system) ?? {};

  const isNamed = (name: string): boolean =>
    isAddress(name) ||
    signs.some(({ peer }) => peer === name) ||
    facts.some(
      ({ fact }) => peerIn(fact) === name || (fact.type === "follows" && fact.leader === name),
    );

  const isNameless = ({ names }: LogMember): boolean =>
    knowsMembersBy === "ids"
      ? !names.some((name) => ETCD_ID.test(name))
      : writers.length > 1 && !names.some(knowsMembersBy === "addresses" ? isAddress : isNamed);

  const open = new Set(writers.filter(isNameless));
  const placed = new Set<LogMember>();
  for (const { fact, owner, member } of facts) {
    if (placed.size === writers.length) break;
    if (member !== undefined || (fact.type === "named" && fact.isSole)) placed.add(owner);
    if (placed.has(owner)) continue;
    const listed = listedIn(fact, leadersOnly?.includes("added") !== true);
    if (listed.length === 0) continue;
    (listed.some((name) => owner.names.includes(name)) ? placed : open).add(owner);
  }

  return [...open].filter((member) => !placed.has(member));
}

/**
 * The names in a fact that may include its writer. With `isOfAll`, members log their own addition.
 */
function listedIn(fact: TimedFact["fact"], isOfAll: boolean): readonly string[] {
  if (fact.type === "added") return isOfAll ? [fact.other] : [];
  return fact.type === "members" && fact.learners !== undefined ? fact.names : [];
}
