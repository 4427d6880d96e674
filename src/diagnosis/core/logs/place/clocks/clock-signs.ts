/** Finds evidence of clock offsets other than votes that both ends logged. */
import { entryOf, firstIndexWhere, groupBy, mapSome } from "#viewer/core/base/index.ts";
import { type KeptFact, startsUp } from "../../read/log-fact.ts";
import type { MemberFact, LogMembers } from "../members/members.ts";
import type { ClockRun } from "./clock-runs.ts";
import { PerMember } from "../members/per-member.ts";

export interface ClockSign {
  /**
   * The kind of evidence:
   * - `together`: both members logged the same event, usually at the same moment.
   * - `deposed`: the first won and the second gave up, at once or some rounds apart.
   * - `drift`: a line states the difference between the clocks.
   * - `after`: the second logged something that must have happened later.
   */
  readonly type: "together" | "deposed" | "drift" | "after";
  readonly first: ClockRun;
  readonly second: ClockRun;
  /** The second timestamp minus the first; several if a line may refer to several events. */
  readonly differences: readonly number[];
  /** The timestamp on the second clock. */
  readonly at: number;
  /** How exact the two times are, in milliseconds. */
  readonly precisionMs: number;
  /** True if either timestamp has no zone, and so may be local time. */
  readonly mayBeLocal: boolean;
}

interface RunFact {
  readonly logged: MemberFact;
  readonly run: ClockRun;
  /** The fact's time as written, before any alignment. */
  readonly at: number;
}

/** A line without a term is compared with this many events before it, and as many after. */
const NEAREST = 8;
/** After this many signs of one type between two clocks, only tighter ones are kept. */
const ENOUGH = 500;

/** Collects the evidence of offsets between clocks. `runs` has the clock run of each fact. */
export function clockSignsOf(members: LogMembers, runs: readonly ClockRun[]): readonly ClockSign[] {
  const { facts, named } = members;
  const byTime = mapSome(runs, (run, index) => {
    const logged = facts[index];
    return logged && mayTell(logged.fact) ? { logged, run, at: logged.time.at } : undefined;
  });

  byTime.sort((a, b) => a.at - b.at);
  const signs = new Signs();
  const groups = groupBy(byTime, ({ logged }) => logged.group);
  addSameEvents(signs, byTime, named);
  addDrifts(signs, members, runs);
  for (const own of groups.values()) addSuccessions(signs, own);

  return signs.all;
}

function mayTell(fact: KeptFact): boolean {
  return fact.type === "role" || startsUp(fact) || noticedIn(fact) !== undefined;
}

/** The candidate or leader that the fact's writer has just heard from. */
function noticedIn(fact: KeptFact): string | undefined {
  if (fact.type === "follows") return fact.leader;
  const { type, other } = fact;
  return type === "voted" || type === "was-requested" || type === "pre-voted" ? other : undefined;
}

type Tallies = Partial<Record<ClockSign["type"], { count: number; least: number }>>;

class Signs {
  readonly all: ClockSign[] = [];
  readonly #tallies = new Map<ClockRun, Map<ClockRun, Tallies>>();

