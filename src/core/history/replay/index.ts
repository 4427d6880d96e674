export * from "./election-replay.ts";
export { type ElectionSpan, electionsIn, findElections } from "./election-spans.ts";
export { replayElection } from "./replay-election.ts";
