/** Finds out which names mean the same member: ids, addresses, names, and the files themselves. */
import { ownedBy } from "../../read/records/fact-record.ts";
import { groupSegments } from "../../read/records/segments.ts";
import type { KeptFact, LoggedFact } from "../../read/log-fact.ts";
import { entryOf, groupBy } from "#viewer/core/base/index.ts";
import { THIS_MEMBER } from "#workbench/core/problems/index.ts";
import {
  type WrittenFact,
  joinByDomain,
  joinByElimination,
  joinByHost,
  joinByOwnVote,
  joinByTerm,
  joinCutIds,
  joinLateLogs,
} from "./unnamed-writers.ts";
import { systemNamed } from "../../read/systems/index.ts";
import { isAddress } from "./addresses.ts";
import { withoutAmbiguousNames } from "./ambiguous-names.ts";
import { ownersOf } from "./owners.ts";
import { SameNames } from "./same-names.ts";
import { type LogSource, namesOfSources } from "./source-names.ts";
import { besideElections, distinctFacts } from "../../read/records/fact-kinds.ts";
import { withoutBystanders } from "./bystanders.ts";
import { withForgottenNodes } from "./forgotten-nodes.ts";
import { withTruePeerStops } from "./stopped-peers.ts";

export interface LogMember {
  readonly name: string;
  /** Every name that log lines use for the member. */
  readonly names: readonly string[];
  /** The member's own log files. Empty if it is only mentioned by others. */
  readonly files: readonly string[];
}

/** A fact, and the member that logged it. */
export interface MemberFact extends LoggedFact {
  readonly owner: LogMember;
}

/** A fact with its time converted to the first member's clock. */
export interface TimedFact extends MemberFact {
  readonly at: number;
}

export interface LogMembers {
  /** All members, sorted by name. */
  readonly all: readonly LogMember[];
  readonly facts: readonly MemberFact[];
  /** The member that has this name. */
  readonly named: (name: string) => LogMember;
  /** Facts from files that mix several members' lines without saying who wrote them. */
  readonly unowned: readonly LoggedFact[];
  /** The sources in which several members' lines are interleaved. */
  readonly mixed: ReadonlySet<string>;
}

const ID = /^(?:peer:|[0-9a-f]{8}-[0-9a-f]{4}-|[0-9a-f]{4,16}$)/i;

/** What else helps to identify members, besides the facts. */
interface MemberClues {
  /** All files that were read. */
  readonly files?: readonly string[];
  /** The time of each writer's last line. */
  readonly ends?: ReadonlyMap<string, number>;
  /** Members that earlier lines of the same logs have shown. Those with logs keep their names. */
  readonly known?: readonly LogMember[];
  /** The sources whose lines can't be attributed. Pass this if the facts are too few to show it. */
  readonly anonymous?: ReadonlySet<string>;
}

