/**
 * Keeps what it takes to show that a member's term went back: the text of a few lines, which facts
 * lack, and how long its log was silent before each start.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import { type KeptFact, type LinePlace, type LoggedFact, lineKey } from "./log-fact.ts";
import { sharedText } from "./records/shared-names.ts";
import { shortened } from "./signs/sign-log.ts";

export interface TermLine extends LinePlace {
  readonly term: number;
  /** The whole line. `said` is only its message. */
  readonly text: string;
  readonly said: string;
}

/** One member's terms in one group and file. */
interface Course {
  /** The first line of its first term, and of the terms around each step back. */
  readonly kept: TermLine[];
  /** The first lines of its latest terms, the newest first. The very last may not have been stored. */
  readonly recent: TermLine[];
}

export interface TermLines {
  readonly courses: Map<string, Course>;
  /** For each start, by its `lineKey`: the time since the last line of the process before it. */
  readonly silences: Map<string, number>;
}

/** Beyond these limits, a line is only named by its number. */
const LIMITS = { courses: 5_000, kept: 21, recent: 3 } as const;

/** Whether the fact's term, if it has one, is its writer's own. */
export function statesOwnTerm({ type, leads, storedFor }: KeptFact): boolean {
  return type === "role" || type === "follows" || leads === true || storedFor !== undefined;
}

/** The group that a fact's term belongs to. */
export function groupOfTerm({ fact, group }: LoggedFact): string | undefined {
  return group ?? fact.storedFor;
}

export function keepTermLine(
  { courses }: TermLines,
  logged: LoggedFact,
  text: string,
  said: string,
): void {
  const { fact, term } = logged;
  if (term === undefined || !statesOwnTerm(fact)) return;

  const key = courseKey(logged);
  const course = courses.get(key);
  if (course ? course.recent[0]?.term === term : courses.size >= LIMITS.courses) return;

  // With many groups, substrings would keep most of a file in memory.
  const copy = groupOfTerm(logged) === undefined ? shortened : copied;
  const next = { file: logged.file, line: logged.line, term, text: copy(text), said: copy(said) };
  const { kept, recent } = entryOf(courses, key, (): Course => ({ kept: [next], recent: [] }));
  if (term < (recent[0]?.term ?? 0) && kept.length < LIMITS.kept) kept.push(...recent, next);
  if (recent.unshift(next) > LIMITS.recent) recent.pop();
}

/** The kept line of one of these facts, which must all have one writer and group. */
export function findTermLine(
  { courses }: TermLines,
  facts: readonly LoggedFact[],
): TermLine | undefined {
  const wanted = new Set(facts.map(lineKey));
  const files = new Set(facts.map(courseKey));
  return [...files]
    .flatMap((key) => courses.get(key) ?? [])
    .flatMap(({ kept, recent }) => [...kept, ...recent])
    .find((line) => wanted.has(lineKey(line)));
}

function courseKey(logged: LoggedFact): string {
  return `${logged.source}\n${logged.member}\n${groupOfTerm(logged)}`;
}

const copied = (text: string): string => sharedText(shortened(text));
