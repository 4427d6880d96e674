/** Finds out who wrote each line. Most lines don't say, and a file may mix several members. */
import { anonymousSources } from "./anonymous-sources.ts";
import { type LoggedFact, areOfOneLine, isStop, startsUp } from "../../read/log-fact.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { JUMP_MS, ONE_EVENT_MS } from "../../read/times.ts";

/**
 * Finds a name for each fact's writer, or else uses its source. A line without a name is attributed
 * to the writer of the lines around it. That can fail in the `mixed` sources, where members' lines
 * are interleaved; the owner is then undefined.
 */
export function ownersOf(
  facts: readonly LoggedFact[],
  anonymous = anonymousSources(facts),
): {
  readonly ownerAt: (index: number) => string | undefined;
  readonly mixed: ReadonlySet<string>;
} {
  const merged = sourcesOfSeveral(besideElections(facts));
  const sole = merged.size + anonymous.size === 0 ? soleWritersOf(facts) : undefined;
  const sourceAt = (index: number): string => facts[index]?.source ?? "";
  if (sole !== undefined) {
    return { ownerAt: (index) => sole.get(sourceAt(index)) ?? sourceAt(index), mixed: new Set() };
  }

  const said = facts.map((logged, index) => {
    if (logged.member !== undefined || !merged.has(logged.source)) return logged.member;
    let at = index;
    while (soleNameIn(facts[at]) === undefined && areOfOneLine(logged, facts[at - 1])) at -= 1;
    const next = facts[index + 1];
    return soleNameIn(facts[at]) ?? (areOfOneLine(logged, next) ? soleNameIn(next) : undefined);
  });

  const mixed = new Set([...mixedSources(facts, said), ...sortedSources(facts, said, merged)]);
  const last = new Map<string, string | undefined>();

  const owners = facts.map(({ source }, index) => {
    if (said[index] !== undefined) last.set(source, said[index]);
    return last.get(source);
  });

  /** The index of each source's next fact that names its writer. */
  const nextNamed = new Map<string, number>();
  for (let index = facts.length - 1; index >= 0; index -= 1) {
    const logged = facts[index];
    const name = said[index];
    if (logged === undefined) continue;

    if (name !== undefined) {
      nextNamed.set(logged.source, index);
      continue;
    }

    const { source, fact, time } = logged;
    const after = nextNamed.get(source) ?? facts.length;
    const nextName = said[after];
    const nextAt = facts[after]?.time.at ?? Infinity;
    const isFar = merged.has(source) && Math.abs(nextAt - time.at) > JUMP_MS;
    const isStart = (startsUp(fact) || fact.type === "named") && !isFar;

    // Don't guess who stopped: the others notice a stop at once, so the next line may be anybody's.
    if (mixed.has(source) && (fact.type === "named" || isStop(fact))) {
      owners[index] = undefined;
    } else if (mixed.has(source) && isAboutWriter(logged)) {
      owners[index] = nextAt - time.at <= ONE_EVENT_MS ? nextName : undefined;
    }
    // Startup lines come before Raft's, so they belong to the writer of the next named line.
    else if (isStart || owners[index] === undefined) {
      owners[index] = nextName ?? owners[index] ?? source;
    }
  }

  return {
    ownerAt: (index) => (anonymous.has(sourceAt(index)) ? undefined : owners[index]),
    mixed,
  };
}

/** The writer's name for each source. Undefined if any source names several writers. */
function soleWritersOf(facts: readonly LoggedFact[]): ReadonlyMap<string, string> | undefined {
  const names = new Map<string, string>();
  const areSole = facts.every(({ source, member }) => {
    const known = member === undefined ? member : names.get(source);
    if (known === undefined && member !== undefined) names.set(source, member);
    return known === undefined || known === member;
  });
  return areSole ? names : undefined;
}

/** Whether a fact describes its writer, so that misattributing it would blame the wrong member. */
function isAboutWriter({ fact }: LoggedFact): boolean {
  if (fact.type === "trouble") return fact.other === undefined;
  if (fact.type === "follows") return fact.leader === undefined;
  return startsUp(fact) || ["role", "transfer", "voted", "received-vote"].includes(fact.type);
}

function soleNameIn(logged: LoggedFact | undefined): string | undefined {
  return logged?.fact.type === "named" && logged.fact.isSole ? logged.fact.name : undefined;
}

/** The sources with several members, recognised by a name that changes without a restart. */
function sourcesOfSeveral(facts: readonly LoggedFact[]): ReadonlySet<string> {
  const latest = new Map<string, LoggedFact>();
  const starting = new Set<string>();
  const several = new Set<string>();
  for (const logged of facts) {
    const { source, fact, time } = logged;
    if (startsUp(fact)) starting.add(source);
    if (soleNameIn(logged) === undefined) continue;
    const before = latest.get(source) ?? logged;
    const mayChange = starting.delete(source) && time.at > before.time.at + JUMP_MS;
    if (!mayChange && soleNameIn(before) !== soleNameIn(logged)) several.add(source);
    latest.set(source, logged);
  }

  return several;
}

/** The sources in which members' lines are interleaved rather than concatenated. */
function mixedSources(
  facts: readonly LoggedFact[],
  said: readonly (string | undefined)[],
): ReadonlySet<string> {
  const last = new Map<string, string>();
  const seen = new Set<string>();
  const mixed = new Set<string>();

  // Track starts, because a member that restarts with its old data gets its old id back.
  const starting = new Set<string>();
  facts.forEach(({ source, fact }, index) => {
    const name = said[index];
    if (name === undefined && fact.type === "started") starting.add(source);
    if (name === undefined) return;
    const hasStarted = starting.delete(source);
    if (last.get(source) === name) return;
    if (seen.has(`${source}\n${name}`) && !hasStarted) mixed.add(source);
    seen.add(`${source}\n${name}`);
    last.set(source, name);
  });

  return mixed;
}

/**
 * The `merged` sources that are sorted by time, and so interleaved. Concatenated logs would
 * overlap.
 */
function sortedSources(
  facts: readonly LoggedFact[],
  said: readonly (string | undefined)[],
  merged: ReadonlySet<string>,
): readonly string[] {
  return [...merged].filter((source) => {
    const times = facts.flatMap((each) => (each.source === source ? each.time.at : []));
    const names = new Set(said.filter((name, index) => name && facts[index]?.source === source));
    // Require three members, because two excerpts may be pasted in time order by chance.
    return (
      names.size > 2 && times.every((at, index) => at >= (times[index - 1] ?? at) - ONE_EVENT_MS)
    );
  });
}
