/** Finds files in which the lines of several members are mixed, and don't say who wrote them. */
import { groupBy } from "../../base/index.ts";
import { JUMP_MS } from "../clocks/clock-watch.ts";
import type { LoggedFact } from "../log-reader.ts";

/** One member does not stand for election twice within this time. */
const AT_ONCE_MS = 20;
/** Nor does it get two regular pings from one peer within this time. */
const SOON_MS = 5_000;
/** Within this time every peer sends a ping. */
const PING_ROUND_MS = 60_000;

export function mixedLinesNote(file: string): string {
  return (
    `${file === "-" ? "stdin" : file} mixes lines of several members that don't say whose they ` +
    "are, so those are skipped. Give each member's log as a file of its own, or use --follow."
  );
}

/** They have lines that one member can't have written. */
export function anonymousSources(facts: readonly LoggedFact[]): ReadonlySet<string> {
  const sources = [...groupBy(facts, ({ source }) => source)];
  return new Set(
    sources.flatMap(([source, own]) =>
      !namesWriters(own) && (hasEchoes(own) || hasTwoNames(own) || hasTwoLogs(own)) ? source : [],
    ),
  );
}

/** A line that changes a role says whose it is. */
function namesWriters(facts: readonly LoggedFact[]): boolean {
  return facts.some(({ fact, member, line }, index) => {
    const before = facts[index - 1];
    const isNamed = before?.line === line && before.fact.type === "named";
    return member !== undefined || (fact.type === "role" && isNamed);
  });
}

/** Several members log what they all notice. */
function hasEchoes(facts: readonly LoggedFact[]): boolean {
  const latest = new Map<string, number>();
  let before = -Infinity;
  return facts.some(({ fact, group, time: { at } }) => {
    // Where one log follows another, or repeats a part of itself, times go back.
    if (at < before - JUMP_MS || fact.type === "started") latest.clear();
    before = at;
    const echo = echoOf(fact);
    if (echo === undefined) return false;
    const { key, excludes = key, withinMs } = echo;
    const isEcho = Math.abs(at - (latest.get(`${group} ${excludes}`) ?? -Infinity)) <= withinMs;
    latest.set(`${group} ${key}`, at);
    return isEcho;
  });
}

function echoOf(
  fact: LoggedFact["fact"],
): { readonly key: string; readonly excludes?: string; readonly withinMs: number } | undefined {
  if (fact.type === "pinged") return { key: `ping ${fact.other}`, withinMs: SOON_MS };
  if (!("term" in fact) || fact.term === undefined) return undefined;
  if (fact.type === "role" && fact.role === "candidate")
    return { key: `candidate ${fact.term}`, withinMs: AT_ONCE_MS };
  // The winner of a term has voted for nobody else.
  const [won, voted] = [`won ${fact.term}`, `voted ${fact.term}`];
  if (fact.type === "role" && fact.role === "leader")
    return { key: won, excludes: voted, withinMs: SOON_MS };
  return fact.type === "voted" && fact.granted
    ? { key: voted, excludes: won, withinMs: SOON_MS }
    : undefined;
}

/** Time goes back, and what follows is another member's view of that time, not a repetition. */
function hasTwoLogs(facts: readonly LoggedFact[]): boolean {
  const runs: LoggedFact[][] = [];
  for (const fact of facts) {
    const run = runs.at(-1);
    if (run === undefined || fact.time.at < (run.at(-1)?.time.at ?? 0) - JUMP_MS) runs.push([fact]);
    else run.push(fact);
  }
  return runs.slice(1).some((later, index) => {
    const earlier = runs[index] ?? [];
    const from = Math.max(earlier[0]?.time.at ?? 0, later[0]?.time.at ?? 0);
    const until = Math.min(earlier.at(-1)?.time.at ?? 0, later.at(-1)?.time.at ?? 0);
    if (until - from >= PING_ROUND_MS) {
      const [one, other] = [peersOf(earlier, from, until), peersOf(later, from, until)];
      if (new Set([...one, ...other]).size > Math.max(one.size, other.size)) return true;
    }
    const [before, after] = [newsOf(earlier), newsOf(later)];
    return [...after].some(([news, at]) => {
      const apart = Math.abs(at - (before.get(news) ?? Infinity));
      return apart > 0 && apart <= AT_ONCE_MS;
    });
  });
}

function peersOf(run: readonly LoggedFact[], from: number, until: number): ReadonlySet<string> {
  return new Set(
    run.flatMap(({ fact, time: { at } }) =>
      fact.type === "pinged" && at >= from && at <= until ? fact.other : [],
    ),
  );
}

/** When it last heard of each leader. */
function newsOf(run: readonly LoggedFact[]): ReadonlyMap<string, number> {
  return new Map(
    run.flatMap(({ fact, group, time }) =>
      fact.type === "follows" && fact.leader ? [[`${group} ${fact.leader}`, time.at]] : [],
    ),
  );
}

/** One writer's name follows another's while time goes on, and a configuration lists both. */
function hasTwoNames(facts: readonly LoggedFact[]): boolean {
  let names = new Set<string>();
  let before = -Infinity;
  return facts.some(({ fact, time: { at } }) => {
    if (at < before - JUMP_MS) names = new Set();
    before = at;
    if (fact.type === "named" && fact.isSole) names.add(fact.name);
    return fact.type === "members" && fact.names.filter((name) => names.has(name)).length > 1;
  });
}
