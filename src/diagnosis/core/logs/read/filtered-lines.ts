/** Detects logs that were filtered with grep. In such a log, a missing line proves nothing. */
import { SETTLE_MS } from "./times.ts";
import { joinedLinesIn } from "./forms/joined-lines.ts";
import { type LoggedFact, startsUp } from "./log-fact.ts";
import { besideElections } from "./records/fact-kinds.ts";
import type { LineBlock } from "./search/line-block.ts";
import { LINE_END } from "./search/word-search.ts";
import type { Sign } from "./sign.ts";

type TimedFact = LoggedFact & { readonly at: number; readonly owner: unknown };

/** The patterns that people commonly grep for, keyed by the subject's name in the caveat. */
const SEARCHES = {
  "leaders or elections": /leader|(?<!s)elect/i,
  Raft: /raft/i,
  JetStream: /jetstream/i,
} as const;
export type Subject = keyof typeof SEARCHES;
export const SUBJECTS = Object.keys(SEARCHES) as readonly Subject[];

const SAMPLE_BYTES = 64_000;

/** Narrows `subjects` to those that every line at the start of the block mentions. */
export function subjectsOfAll(
  block: LineBlock,
  subjects: readonly Subject[],
  year: number,
): readonly Subject[] {
  if (subjects.length === 0) return subjects;
  const end = block.bytes.indexOf(LINE_END, SAMPLE_BYTES) + 1 || block.bytes.length;
  const records = block.text(0, end).split("\n").slice(0, -1);
  const lines = records.flatMap((text) => joinedLinesIn(text, year) ?? text);
  // Ignore lines without a time, such as shell prompts and titles.
  const timed = lines.filter((line) => /\d:\d\d:\d|\b1\d{9}/.test(line));
  if (timed.length === 0) return lines.length > 1 ? [] : subjects;
  return subjects.filter((subject) => timed.every((line) => SEARCHES[subject].test(line)));
}

/**
 * Returns a caveat if all lines mention one subject, which suggests a grep for it. A subject that
 * is part of the writer's name doesn't count.
 */
export function doubtOfSearch(
  subjects: readonly Subject[],
  facts: readonly TimedFact[],
): string | undefined {
  const [first] = facts;
  // A grep for "raft" matters only for etcd, which logs its alarms and its name outside Raft. Other
  // programs may really log nothing but Raft lines.
  const lacksServer =
    first?.system === "etcd" && besideElections(facts).every(({ fact }) => fact.type !== "named");
  const writer = `${first?.source.slice(first.file.length)} ${first?.program}`;
  const subject = subjects.find(
    (each) => !SEARCHES[each].test(writer) && (each !== "Raft" || lacksServer),
  );

  return subject && `All lines mention ${subject}: those left out may show a problem`;
}

/** The caveat for Kafka's `controller.log`, which nobody has filtered, but lacks Raft's lines. */
export function doubtOfControllerLog(facts: readonly TimedFact[]): string | undefined {
  const isOfController = ({ fact }: TimedFact): boolean =>
    fact.type === "noticed" || fact.type === "announced";
  if (facts[0]?.system !== "Kafka" || leaderSourceOf(facts) === "raft") return undefined;
  if (!facts.some(isOfController)) return undefined;
  return "Raft's own lines are missing: add each controller's server.log";
}

/**
 * The best lines that logs have about leaders:
 * - `raft`: Raft's own.
 * - `announcements`: the application names each leader, but no reason for a change.
 * - `own wins`: the application says at most when it leads, so others may have led in between.
 */
export type LeaderSource = "raft" | "announcements" | "own wins";

export function leaderSourceOf(facts: readonly TimedFact[]): LeaderSource {
  if (facts.some(({ fact }) => fact.type === "role" || fact.type === "follows")) return "raft";
  return facts.some(({ fact }) => fact.type === "announced") ? "announcements" : "own wins";
}

/**
 * The caveat for logs of which `hasOnlyComplaints` is true. It says "some lines" if gossip or
 * the application announced a new leader, because that line isn't a warning.
 */
export function doubtOfComplaints(
  signs: readonly { readonly sign: Sign }[],
  facts: readonly TimedFact[],
): string {
  const win = facts.find(({ fact }) => fact.type === "noticed" && fact.leads);
  const kept = win || signs.some(({ sign }) => sign.kind === "leads") ? "some lines" : "warnings";
  return `If only ${kept} were kept, the trouble may be over: add the rest`;
}

/**
 * Whether the logs seem to have been filtered down to warnings. Election wins and starts are logged
 * at info level, so `grep -i warn` hides every recovery.
 */
export function hasOnlyComplaints(facts: readonly TimedFact[], writers: number): boolean {
  const isNews = ({ fact, system }: TimedFact): boolean =>
    startsUp(fact) ||
    // etcd logs a reconnection as a warning, so that line would survive the filter.
    (fact.type === "reconnected" && system !== "etcd") ||
    fact.type === "role" ||
    fact.type === "requested" ||
    fact.type === "pinged" ||
    (fact.type === "announced" && fact.leader !== undefined && !fact.isWarning) ||
    (fact.type === "follows" && fact.leader !== undefined);

  // A single member's log needs no caveat: the answer covers only that member anyway.
  if (writers < 2 || facts.some(isNews)) return false;
  const end = facts.at(-1)?.at ?? 0;
  const stalled = facts.filter(
    ({ fact, at }) => end - at < SETTLE_MS && fact.trouble === "lost-majority",
  );

  // No caveat is needed if several members still report a lost majority at the end.
  return new Set(stalled.map(({ owner }) => owner)).size < 2;
}