export function findMembers(all: readonly LoggedFact[], clues: MemberClues = {}): LogMembers {
  const { known = [] } = clues;
  const settled = known.flatMap(({ names }) => names);

  // These come first, because a peer that is removed or has stopped must have been a member.
  const meant = withTruePeerStops(withForgottenNodes(all));
  const logged = withoutAmbiguousNames(withoutBystanders(meant), clues.ends, settled);
  const groups = new SameNames();
  for (const { names } of known) for (const name of names) groups.join(names[0] ?? name, name);
  const { ownerAt, mixed } = ownersOf(logged, clues.anonymous);
  const facts = withOwners(logged, ownerAt);
  const ownNames = new Map<string, Set<string>>();
  const files = new Map<string, Set<string>>();
  const distinct = distinctFacts(facts);

  distinct.forEach(({ fact, file, owner }) => {
    if (files.get(owner)?.has(file) !== true) {
      files.set(owner, (files.get(owner) ?? new Set()).add(file));
      groups.add(owner);
    }

    if (fact.type === "named") {
      groups.join(owner, fact.name);
      ownNames.set(owner, (ownNames.get(owner) ?? new Set()).add(fact.name));
    } else if (fact.type === "members") {
      fact.names.forEach((name, at) => groups.join(name, fact.also?.[at] ?? name));
    } else {
      for (const name of othersIn(fact)) groups.add(name);
    }
  });

  const cut = joinCutIds(groups);
  const writers = groupBy(distinct, ({ source }) => source);
  const hasOneWriter = (source: string): boolean =>
    new Set(writers.get(source)?.map(({ owner }) => groups.of(owner))).size === 1;
  if (![...writers.keys()].every(hasOneWriter)) joinRestored(facts, groups);
  joinStrangers(facts, groups);
  const outside = outsideNames(facts, groups, hasOneWriter, clues.files ?? []);
  for (const [owner, name] of outside) groups.join(owner, name);
  joinByHost(outside, groups);
  joinUnnamed(facts, distinct, groups);
  const isOnlyWriter = new Set([...files.keys()].map((owner) => groups.of(owner))).size === 1;
  const byRoot = new Map<string, LogMember>();
  for (const names of groups.all()) {
    const given = names.flatMap((name) => [...(ownNames.get(name) ?? [])]);
    const fromSource = names.flatMap((name) => outside.get(name) ?? []);
    const inLines = names.filter(
      (name) => !name.includes("\n") && !fromSource.includes(name) && !cut.has(name),
    );
    const own = new Set(names.flatMap((each) => [...(files.get(each) ?? [])]));
    const before = known.find(
      (each) => each.files.length > 0 && names.includes(each.names[0] ?? ""),
    );
    const name =
      before?.name ?? bestName(given, fromSource, inLines) ?? nameOfFile([...own][0], isOnlyWriter);
    const member: LogMember = { name, names, files: [...own] };
    for (const each of names) byRoot.set(each, member);
  }

  giveLabels(byRoot, besideElections(facts));
  const named = finderIn(byRoot);

  // Replace each owner's name with its member. No other history uses these records, so change them.
  facts.forEach((fact) => {
    (fact as { owner: unknown }).owner = named(fact.owner);
  });

  return {
    all: [...new Set(byRoot.values())].toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    facts: facts as readonly LoggedFact[] as readonly MemberFact[],
    named,
    mixed,
    unowned:
      facts.length === logged.length
        ? []
        : logged.filter((_, index) => ownerAt(index) === undefined),
  };
}

/**
 * Gives each fact its owner. Returns the same array if possible, which keeps caches for it valid.
 */
function withOwners(
  facts: readonly LoggedFact[],
  ownerAt: (index: number) => string | undefined,
): readonly WrittenFact[] {
  let copy: LoggedFact[] | undefined;
  facts.forEach((fact, index) => {
    const owner = ownerAt(index);
    const owned = owner === undefined ? undefined : ownedBy(fact, owner);
    if (owned !== fact) copy ??= facts.slice(0, index);
    if (owned !== undefined) copy?.push(owned);
  });
  return (copy ?? facts) as readonly WrittenFact[];
}

function joinUnnamed(
  facts: readonly WrittenFact[],
  distinct: readonly WrittenFact[],
  groups: SameNames,
): void {
  const { knowsMembersBy } = systemNamed(facts[0]?.system) ?? {};
  if (knowsMembersBy === "addresses") {
    joinByDomain(distinct, groups);
    joinByOwnVote(facts, groups);
  }

  if (distinct.some(({ owner, source }) => owner === source)) joinByTerm(facts, groups);
  if (knowsMembersBy === "ids") {
    joinLateLogs(facts, distinct, groups, othersIn);
  } else {
    joinByElimination(distinct, groups);
  }
}

/**
 * Returns a lookup by name. As a closure in `findMembers`, it would keep all its lists in memory.
 */
function finderIn(byName: ReadonlyMap<string, LogMember>): LogMembers["named"] {
  const strangers = new Map<string, LogMember>();
  const strangerOf = (name: string): LogMember =>
    entryOf(strangers, name, () => ({ name, names: [name], files: [] }));
  return (name) => byName.get(name) ?? strangerOf(name);
}

/**
 * Gives display names to the members that have no log, and are known only by an id or an address.
 */
function giveLabels(byName: Map<string, LogMember>, facts: readonly LoggedFact[]): void {
  const labels = new Map<string, Set<string>>();
  const addresses = new Map<string, string>();
  for (const { fact } of facts) {
    if (fact.address !== undefined && fact.other !== undefined) {
      addresses.set(fact.other, fact.address);
    }
    for (const [name, address] of fact.labels ?? []) {
      entryOf(labels, address, () => new Set()).add(name);
    }
  }

  // Use a label only if it is the only one for the member's addresses.
  const labelOf = ({ names }: LogMember): string | undefined => {
    const own = names.flatMap((name) => [...(labels.get(addresses.get(name) ?? name) ?? [])]);
    return new Set(own).size === 1 ? own[0] : undefined;
  };

  const all = [...new Set(byName.values())];
  const taken = new Set(all.map(({ name }) => name));
  for (const [name, [member, rival]] of groupBy(all, labelOf)) {
    // Names must be unique, and a replaced member may have had the same label.
    if (name === undefined || rival !== undefined || taken.has(name)) continue;
    if (member.files.length > 0 || isChosen(member.name)) continue;
    const labelled = { ...member, name };
    for (const each of member.names) byName.set(each, labelled);
  }
}

