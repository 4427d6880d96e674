/** What is saved of an outage, beside the logs and the bridge's recording. */
import type { ProblemKind } from "#workbench/core/problems/index.ts";
import type { ClusterState } from "#workbench/core/stream/analysis/index.ts";

export const RECORDING = "bridge.ndjson";

/** What the script did, as the problem that must be reported. */
export interface Cause {
  /** Any of these is right. Several only where each describes what was done. */
  readonly kinds: readonly ProblemKind[];
  /** Whom it happened to; a problem must name one of them, and nobody else. */
  readonly members?: readonly string[];
  /** A second fault, in place at the same time. Both must be reported, in either order. */
  readonly also?: Cause;
  /** An effect that must be reported, too. */
  readonly effect?: ProblemKind;
  /** The API doesn't have the cause: a bridge sees only these kinds, or nothing. */
  readonly apiShows?: readonly ProblemKind[];
}

export interface Moment {
  /** Also the folder with the files as they were: `during`, `after`. */
  readonly name: string;
  readonly at: number;
  /** The members through which a write succeeded. */
  readonly writers: readonly string[];
  /** The members that said they lead. */
  readonly leaders: readonly string[];
  /** The fault is still in place. */
  readonly isBroken: boolean;
  readonly cause?: Cause;
  /** Members whose logs were copied earlier than the others. */
  readonly early?: readonly string[];
  readonly steps?: readonly TriedStep[];
}

/** A command that Raftglass advised, run while the fault was in place. */
export interface TriedStep {
  readonly command: string;
  readonly result: "worked" | "failed" | "not run";
  readonly output: string;
}

/** An instant between two failed writes. */
export interface Failure {
  /** How long all writes had been failing. */
  readonly forMs: number;
  /** Of each file, in bytes. */
  readonly sizes: Readonly<Record<string, number>>;
}

export interface OutageTruth {
  readonly system: string;
  readonly version: string;
  readonly did: string;
  readonly moments: readonly Moment[];
  readonly failures: readonly Failure[];
}

/** From the writes and the members' own answers, without Raftglass. */
export function stateAt({ writers, leaders, isBroken }: Moment): ClusterState {
  if (writers.length === 0) return leaders.length === 0 ? "no-leader" : "no-writes";
  if (leaders.filter((name) => writers.includes(name)).length > 1) return "split";
  return isBroken ? "degraded" : "healthy";
}
