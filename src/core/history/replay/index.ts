export {
  type ElectionReplay,
  type ElectionStep,
  type RoleChange,
  type StepMessage,
  type Vote,
  type VoteTally,
  formatOffset,
} from "./election-replay.ts";
export { type ElectionSpan, electionsIn, findElections } from "./election-spans.ts";
export { replayElection } from "./replay-election.ts";
