/**
 * Decides which lines a stopped instance may have written. An instance is one run of a node, from a
 * start to a crash. A test that can't end a node's threads leaves them running, so the old instance
 * keeps printing under the same name after its crash, and even after its test.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { TestMark } from "../../printed/index.ts";
import type { NodeReport } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";
import type { Sent } from "./rpcs.ts";

/** What is known about the instance that printed an "applied" line. */
export interface Writer {
  /** The recording shows when nodes stop or restart. */
  readonly showsRestarts: boolean;
  readonly mayBeStopped: boolean;
  readonly mayBeOfEarlierTest: boolean;
}

interface End {
  readonly at: Instant;
  readonly applied: number;
  /** The instance belongs to an earlier cluster, which has ended as a whole. */
  readonly isOfCluster: boolean;
}

/** Adds to a finding's sentence that a stopped instance may explain it. */
export function unproved(sentence: string): string {
  return `Not proved: ${sentence} A stopped instance may explain this.`;
}

const STATES_LIMIT = 100_000;
/** How long a stopped instance may go on applying entries. */
const APPLYING_MS = 5_000;

export class NodeInstances {
  /** The recording has `start` or `stop` lines. */
  #hasStopMarks = false;
  #reportsDown = false;
  /** The nodes that were ever stopped, and so may have left an instance running. */
  readonly #stopped = new Set<string>();
  /**
   * The nodes whose reports name their instance. Stopped instances' reports are already dropped.
   */
  readonly #withInstances = new Set<string>();
  /** The lowest term in which each node has reported each end of its log, over all clusters. */
  readonly #states = new Map<string, number>();
  /** Like `#states`, but only for earlier clusters. */
  #earlierStates = new Map<string, number>();
  /** The last index that each node's running instance has applied. */
  readonly #applied = new Map<string, number>();
  readonly #ends = new Map<string, readonly End[]>();
  /** A new cluster has had no election yet, so any report with a term is from the previous one. */
  #isBeforeElection = false;

  /** Whether stopped instances report the role "down", so that all other reports can be trusted. */
  get marksStoppedInstances(): boolean {
    return this.#reportsDown;
  }

  /** Marks these nodes as stopped, because their cluster has ended and another begins. */
  onCluster(nodes: Iterable<string>, at: Instant): void {
    for (const node of nodes) {
      this.#onStop(node, at, true);
      this.#isBeforeElection = true;
    }
    this.#earlierStates = new Map(this.#states);
    this.#withInstances.clear();
  }

  onMark(mark: TestMark, at: Instant): void {
    if (mark.type === "start" || mark.type === "stop") this.#hasStopMarks = true;
    if (mark.type === "stop") {
      this.#onStop(mark.node, at, false);
    } else if (mark.type === "instance") {
      this.#withInstances.add(mark.node);
    }
  }

  onDown(node: string, at: Instant): void {
    this.#reportsDown ||= !this.#hasStopMarks;
    this.#onStop(node, at, false);
  }

  /** Says who may have applied this index. A stopped instance can still apply what it committed. */
  writerOf(node: string, index: number, { at, message }: MessageEvidence): Writer {
    const showsRestarts = this.#hasStopMarks || this.#reportsDown;
    const hasInstance = "type" in message && message.payload?.["instance"] != null;
    const ends = (this.#ends.get(node) ?? []).filter((end) => at - end.at < APPLYING_MS);
    this.#ends.set(node, ends);
    const open = hasInstance ? [] : ends.filter((end) => index > end.applied);
    if (open.length === 0) this.#applied.set(node, index);
    const mayBeOfEarlierTest = open.some(({ isOfCluster }) => isOfCluster);
    return { showsRestarts, mayBeStopped: open.length > 0, mayBeOfEarlierTest };
  }

  /**
   * Whether a stopped instance may have sent the request. A delivered request is never in doubt,
   * because the test's network delivers nothing for stopped instances.
   */
  isDoubtfulRequest({ message }: Sent): boolean {
    if (message.payload?.["instance"] != null || message.outcome === "delivered") return false;
    return !this.#hasStopMarks || this.#stopped.has(message.source);
  }

  /**
   * Whether the report may come from an earlier cluster's instance. Such an instance still has the
   * same log, and the same term or a higher one.
   */
  isOfEarlierCluster({ uuid, raft = {}, state }: NodeReport): boolean {
    const { term = 0, lastLogIndex, lastLogTerm } = raft;
    if (this.#withInstances.has(uuid)) return false;

    if (term === 1 && state !== "leader") this.#isBeforeElection = false;
    const key = `${lastLogIndex} ${lastLogTerm} ${uuid}`;
    for (const states of this.#isBeforeElection
      ? [this.#states, this.#earlierStates]
      : [this.#states]) {
      if (states.size < STATES_LIMIT) states.set(key, Math.min(term, states.get(key) ?? term));
    }

    return (
      this.#earlierStates.size >= STATES_LIMIT || term >= (this.#earlierStates.get(key) ?? Infinity)
    );
  }

  /**
   * Whether the node's reports come from one instance at a time, with no stopped one in between.
   */
  reportsInOrder(node: string): boolean {
    return this.#withInstances.has(node) || (this.#hasStopMarks && !this.#stopped.has(node));
  }

  #onStop(node: string, at: Instant, isOfCluster: boolean): void {
    this.#stopped.add(node);
    const applied = this.#applied.get(node);
    this.#applied.delete(node);
    const ends = this.#ends.get(node) ?? [];
    // When the cluster ends, its previously stopped instances belong to an earlier cluster too.
    const all = [...ends, ...(applied === undefined ? [] : [{ at, applied, isOfCluster }])];
    this.#ends.set(node, isOfCluster ? all.map((end) => ({ ...end, isOfCluster })) : all);
  }
}
