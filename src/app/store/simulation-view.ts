/** The state of a simulated cluster as the page shows it, and everything that can be done to it. */
import type { Duration, Instant, Result } from "../../core/base/index.ts";
import type { FaultId, MembershipChange, NodeId, RaftRole } from "../../core/teach/raft/index.ts";
import type {
  Action,
  FoundViolation,
  ExplainedKind,
  HostStatus,
  Microseconds,
  Setup,
} from "../../core/teach/simulation/index.ts";
import type { Close } from "../sources/index.ts";
import type { Violation } from "../../core/teach/invariants/index.ts";

/** The true state at an instant, updated a few times a second. Nodes have numbers; see `uuidOf`. */
export interface SimulationState {
  readonly at: Instant;
  readonly setup: Setup;
  readonly nodes: readonly SimulatedNode[];
  /** Messages in flight, the next to arrive first; at most 500. */
  readonly inFlight: readonly SimulatedMessage[];
  /** The groups of a partition; empty without one. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly isolated: readonly NodeId[];
  /** Links that are cut, each in one direction. */
  readonly cuts?: readonly { readonly from: NodeId; readonly to: NodeId }[];
  /** For every link without conditions of its own. */
  readonly network: NetworkConditions;
  readonly brokenRules: readonly FaultId[];
  readonly autopilot: boolean;
}

export interface NetworkConditions {
  readonly latency: Microseconds;
  /** The most that is added to the latency, at random. */
  readonly jitter: Microseconds;
  readonly loss: number;
}

export interface SimulatedNode {
  readonly id: NodeId;
  readonly uuid: string;
  readonly name: string;
  readonly status: HostStatus;
  readonly role: RaftRole;
  readonly term: number;
  /** The uuid of the candidate that it voted for in this term. */
  readonly votedFor: string | undefined;
  readonly timer: ElectionTimer | undefined;
  /** Only for a candidate; its own vote counts as granted. */
  readonly ballot: VoteCount | undefined;
  readonly commitIndex: number;
  readonly applied: number;
  /** Index of the last entry in the snapshot; 0 without one. */
  readonly snapshotIndex: number;
  readonly log: readonly SimulatedEntry[];
  /** Only for a leader: the progress of each other node. */
  readonly followers: readonly FollowerProgress[];
  readonly isVoter: boolean;
  readonly isLearner: boolean;
  /** As this node knows them; during a joint change the old voters count, too. */
  readonly members?: { readonly voters: readonly NodeId[]; readonly outgoing: readonly NodeId[] };
  readonly keys: readonly { readonly key: string; readonly value: string }[];
  /** In thousandths of real speed. */
  readonly clockSpeed: number;
  readonly wiped: boolean;
}

/** The timer of a running follower or candidate; messages from a leader restart it. */
export interface ElectionTimer {
  readonly startedAt: Instant;
  readonly expiresAt: Instant;
}

export interface VoteCount {
  readonly granted: readonly string[];
  readonly refused: readonly string[];
  readonly needed: number;
}

export interface SimulatedEntry {
  readonly index: number;
  readonly term: number;
  readonly text: string;
  readonly committed: boolean;
  /** A leader, or a running node's committed log, has an entry of another term at this index. */
  readonly conflicting: boolean;
}

export interface FollowerProgress {
  readonly uuid: string;
  readonly matchIndex: number;
  readonly nextIndex: number;
  readonly state: "probe" | "replicate" | "snapshot";
}

export interface SimulatedMessage {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly term: number;
  readonly sentAt: Instant;
  readonly arrivesAt: Instant;
  readonly fields: readonly { readonly name: string; readonly value: string }[];
}

export interface TimedExplanation {
  readonly at: Instant;
  readonly kind: ExplainedKind;
  readonly uuid: string;
  readonly text: string;
}

/** Only the last `capacity` explanations are kept: up to `until`, some or all are missing. */
export interface DroppedExplanations {
  readonly capacity: number;
  readonly until: Instant;
}

