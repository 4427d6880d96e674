/**
 * Finds where a member's clock jumped back, which shows as its log going back in time. The part
 * between two jumps is a run, and has its own offset.
 */
import { groupSegments } from "../../read/records/segments.ts";
import { JUMP_MS } from "../../read/times.ts";
import { type TimeJump, isAfterJump, isNewestFirst } from "../../read/clock-watch.ts";
import type { LinePlace, LoggedFact, ReadLogs } from "../../read/log-reader.ts";
import type { LogMember, MemberFact } from "../members/members.ts";
import type { StepBack } from "./steps-back.ts";
import { PerMember } from "../members/per-member.ts";
import { entryOf } from "../../../../../core/base/index.ts";

/** A part of a member's logs in which its clock did not jump. */
export interface ClockRun {
  readonly member: LogMember;
  /** Absent for the first. */
  readonly jump?: ClockJump;
}

interface ClockJump {
  readonly before: ClockRun;
  /** How far it jumped back, in milliseconds, assuming that no time passed meanwhile. */
  readonly byMs: number;
  /** The first line after the jump, and the first fact from there on. */
  readonly place: LinePlace;
  readonly first: MemberFact;
}

/** Lines in the order of one clock. */
interface Part {
  readonly run: ClockRun;
  readonly first: number;
  last: number;
  line: number;
  /** The highest term so far. */
  term: number;
}

/** What follows a fact in its log, with the fact itself. */
interface Rest {
  readonly last: number;
  /** Its log, anywhere, shows a start. */
  readonly hasStart: boolean;
  /** The highest term, and the lowest. */
  readonly term: number;
  readonly leastTerm: number;
}

/**
 * The run of each fact, in the same order. `facts`: file by file, in the order of their lines.
 * `onOlder` gets each step back that is not taken for a jump.
 */
export function clockRunsOf(
  facts: readonly MemberFact[],
  { timeJumps }: Pick<ReadLogs, "timeJumps">,
  onOlder: (step: StepBack) => void,
): readonly ClockRun[] {
  const firstRuns = new PerMember((member): ClockRun => ({ member }));
  const clockOf = perClock(({ file }): { jumps: readonly TimeJump[] | undefined; part?: Part } => ({
    jumps: timeJumps.get(file),
  }));
  let rests: readonly Rest[] | undefined;
  let shared: ReadonlySet<string> | undefined;
  return facts.map((timed, index) => {
    const { owner, time } = timed;
    const clock = clockOf(timed);
    const { jumps, part: before } = clock;
    // Where one member's log follows another's, the first lines can't be attributed.
    if (before && timed.member === undefined) {
      shared ??= sharedSources(facts);
      if (shared.has(timed.source)) return before.run;
    }
    let part = before;
    const mayJump = before !== undefined && (before.last > time.at || jumps?.length !== 0);
    const jump = mayJump ? jumpBefore(timed, before, jumps) : undefined;
    if (part === undefined || jump !== undefined) {
      if (jump !== undefined) rests ??= restsOf(facts);
      const isSet = jump !== undefined && !isOlder(rests?.[index], jump.before);
      if (jump !== undefined && !isSet) onOlder({ ...jump.place, byMs: jump.byMs });
      const next = isSet
        ? { member: owner, jump: { ...jump, before: jump.before.run } }
        : firstRuns.of(owner);
      part = { run: next, first: time.at, last: time.at, line: timed.line, term: 0 };
      clock.part = part;
    }
    part.last = Math.max(part.last, time.at);
    part.line = timed.line;
    part.term = Math.max(part.term, termOf(timed));
    return part.run;
  });
}

/** The jump, if any, between the last fact of a part and the next fact. */
function jumpBefore(
  timed: MemberFact,
  before: Part,
  jumps: readonly TimeJump[] = [],
): (Omit<ClockJump, "before"> & { readonly before: Part }) | undefined {
  const { file, line, time, source } = timed;
  const found = jumps.find(
    (jump) =>
      !isAfterJump(before.line, jump) &&
      isAfterJump(line, jump) &&
      source === `${file}\n${jump.host ?? ""}`,
  );
  // A banner has the time of the line after it, and has made this jump already.
  if (before.first === before.last && Math.abs(time.at - before.last) <= JUMP_MS) return undefined;
  const byMs = found?.byMs ?? before.last - time.at;
  if (found === undefined && byMs <= JUMP_MS + time.precisionMs) return undefined;
  return { before, byMs, place: { file, line: Math.abs(found?.line ?? line) }, first: timed };
}

