/** Texts of “Break a rule”, with the properties of Raft (Figure 3 of the paper, and more). */
import type { Instant } from "#viewer/core/base/index.ts";
import { FAULTS, type FaultId, type RaftProperty } from "#classroom/core/raft/index.ts";
import { formatInstant } from "#workbench/app/store/format.text.ts";
import type { Invariant, SimulatedViolation } from "#classroom/core/invariants/index.ts";

export const PROPERTY_TEXT: Readonly<Record<RaftProperty | Invariant, string>> = {
  ElectionSafety: "Election Safety: at most one leader in a term",
  LeaderAppendOnly: "Leader Append-Only: a leader never overwrites its own log",
  LogMatching: "Log Matching: same index and term, same log up to there",
  LeaderCompleteness: "Leader Completeness: a new leader has all that was committed",
  StateMachineSafety: "State Machine Safety: no two servers apply different entries at an index",
  Linearizability: "Linearizability: a read gives what was written last",
  Liveness: "Liveness: a leader is elected in the end",
  MoreThanOneLeader: "More Than One Leader: no two lead the same term at once",
  QuorumLog: "Quorum Log: what is committed is in a log of every majority",
  MoreUpToDateCorrect: "More Up-To-Date: who may get a vote has what the voter has committed",
  CommittedIsDurable: "Committed Is Durable: what is committed is on a disk of every majority",
  TermsNeverAhead: "Terms Never Ahead: no message and no disk is ahead of its server",
  PromisesAreDurable: "Promises Are Durable: what a message tells of is on its sender's disk",
};

export function propertyName(property: RaftProperty): string {
  return PROPERTY_TEXT[property].split(":")[0] ?? property;
}

/** The titles of the rules that are switched off. */
function ruleTitles(broken: readonly FaultId[]): string {
  const rules = FAULTS.filter(({ id }) => broken.includes(id));
  return rules.map(({ title }) => title).join(", ");
}

export const brokenRulesText = {
  introduction: "Switch off one rule of the algorithm. What then runs is marked “modified Raft”.",
  mark: "modified Raft",
  switchedOff: (broken: readonly FaultId[]) => `Switched off: ${ruleTitles(broken)}`,
  restore: "Back to Raft",
  list: "Rules that can be switched off",
  isOff: "switched off",
  switchOff: "Switch it off here",
  switchOn: "Switch it on again",
  endangers: (property: RaftProperty) => `Endangers ${PROPERTY_TEXT[property]}.`,
  requires: (options: readonly string[]) =>
    ` It changes something only with ${options.join(" and ")}.`,
  preVote: "PreVote",
  checkQuorum: "CheckQuorum",
  readsByLease: "reads by lease",

  search: "Search for a run in which it goes wrong",
  stopSearch: "Stop the search",
  searchProgress: "Runs tried",
  searching: (rule: string, runs: number) => `“${rule}”: tried ${runs} runs`,
  shortening: (rule: string, run: number) => `“${rule}” goes wrong in run ${run}. Shortening it…`,
  notFound: (rule: string, property: RaftProperty) =>
    `“${rule}” did not violate ${propertyName(property)} in any run that was tried.`,

  violation: "Violation",
  ahead: "Later in this run: ",
  happened: "Violated: ",
  stepsPlayed: (played: number, all: number) => `${played} of ${all} steps played`,
  nextStep: "Next step",
  playToViolation: "Play to the violation",
  backToStart: "Back to the start",
  earlierViolation: ({ invariant, sentence }: SimulatedViolation, at: Instant, isPast: boolean) =>
    `Before it, at ${formatInstant(at)}, another property ${isPast ? "was" : "is"} violated. ` +
    `${PROPERTY_TEXT[invariant]}. ${sentence}`,
};