/** The hash of a run: two runs with the same hash had the same events. */
export interface RunHash {
  /** SHA-256 of everything that happened, as 64 hexadecimal digits. */
  readonly hash: string;
  readonly events: number;
  readonly until: Instant;
}

export interface SimulationView {
  readonly state: SimulationState;
  readonly playing: boolean;
  /** Simulated time per real time; 0.001 to 100. */
  readonly speed: number;
  /** How far it has been simulated: `truth.at` may lie before it after a step back. */
  readonly end: Instant;
  readonly explanations: readonly TimedExplanation[];
  /** Undefined while all explanations are kept. */
  readonly droppedExplanations: DroppedExplanations | undefined;
  readonly refusal: string | undefined;
  /** The id of the message that the viewer selected. */
  readonly chosenMessage: number | undefined;
  /** The run so far as text for the address, `#run=…`; undefined if it is too long. */
  readonly runText: string | undefined;
  /** Describes the property that was violated, once a rule of Raft has been switched off. */
  readonly violation: string | undefined;
  /** From here on the timeline is complete; earlier messages were skipped, in part or all. */
  readonly completeFrom: Instant;
  /** Runs that were replaced by another one, newest first; at most 10. */
  readonly savedRuns: readonly SavedRun[];
}

export interface SavedRun {
  readonly id: number;
  /** Where the run that replaced it branches off; undefined where nothing is shared. */
  readonly forkedAt: Instant | undefined;
  readonly until: Instant;
  readonly actionCount: number;
}

/** The earlier instant in view, and whether it is playing. */
export interface PastView {
  readonly at: Instant;
  readonly playing: boolean;
}

/** Progress and result of a job beside the simulation; `done` or `failed` comes last. */
export type JobEvent<Progress, Outcome> =
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "done"; readonly outcome: Outcome }
  | { readonly type: "failed"; readonly sentence: string };

export interface HuntProgress {
  /** Worlds tried, and the most that will be. */
  readonly tried: number;
  readonly of: number;
  /** A run has been found and is being shortened. */
  readonly isShortening: boolean;
}

export interface HuntResult extends FoundViolation {
  /** Another property that it violates first. */
  readonly earlierViolation: Violation | undefined;
}

/** A run as a recording: everything that an exporter of that cluster would have sent. */
export interface RunRecording {
  readonly file: Blob;
  readonly messages: number;
  /** Later than the run's beginning if that did not fit. */
  readonly from: Instant;
  readonly until: Instant;
  readonly limits: { readonly messages: number; readonly bytes: number };
}

export type JobListener<Progress, Outcome> = (event: JobEvent<Progress, Outcome>) => void;

export interface SimulationControls {
  act(action: Action): void;
  play(): void;
  pause(): void;
  step(): void;
  seek(at: Instant): void;
  /** Shows the state at an earlier instant, paused; `undefined` ends that. */
  viewPast(at: PastView | undefined, goesOn?: boolean): void;
  /** Continues from the instant in view, and saves what came after as a run. */
  fork(playsOn: boolean, done: () => void): void;
  /** Opens the end of a saved run, and saves the current one. */
  openSavedRun(id: number): void;
  setSpeed(speed: number): void;
  chooseMessage(id: number | undefined): void;
  restart(setup: Setup): void;
  /** Plays a run from its beginning or from `from`; returns a sentence if the text is invalid. */
  openRun(text: string, from?: Instant): string | undefined;
  playFor(duration: Duration): void;
  /** Computes the hash of a run; returns a function that cancels it. */
  trace(runText: string, done: (result: Result<RunHash, string>) => void): () => void;
  /** Writes the run so far as a recording, with progress from 0 to 1; the result cancels it. */
  record(listener: JobListener<number, RunRecording>): Close;
  /** Searches for a run that violates the property of a rule that is switched off. */
  hunt(fault: FaultId, listener: JobListener<HuntProgress, HuntResult | undefined>): Close;
}

export type { Action, FaultId, MembershipChange };
