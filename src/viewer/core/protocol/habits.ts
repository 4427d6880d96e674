/**
 * Lists a system's *habits*: the known ways in which it departs from the Raft paper, and which
 * change what its messages mean. `docs/reference/pfsd.md` describes those of pfsd. Other code asks
 * for a habit, and never for the name of the system.
 */
import type { Origin } from "./origin.ts";
import type { RaftFacts } from "./raft-facts.ts";

/** How soon and how late an election timer may run out after it was restarted. */
export interface TimeoutRange {
  readonly minMs: number;
  readonly maxMs: number;
}

export interface ExporterHabits {
  /** A follower stores entries under its own term, so only their ids show whether two differ. */
  readonly relabelsEntries?: true;
  /** A restart resets the commit index to 0, but keeps `lastApplied`. */
  readonly forgetsCommitIndex?: true;
  /** A follower that fails to store entries still answers with success, and refuses the next call. */
  readonly acceptsUnstored?: true;
  /** A member grants a vote only while it is a candidate itself. */
  readonly votesOnlyAsCandidate?: true;
  /** A candidate that has voted for another member asks for votes without its own. */
  readonly skipsOwnVote?: true;
  /** A member that hears from a leader neither answers a vote request nor takes its term. */
  readonly ignoresCandidatesWhileLed?: true;
  /** A candidate that has lost may keep its role while it follows the winner. */
  readonly staysCandidate?: true;
  /** A leader that is answered with a higher term stops sending, but keeps its role for a while. */
  readonly keepsRoleWhenDeposed?: true;
  /** A leader that learns of a higher term may still send heartbeats, which then carry that term. */
  readonly sendsInSuccessorsTerm?: true;
  /** A member keeps none of the entries that its snapshot stands for. */
  readonly compactsFully?: true;
  /** Followers forward writes to the leader's Raft port, and exporters fetch their reports there too. */
  readonly reportsLikeWrites?: true;
  /** The election timeouts from which every member draws, since they can't be configured. */
  readonly timeoutRange?: TimeoutRange;
  /** Neither a granted vote nor a snapshot restarts a member's election timer. */
  readonly restartsTimerOnlyForAppends?: true;
  /** A follower that refuses its leader's entries doesn't restart its election timer. */
  readonly restartsTimerOnlyOnSuccess?: true;
  /** Calls are reported by their receivers, and not by their senders. */
  readonly reportsArrivals?: true;
  /** The name of a member's process, for advice. */
  readonly process?: "pfsd";
}

const NONE: ExporterHabits = {};
const ETCD: ExporterHabits = { ignoresCandidatesWhileLed: true };
const HASHICORP: ExporterHabits = { restartsTimerOnlyOnSuccess: true };
const PFSD: ExporterHabits = {
  relabelsEntries: true,
  forgetsCommitIndex: true,
  acceptsUnstored: true,
  votesOnlyAsCandidate: true,
  skipsOwnVote: true,
  staysCandidate: true,
  keepsRoleWhenDeposed: true,
  sendsInSuccessorsTerm: true,
  compactsFully: true,
  reportsLikeWrites: true,
  timeoutRange: { minMs: 3_000, maxMs: 6_000 },
  restartsTimerOnlyForAppends: true,
  reportsArrivals: true,
  process: "pfsd",
};

export function habitsOf(origin: Origin | undefined): ExporterHabits {
  if (origin?.madeBy === "etcd demo") return ETCD;
  if (origin?.kind === "hashicorp/raft") return HASHICORP;
  return origin?.kind === "pfsd" ? PFSD : NONE;
}

/** The range that a member reports, or else that of its system. */
export function timeoutRangeOf(
  raft: RaftFacts | undefined,
  habits: ExporterHabits,
): TimeoutRange | undefined {
  const minMs = raft?.electionTimeoutMinMs ?? 0;
  const maxMs = raft?.electionTimeoutMaxMs ?? 0;
  return minMs >= 1 && minMs <= maxMs ? { minMs, maxMs } : habits.timeoutRange;
}

/** How far a member knows its log to be committed. An entry that it has applied is committed. */
export function committedIn(
  raft: RaftFacts | undefined,
  habits: ExporterHabits,
): number | undefined {
  const { commitIndex, lastApplied = 0 } = raft ?? {};
  return habits.forgetsCommitIndex && lastApplied > (commitIndex ?? Infinity)
    ? lastApplied
    : commitIndex;
}