/** Joins each member's ids from before and after a restore, which gives every member a new id. */
function joinRestored(facts: readonly WrittenFact[], groups: SameNames): void {
  if (!besideElections(facts).some(({ fact }) => fact.type === "started")) return;
  const successions = [...groupBy(facts, ({ source }) => source).values()].flatMap((own) => {
    const [{ owner: old }] = own;
    const oldNames = groups.of(old);
    const place = own.findIndex(({ owner }) => !oldNames.has(owner));
    const last = own[place - 1];
    const first = own[place];
    if (last === undefined || first?.fact.type !== "started" || !ID.test(old)) return [];
    const names = groups.of(first.owner);
    const goesOn = own.slice(place).every(({ owner }) => names.has(owner));
    return goesOn && first.time.at > last.time.at ? [[old, first.owner] as const] : [];
  });

  // If it happens in only one file, that may be two members' logs concatenated.
  if (successions.length > 1) for (const [old, name] of successions) groups.join(old, name);
}

/** Joins ids that share an address: a member with another cluster's token derives different ids. */
function joinStrangers(facts: readonly WrittenFact[], groups: SameNames): void {
  if (!besideElections(facts).some(({ fact }) => fact.type === "met-stranger")) return;
  const ids = new Map<string, string>();
  for (const { fact } of facts) {
    if (fact.address === undefined || fact.other === undefined) continue;
    groups.join(ids.get(fact.address) ?? fact.other, fact.other);
    ids.set(fact.address, fact.other);
  }
}

/** The fallback name for a member whose log never names it. */
function nameOfFile(file: string | undefined, isOnlyWriter: boolean): string {
  if (file === undefined) return "?";
  return file === "-" || isOnlyWriter ? THIS_MEMBER : file;
}

function isChosen(name: string): boolean {
  return !ID.test(name) && !isAddress(name);
}

/** Prefers a configured name, then the file's name; an address or an id is the last resort. */
function bestName(
  given: readonly string[],
  fromSource: readonly string[],
  inLines: readonly string[],
): string | undefined {
  // Don't name a TiKV store after a peer id, since it has a different one in each region.
  const isStore = given.filter((name) => name.startsWith("peer:")).length > 1;
  const other = [...given, ...inLines].find((name) => !isStore || !name.startsWith("peer:"));
  return given.find(isChosen) ?? inLines.find(isChosen) ?? fromSource[0] ?? other;
}

/** Derives names from file paths and hosts, keyed by owner. Only single-member sources are used. */
function outsideNames(
  facts: readonly WrittenFact[],
  groups: SameNames,
  hasOneWriter: (source: string) => boolean,
  files: readonly string[],
): ReadonlyMap<string, string> {
  const owners = new Map<LogSource, string>();
  for (const [source, own] of groupSegments(facts, (fact) => fact.source)) {
    const [{ owner, file, time, system }] = own;
    const names = groups.of(owner);
    if (!hasOneWriter(source)) continue;
    // Addresses that change at each start don't tell two members' logs apart.
    const isNameless = names.size === 1 || systemNamed(system)?.changesPort === true;
    const identity = owner === source && isNameless ? undefined : names;
    const span = { from: time.at, to: own.at(-1)?.time.at ?? time.at };
    owners.set({ file, host: source.slice(file.length + 1), identity, ...span }, owner);
  }

  const names = [...namesOfSources([...owners.keys()], files)];
  return new Map(names.map(([source, name]) => [owners.get(source) ?? "", name]));
}

/** The members that a fact names. */
export function othersIn(fact: KeptFact): readonly string[] {
  if (fact.type === "follows") return [fact.leader, fact.lost].filter((name) => name !== undefined);
  if (fact.type === "announced") return fact.leader === undefined ? [] : [fact.leader];
  if (fact.type === "peer-down") return fact.isMember ? [fact.other] : [];
  if (fact.type === "members") return fact.names;
  if (fact.type === "transfer") return fact.to === undefined ? [] : [fact.to];
  // Skip connections, whose addresses may not match any member's known names.
  if (fact.type === "trouble" || fact.type === "reconnected" || fact.type === "pinged") return [];
  return fact.other !== undefined ? [fact.other] : [];
}
