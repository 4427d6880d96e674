/** One test of somebody's own Raft, as plain data over time. */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import type { CheckResult } from "../check/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import type { Conventions } from "../conventions/index.ts";
import type { KnownLog } from "./known-log.ts";

/** What is known of a node from `at` on. */
export interface KnownNodeState {
  readonly at: Instant;
  readonly status: NodeStatus;
  readonly term: number | undefined;
  /** The test has crashed the node. */
  readonly isStopped: boolean;
  readonly log: KnownLog;
  readonly commitIndex: number | undefined;
  readonly applied: number | undefined;
}

interface TestedNode {
  readonly uuid: string;
  /** The node's name, made safe to display. */
  readonly name: string;
  readonly history: KnownNodeState[];
}

/** Who can reach whom, by uuid. Empty while the network is whole. */
export type NodeGroups = readonly (readonly string[])[];

/** Something that the test did. Crashes and cuts that come in a burst are one step. */
export type TestStep = { readonly at: Instant } & (
  | { readonly type: "start" | "passed" }
  | { readonly type: "step"; readonly text: string; readonly passed?: boolean | undefined }
  | { readonly type: "failed"; readonly text: string }
  | {
      readonly type: "faults";
      readonly crashed: readonly string[];
      readonly restarted: readonly string[];
      /** The running nodes, the largest group first. Absent if the network did not change. */
      readonly groups?: NodeGroups | undefined;
    }
);

/** Something that a node did. */
export type NodeNews = { readonly at: Instant; readonly node: string } & (
  | { readonly type: "role"; readonly status: NodeStatus; readonly term: number | undefined }
  | {
      readonly type: "votes";
      readonly voters: readonly string[];
      readonly term: number | undefined;
    }
  | { readonly type: "refused"; readonly asker: string; readonly isVote: boolean }
  | { readonly type: "cut"; readonly from: number; readonly to: number }
  | { readonly type: "grew" | "committed"; readonly index: number }
  | { readonly type: "applied"; readonly index: number; readonly command: string | undefined }
);

interface Lead {
  readonly at: Instant;
  until: Instant | undefined;
  readonly node: string;
  readonly term: number | undefined;
}

export interface SentMessage {
  readonly at: Instant;
  readonly source: string;
  readonly target: string;
  readonly kind: string;
  readonly isLost: boolean;
}

/**
 * One test. Its lists are sorted by time, except `findings`, which has the likely cause first, then
 * the errors, then the notes.
 */
export interface TestRun {
  name: string | undefined;
  readonly from: Instant;
  until: Instant;
  /** How the program's lines are read. The logs here count from 1. */
  readonly conventions: Conventions;
  readonly nodes: Map<string, TestedNode>;
  readonly networks: { readonly at: Instant; readonly groups: NodeGroups }[];
  readonly steps: TestStep[];
  readonly news: NodeNews[];
  readonly leads: Lead[];
  readonly messages: SentMessage[];
  readonly findings: CheckResult[];
}

interface Timed {
  readonly at: number;
}

/** How many items of the sorted list have happened by the time `at`. */
export function countUntil(list: readonly Timed[], at: number): number {
  return firstIndexWhere(0, list.length, (index) => (list[index]?.at ?? 0) > at);
}

export function lastUntil<T extends Timed>(list: readonly T[], at: number): T | undefined {
  return list[countUntil(list, at) - 1];
}

export function passOf({ steps }: TestRun): TestStep | undefined {
  return steps.find((step) => step.type === "passed");
}

export function failedStepOf({ steps }: TestRun) {
  return steps.find((step) => step.type === "failed");
}

/** Merges each step with the later line that gives its result. The step keeps its starting time. */
export function joinedSteps(steps: readonly TestStep[]): readonly TestStep[] {
  const joined: TestStep[] = [];
  const open = new Map<string, { readonly place: number; readonly at: Instant }>();
  for (const step of steps) {
    const begun = step.type === "step" && step.passed !== undefined && open.get(step.text);
    if (begun) {
      joined[begun.place] = { ...step, at: begun.at };
    } else {
      joined.push(step);
    }

    if (step.type !== "step") continue;
    if (step.passed === undefined) {
      open.set(step.text, { place: joined.length - 1, at: step.at });
    } else {
      open.delete(step.text);
    }
  }

  return joined;
}

/** The test to open first. One that failed, stalled or broke a rule beats one with only notes. */
export function firstToShow(runs: readonly TestRun[]): TestRun | undefined {
  const isGrave = ({ level, kind }: CheckResult): boolean =>
    level === "wrong" || kind === "stalled";
  return (
    runs.find((run) => failedStepOf(run) !== undefined || run.findings.some(isGrave)) ??
    runs.find(({ findings }) => findings.length > 0) ??
    runs[0]
  );
}

/** The instant at which to open a test: its first finding, or else its result, or else its end. */
export function openingOf(run: TestRun): Instant {
  return run.findings[0]?.at ?? (failedStepOf(run) ?? passOf(run))?.at ?? run.until;
}
