/** The words of the replicated log. */
import { inWords, listOf } from "#viewer/core/base/index.ts";
import { formatNumber } from "../store/format.text.ts";

const entries = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`;

export const logText = {
  index: "index",
  behindBy: "behind by",
  numbers: {
    term: "number: the entry’s term",
    lastLogIndex: "by last index stored",
    matchIndex: "by last index replicated",
    commitIndex: "by commit index",
  },
  states: {
    committed: "committed",
    open: "not committed",
    stored: "stored",
    snapshot: "in a snapshot",
    absent: "absent",
    coming: "on its way",
    unseen: "not reported",
  },
  legend: {
    committed: "committed",
    open: "not committed",
    overwritten: "overwritten",
    stored: "may be committed",
    bar: "stored",
    missing: "missing",
    commit: "own commit index",
  },
  entries,
  numberKey: "number: term",
  term: (term: number | undefined) => `term ${term ?? "unknown"}`,
  overwrote: (term: number, letter?: string) =>
    `${letter ? `write ${letter}` : "an entry"} of term ${term} was overwritten here`,
  serial: (serial: number) => `serial number ${serial}`,
  skipped: "skipped",
  named: (index: number, name: string) => `Entry ${index}: ${name}`,
  snapshot: "snapshot",
  nothing: "No entries have been reported yet.",
  behind: (count: number) => `${formatNumber(count)} behind`,
  olderTerm: "in an older term",
  atIndex: (index: number) => `at index ${formatNumber(index)}`,
  upToDate: "up to date",
  lastSeen: "up to date when last seen",
  catchingUp: "catching up",
  stalled: (time: string) => `no progress for ${time}`,
  omitted: (count: number) =>
    `${formatNumber(count)} more ${count === 1 ? "member is" : "members are"} no further behind.`,
  committedUpTo: (index: number, rate = 0) => ({
    lead: `Committed up to ${formatNumber(index)}${rate > 1 ? "," : "."}`,
    rest: rate > 1 ? `at ${formatNumber(rate)} entries a second.` : "",
  }),
  twoTerms: (index: number, terms: readonly number[]) =>
    `Entry ${index} is the same under terms ${listOf(terms.map(String))}:`,
  leaderLacks: (leader: string) => `${leader} leads without it, and may overwrite it.`,
  ofTerm: (index: number, term: number) => `${index} of term ${term}`,
  copies: (entry: string, copies: number, voters: number, isExact: boolean) =>
    `Entry ${entry} is on ${isExact ? "" : "at least "}${inWords(copies)} of ${inWords(voters)}.`,
  needs: (majority: number) => `It takes ${inWords(majority)} to commit.`,
  awaited: "The leader awaits the answers.",
  noCommit: "No commit has been seen.",
  doomed: (index: number, term: number) => `Entry ${index} of term ${term} will be overwritten.`,
  braces: {
    doomed: { lead: "Not committed:", rest: "will be overwritten" },
    open: { lead: "Not committed:", rest: "no majority" },
    committed: { lead: "Committed", rest: "by the majority" },
  },
};