  add(type: ClockSign["type"], firsts: readonly RunFact[], second: RunFact, ms?: number): void {
    const first = firsts[0];
    if (first === undefined || first.run.member === second.run.member) return;

    const differences = mapSome(firsts, ({ run, at }) =>
      run === first.run ? (ms ?? second.at - at) : undefined,
    );
    const others = entryOf(this.#tallies, first.run, () => new Map<ClockRun, Tallies>());
    const tallies = entryOf(others, second.run, (): Tallies => ({}));
    tallies[type] ??= { count: 0, least: Infinity };
    const tally = tallies[type];

    // The smallest difference is the most informative: the tightest bound, or the closest match.
    const least = differences.reduce(
      (best, each) => Math.min(best, type === "after" ? each : Math.abs(each)),
      tally.least,
    );

    tally.count += 1;
    if (tally.count > ENOUGH && least === tally.least && type !== "drift") return;

    tally.least = least;
    const one = first.logged.time;
    const other = second.logged.time;

    this.all.push({
      type,
      first: first.run,
      second: second.run,
      differences,
      at: second.at,
      precisionMs: Math.max(one.precisionMs, other.precisionMs),
      mayBeLocal: !one.hasZone || !other.hasZone,
    });
  }
}

/**
 * Adds a sign wherever one member becomes a candidate or the leader, and another logs noticing it.
 */
function addSameEvents(signs: Signs, facts: readonly RunFact[], named: LogMembers["named"]): void {
  const keyOf = (group: string | undefined, name: string, role: string | undefined): string =>
    `${role === "leader" ? "+" : "?"}${name}\n${group ?? ""}`;

  const events = groupBy(
    facts.filter(({ logged: { fact } }) => fact.role === "candidate" || fact.role === "leader"),
    ({ logged: { group, owner, fact } }) => keyOf(group, owner.name, fact.role),
  );

  const byTerm = new Map<string, ReadonlyMap<number | undefined, readonly RunFact[]>>();
  facts.forEach((each) => {
    const { fact, term, group } = each.logged;
    const name = noticedIn(fact);
    if (name === undefined) return;

    const isAsked = fact.type !== "follows";
    const key = keyOf(group, named(name).name, isAsked ? "candidate" : "leader");
    let own: readonly RunFact[] = events.get(key) ?? [];
    if (term !== undefined) {
      own = entryOf(byTerm, key, () => groupBy(own, ({ logged }) => logged.term)).get(term) ?? [];
    }

    const next = firstIndexWhere(0, own.length, (at) => (own[at]?.at ?? 0) > each.at);
    // Skip a request outside the candidate's logged rounds: with many rounds, some would fit by
    // chance.
    if (isAsked && term === undefined && own.length > NEAREST && next % own.length === 0) return;

    signs.add("together", own.slice(Math.max(0, next - NEAREST), next + NEAREST), each);
    if (term !== undefined) signs.add("after", own.slice(0, 1), each);
  });
}

/** Adds the clock drift that members report. Only the member whose clock is ahead logs it. */
function addDrifts(signs: Signs, { facts, named }: LogMembers, runs: readonly ClockRun[]): void {
  const latest = new PerMember((member) => runs.findLastIndex((run) => run.member === member));
  const runFactAt = (index: number): RunFact | undefined => {
    const logged = facts[index];
    const run = runs[index];
    return logged && run && { logged, run, at: logged.time.at };
  };

  facts.forEach(({ fact }, index) => {
    if (fact.trouble !== "clock-drift") return;
    const member = named(fact.other ?? "");
    if (fact.forMs === undefined || member.files.length === 0) return;
    const other = runFactAt(latest.of(member));
    const own = runFactAt(index);
    if (other && own) signs.add("drift", [other], own, fact.forMs);
  });
}

interface Candidacy {
  readonly term: number;
  readonly asked: RunFact;
  won?: RunFact;
  /** The fact in which the candidate became a follower again. */
  ended?: RunFact;
}

/**
 * Adds signs from the order of elections. A winner requests its votes after the previous leader
 * won. When it wins, the old leader and its rivals become followers.
 */
function addSuccessions(signs: Signs, facts: readonly RunFact[]): void {
  const all = candidaciesIn(facts).toSorted((a, b) => a.term - b.term);
  const winners = all.filter(({ won }) => won !== undefined);

  winners.forEach(({ term, asked }, index) => {
    const before = winners[index - 1];
    if (before?.won !== undefined && before.term !== term) signs.add("after", [before.won], asked);
  });

  all.forEach(({ term, won, ended }) => {
    const least = won === undefined ? term : term + 1;
    const win =
      winners[firstIndexWhere(0, winners.length, (at) => (winners[at]?.term ?? 0) >= least)]?.won;
    if (win !== undefined && ended !== undefined) signs.add("deposed", [win], ended);
  });
}

/**
 * All candidacies that have a term. Empty if terms go back, as the cluster was then set up anew.
 */
function candidaciesIn(facts: readonly RunFact[]): readonly Candidacy[] {
  const all: Candidacy[] = [];
  const open = new Map<ClockRun, Candidacy>();
  const terms = new Map<ClockRun, number>();
  for (const each of facts) {
    const {
      logged: { fact, term },
      run,
    } = each;
    if (startsUp(fact)) open.delete(run);
    if (fact.type !== "role" || fact.role === "pre-candidate") continue;

    let candidacy = open.get(run);
    if (fact.role !== "follower" && term !== undefined && term !== candidacy?.term) {
      if (term < (terms.get(run) ?? 0)) return [];
      candidacy = { term, asked: each };
      terms.set(run, term);
      open.set(run, candidacy);
      all.push(candidacy);
    }

    if (candidacy === undefined) continue;
    if (fact.role === "leader") candidacy.won ??= each;
    if (fact.role === "follower") candidacy.ended ??= each;
  }

  return all;
}