/**
 * Whether older lines were put behind newer ones. Terms never go back. People paste excerpts in any
 * order, so in a log without a start only terms that go on rising show a jump.
 */
function isOlder(rest: Rest | undefined, { first, term }: Part): boolean {
  if (rest === undefined) return false;
  if (!rest.hasStart) return term === 0 || rest.term <= term || rest.leastTerm < term;
  return rest.term > 0 && term > 0 ? rest.term < term : rest.last <= first;
}

/** The sources that contain lines from several members. */
function sharedSources(facts: readonly MemberFact[]): ReadonlySet<string> {
  const sources = [...groupSegments(facts, ({ source }) => source).values()];
  const shared = sources.filter((own) => own.some(({ owner }) => owner !== own[0].owner));
  return new Set(shared.map(([{ source }]) => source));
}

/** One clock wrote these lines. */
function clockKeyOf({ source, owner: { name } }: MemberFact): string {
  return `${source}\n${name}`;
}

/** Returns a function that gives the same for all facts of one clock. Most follow their like. */
export function perClock<Value>(make: (first: MemberFact) => Value): (fact: MemberFact) => Value {
  const all = new Map<string, Value>();
  let last: (Pick<MemberFact, "source" | "owner"> & { readonly value: Value }) | undefined;
  return (fact) => {
    const { source, owner } = fact;
    if (last?.source === source && last.owner === owner) return last.value;
    last = { source, owner, value: entryOf(all, clockKeyOf(fact), () => make(fact)) };
    return last.value;
  };
}

/** Each Raft group has its own terms, so they can't be compared. */
function termOf({ term = 0, group }: MemberFact): number {
  return group === undefined ? term : 0;
}

function restsOf(facts: readonly MemberFact[]): readonly Rest[] {
  const rests = new Map<string, Rest>();
  const started = new Set(facts.filter(({ fact }) => fact.type === "started").map(clockKeyOf));
  return facts
    .toReversed()
    .map((timed) => {
      const key = clockKeyOf(timed);
      const later = rests.get(key);
      const rest = {
        last: Math.max(later?.last ?? -Infinity, timed.time.at),
        hasStart: started.has(key),
        term: Math.max(later?.term ?? 0, termOf(timed)),
        leastTerm: Math.min(later?.leastTerm ?? Infinity, termOf(timed) || Infinity),
      };
      rests.set(key, rest);
      return rest;
    })
    .toReversed();
}

/** A log that goes back more often than this mixes many clocks. */
const STEPS_LIMIT = 20;

export function withoutRepeatedLines(logs: ReadLogs): ReadLogs {
  const sources = groupSegments(logs.facts, ({ source }) => source);
  const repeated = new Set([...sources.values()].flatMap(repeatedIn));
  if (repeated.size === 0) return logs;
  const timeJumps = new Map(logs.timeJumps);
  const stepsBack = new Map(logs.stepsBack);
  for (const { file } of repeated) for (const all of [timeJumps, stepsBack]) all.delete(file);
  return { ...logs, timeJumps, stepsBack, facts: logs.facts.filter((fact) => !repeated.has(fact)) };
}

/** The facts after a step back in time, for as long as they repeat earlier ones. */
function repeatedIn(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  const goesBack = ({ time }: LoggedFact, index: number): boolean =>
    index > 0 && (facts[index - 1]?.time.at ?? 0) - time.at > JUMP_MS;
  if (!facts.some(goesBack) || isNewestFirst(facts, ({ time }) => time.at)) return [];
  const keyOf = (each: LoggedFact | undefined): string =>
    JSON.stringify([each?.time.at, each?.member, each?.group, each?.fact, each?.term]);
  let steps = 0;
  return facts.flatMap((fact, index) => {
    const { time } = fact;
    if (!goesBack(fact, index)) return [];
    steps += 1;
    if (steps > STEPS_LIMIT) return [];
    let begin = index;
    while ((facts[begin - 1]?.time.at ?? -Infinity) > time.at - JUMP_MS) begin -= 1;
    const earlier = new Set(facts.slice(begin, index).map(keyOf));
    let end = index;
    while (earlier.has(keyOf(facts[end]))) end += 1;
    return facts.slice(index, end);
  });
}
