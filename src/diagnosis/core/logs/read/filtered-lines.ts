/**
 * Detects logs that were filtered with grep. In such a log, a missing line proves nothing, so the
 * answer gets a *doubt*: a sentence that says why the logs can't settle the cluster's state.
 */
import { SETTLE_MS } from "./times.ts";
import { joinedLinesIn } from "./forms/joined-lines.ts";
import { type LoggedFact, startsUp } from "./log-fact.ts";
import { besideElections } from "./records/fact-kinds.ts";
import type { LineBlock } from "./search/line-block.ts";
import { LINE_END } from "./search/word-search.ts";
import type { Sign } from "./sign.ts";

/** `owner` is the *writer*: the member that logged the line. */
type TimedFact = LoggedFact & { readonly at: number; readonly owner: unknown };

/** The patterns that people commonly grep for, keyed by the subject's name in the doubt. */
const SEARCHES = {
  "leaders or elections": /leader|(?<!s)elect/i,
  Raft: /raft/i,
  JetStream: /jetstream/i,
} as const;
export type Subject = keyof typeof SEARCHES;
export const SUBJECTS = Object.keys(SEARCHES) as readonly Subject[];

const SAMPLE_BYTES = 64_000;

/** Narrows `subjects` to those that every line at the start of the block mentions. */
export function narrowSubjects(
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

  // A single line without a time may be such a title, and must not clear the log below it. Several
  // may be a log without times. No line of that is tested, so it would keep every subject.
  if (timed.length === 0) return lines.length > 1 ? [] : subjects;

  return subjects.filter((subject) => timed.every((line) => SEARCHES[subject].test(line)));
}

/**
 * Returns a doubt if all lines mention one subject, which suggests a grep for it. A subject that
 * is part of the writer's name doesn't count: the host `electra-1` puts "elect" into every line.
 */
export function doubtOfSearch(
  subjects: readonly Subject[],
  facts: readonly TimedFact[],
): string | undefined {
  const [first] = facts;

  // A grep for "raft" matters only for etcd, which logs its alarms outside Raft. Other programs may
  // really log nothing but Raft lines. etcd also logs its own name (`named`) outside Raft, so a log
  // with that line is not filtered. `besideElections` only shortens the search.
  const isEtcdWithoutName =
    first?.system === "etcd" && besideElections(facts).every(({ fact }) => fact.type !== "named");

  // `source` is "FILE\nHOST". Leave out the file's name, which is not part of the lines.
  const hostAndProgram = `${first?.source.slice(first.file.length)} ${first?.program}`;
  const subject = subjects.find(
    (each) => !SEARCHES[each].test(hostAndProgram) && (each !== "Raft" || isEtcdWithoutName),
  );

  return subject && `All lines mention ${subject}: those left out may show a problem`;
}

/**
 * The doubt for logs of which `hasOnlyComplaints` is true. It says "some lines" if gossip or
 * the application announced a new leader, because that line isn't a warning.
 */
export function doubtOfComplaints(
  signs: readonly { readonly sign: Sign }[],
  facts: readonly TimedFact[],
): string {
  // `noticed` with `leads`: the application says that its own Raft has become leader.
  const win = facts.find(({ fact }) => fact.type === "noticed" && fact.leads);
  const kept = win || signs.some(({ sign }) => sign.kind === "leads") ? "some lines" : "warnings";
  return `If only ${kept} were kept, the trouble may be over: add the rest`;
}

/**
 * Whether the logs seem to have been filtered down to warnings. Election wins and starts are logged
 * at info level, so `grep -i warn` hides every recovery.
 */
export function hasOnlyComplaints(facts: readonly TimedFact[], writers: number): boolean {
  const isInfoLine = ({ fact, system }: TimedFact): boolean =>
    startsUp(fact) ||
    // etcd logs a reconnection as a warning, so that line would survive the filter.
    (fact.type === "reconnected" && system !== "etcd") ||
    fact.type === "role" ||
    // The writer asked for a vote.
    fact.type === "requested" ||
    // The writer received a peer's regular ping.
    fact.type === "pinged" ||
    // The application named the leader.
    (fact.type === "announced" && fact.leader !== undefined && !fact.isWarning) ||
    (fact.type === "follows" && fact.leader !== undefined);

  // A single member's log needs no doubt about filtering: the answer covers only that member.
  if (writers < 2 || facts.some(isInfoLine)) return false;

  const end = facts.at(-1)?.at ?? 0;
  const stalled = facts.filter(
    ({ fact, at }) => end - at < SETTLE_MS && fact.trouble === "lost-majority",
  );

  // Nor do logs in which several writers still report a lost majority at the end.
  return new Set(stalled.map(({ owner }) => owner)).size < 2;
}
