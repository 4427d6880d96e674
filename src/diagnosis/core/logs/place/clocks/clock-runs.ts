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
import { entryOf } from "#viewer/core/base/index.ts";

/** A part of a member's logs in which its clock did not jump. */
export interface ClockRun {
  readonly member: LogMember;
  /** The jump that began this run. Absent for a member's first run. */
  readonly jump?: ClockJump;
}

interface ClockJump {
  readonly before: ClockRun;
  /** How far the clock jumped back, assuming that no real time passed between the two lines. */
  readonly byMs: number;
  /** The first line after the jump, and the first fact from there on. */
  readonly place: LinePlace;
  readonly first: MemberFact;
}

/** A stretch of one log in which time doesn't go back. */
interface Part {
  readonly run: ClockRun;
  readonly first: number;
  last: number;
  line: number;
  /** The highest term so far. */
  term: number;
}

/** A summary of a log from one fact to its end. */
interface Rest {
  readonly last: number;
  /** True if the log has a start anywhere, even before this fact. */
  readonly hasStart: boolean;
  /** The highest term from this fact on. `leastTerm` is the lowest. */
  readonly term: number;
  readonly leastTerm: number;
}

/**
 * Returns the clock run of each fact. `facts` must be file by file and in line order. `onOlder` is
 * called for each step back in time that isn't treated as a clock jump.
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

    // In a source with several members, a line without a name may be misattributed, so it isn't a
    // jump.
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

/**
 * Checks whether the log's time goes back just before the fact `timed`, and returns where and how
 * far. `before` is the stretch of the log that leads up to this fact.
 */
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

  // Don't count a jump twice: a banner borrows the next line's time, and so has already made it.
  if (before.first === before.last && Math.abs(time.at - before.last) <= JUMP_MS) return undefined;
  const byMs = found?.byMs ?? before.last - time.at;
  if (found === undefined && byMs <= JUMP_MS + time.precisionMs) return undefined;

  return { before, byMs, place: { file, line: Math.abs(found?.line ?? line) }, first: timed };
}

/**
 * Whether a step back in time means older lines after newer ones, rather than a clock jump. Terms
 * decide, as they never go back. A log without a start may be excerpts pasted in any order, so
 * there a jump needs terms that keep rising.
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

/** A key that is equal for all facts stamped by one clock. */
function clockKeyOf({ source, owner: { name } }: MemberFact): string {
  return `${source}\n${name}`;
}

/**
 * Returns a function that keeps one value per clock. It is fastest for consecutive facts of a
 * clock.
 */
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

/** A fact's term, or 0 in logs with many Raft groups, whose terms can't be compared. */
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

/** How many steps back in time are checked for duplicates. A log with more mixes many clocks. */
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
