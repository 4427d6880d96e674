/** The state of a simulated cluster as the page shows it, and everything that can be done to it. */
import type { Duration, Instant } from "../../core/base/index.ts";
import type { Fault, FaultId, NodeId, RaftMessage, RaftRole } from "../core/raft/index.ts";
import {
  type Action,
  type Caption,
  type Cover,
  type FoundViolation,
  type Host,
  type HostRequest,
  type Microseconds,
  type Network,
  type Run,
  type SimulationSetup,
  isCut,
} from "../core/simulation/index.ts";
import type { Close } from "../../app/sources/index.ts";
import type {
  JobListener,
  PlaybackControls,
  Session,
  SimulationPlayback,
  AppState,
} from "../../app/store/index.ts";
import type { SimulatedViolation } from "../core/invariants/index.ts";

/** The key that lessons and the playground's buttons write and read. A disc has room for one. */
export const SHOWN_KEY = "x";

/** The true state at an instant, updated a few times a second. Nodes have numbers; see `uuidOf`. */
export interface SimulationState extends Pick<Network, "groups" | "isolated"> {
  readonly at: Instant;
  readonly setup: SimulationSetup;
  readonly nodes: readonly SimulatedNode[];
  /** Messages in flight, the next to arrive first; at most 500. */
  readonly inFlight: readonly SimulatedMessage[];
  /** Links that are cut, each in one direction. */
  readonly cuts?: Network["cuts"];
  /** For every link without conditions of its own. */
  readonly network: Pick<Network, "latency" | "jitter" | "loss">;
  readonly brokenRules: readonly FaultId[];
  readonly autopilot: boolean;
  /** The newest requests of the viewer's client, oldest first. */
  readonly requests: readonly HostRequest[];
}

export interface SimulatedNode extends Pick<
  Host,
  "id" | "name" | "status" | "clockSpeed" | "wiped"
> {
  readonly uuid: string;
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
  /** What its state machine holds. A crash empties it. */
  readonly keys: readonly { readonly key: string; readonly value: string }[];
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
  /** Some server has committed it, whether or not any still knows that. */
  readonly committed: boolean;
  /** A leader, or a running node's committed log, has an entry of another term at this index. */
  readonly conflicting: boolean;
}

export interface FollowerProgress {
  readonly uuid: string;
  readonly matchIndex: number;
  readonly nextIndex: number;
}

export interface SimulatedMessage {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly sentAt: Instant;
  readonly arrivesAt: Instant;
  readonly body: RaftMessage;
}

/** Something that happened, told in the past tense. */
export interface TimedExplanation {
  readonly at: Instant;
  readonly kind:
    | "action"
    | "stopped"
    | "added"
    | "election-won"
    | "stepped-down"
    | "replaced"
    | "kept"
    | "refused"
    | "election-started"
    | "election-lost"
    | "sent"
    | "members"
    | "client"
    | "outcome"
    | "rebuilt"
    | "committed";
  /** The server that it is about; "" for none. */
  readonly uuid: string;
  readonly text: string;
  /** Without it, the sentence goes on with what holds at the instant in view. */
  readonly why?: string | undefined;
  /** The text is the whole sentence: nothing in the cluster explains it. */
  readonly standsAlone?: boolean;
  /** A second sentence, after a text that stands alone. */
  readonly sequel?: string;
  /** The id of the request that was made or answered. */
  readonly request?: number;
  /** An action's label on the time strip. */
  readonly mark?: string;
  /** The term that was won, and the entry that was added. */
  readonly term?: number;
  readonly index?: number;
}

/** The hash of a run: two runs with the same hash had the same events. */
export interface RunHash {
  /** SHA-256 of everything that happened, as 64 hexadecimal digits. */
  readonly hash: string;
  readonly events: number;
  readonly until: Instant;
}

/** What it takes to play a run like a lesson, whichever instant is in view. */
export interface RunScript {
  readonly captions: readonly Caption[];
  readonly cover?: Cover | undefined;
  readonly until: Microseconds;
  readonly lastActionAt: Microseconds | undefined;
}

export interface SimulationView extends SimulationPlayback {
  readonly script: RunScript;
  readonly state: SimulationState;
  readonly explanations: readonly TimedExplanation[];
  /** Also those after the instant in view. */
  readonly allExplanations: readonly TimedExplanation[];
  /** Up to then, some or all explanations are missing. Undefined while all are kept. */
  readonly droppedUntil: Instant | undefined;
  readonly refusal: string | undefined;
  /** The id of the message that the viewer selected. */
  readonly chosenMessage: number | undefined;
  /** Describes the property that was violated, once a rule of Raft has been switched off. */
  readonly violation: string | undefined;
}

export interface HuntProgress {
  /** Worlds tried, and the most that will be. */
  readonly tried: number;
  readonly of: number;
  /** A run has been found and is being shortened. */
  readonly isShortening: boolean;
}

export interface HuntResult extends FoundViolation {
  /** Another property that it violates first. */
  readonly earlierViolation: SimulatedViolation | undefined;
  /** The instants at which something is told. The last one is that of the violation. */
  readonly steps: readonly Instant[];
}

/** A write without a value takes the next letter, which only the engine knows in time. */
export type ViewerAction = Action | Omit<Extract<Action, { type: "write" }>, "value">;

export interface SimulationControls extends PlaybackControls {
  act(action: ViewerAction): void;
  restart(setup: SimulationSetup): void;
  /** Plays a run from its beginning or from `from`; returns a sentence if the text is invalid. */
  openRun(text: string, from?: Instant): string | undefined;
  /** A speed that suits only the open run: a new cluster or a saved run gets the earlier one back. */
  setSpeedOfRun(speed: number): void;
  playFor(duration: Duration): void;
  setCaptions(captions: readonly Caption[]): void;
  setTitle(title: string): void;
  /** Computes the hash of a run. */
  trace(run: Run, listener: JobListener<never, RunHash>): Close;
  /** Searches for a run that violates the property of a rule that is switched off. */
  hunt(fault: Fault, listener: JobListener<HuntProgress, HuntResult | undefined>): Close;
}

/**
 * The store declares only what the rest of the page reads of a simulation. `openSimulation` is its
 * only writer and puts the whole view there, so that both change in one update.
 */
export function simulationOf({ simulation }: AppState): SimulationView | undefined {
  return simulation as SimulationView | undefined;
}

/** All controls of a simulated session, of which the store likewise declares a part. */
export function controlsOf(session: Session | undefined): SimulationControls | undefined {
  return session?.controls as SimulationControls | undefined;
}

export type NetworkState = Pick<SimulationState, "groups" | "isolated" | "cuts">;

/** Whether the network lets a message through. */
export function reaches(
  { groups, isolated, cuts = [] }: NetworkState,
  from: Pick<SimulatedNode, "id"> | undefined,
  to: Pick<SimulatedNode, "id"> | undefined,
): boolean {
  return !!from && !!to && !isCut({ groups, isolated, cuts }, from.id, to.id);
}
