/**
 * Observes a cluster step by step and reports when a property is violated. It reads nodes and
 * disks, keeps its own history, and shares no code with the algorithm's decisions.
 */
import type { Disk, NodeId, RaftNode, StepOutput } from "../raft/index.ts";
import type { CheckedNode, CheckedStep } from "./checked-step.ts";
import { committedIsDurable, moreUpToDateCorrect, quorumLog } from "./committed-entries.ts";
import { type CheckHistory, emptyHistory, recordStep } from "./history.ts";
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  moreThanOneLeader,
} from "./leaders.ts";
import { logMatching, stateMachineSafety } from "./logs.ts";
import { promisesAreDurable, termsNeverAhead } from "./promises.ts";
import { INVARIANTS, type Invariant, type Violation, namesOf } from "./violation.ts";

type MutableNode = { -readonly [Key in keyof CheckedNode]: CheckedNode[Key] };

export class PropertyChecker {
  readonly #history: CheckHistory = emptyHistory();
  readonly #nodes: MutableNode[] = [];
  readonly #invariants: readonly Invariant[];

  constructor(invariants: readonly Invariant[] = INVARIANTS) {
    this.#invariants = invariants;
  }

  /** Adds a node of a cluster that is observed from some later time on, before the first check. */
  addNode(checked: CheckedNode): void {
    this.#nodes.push({ ...checked });
  }

  /** The node starts or restarts from its disk. */
  onStart(node: RaftNode, disk: Disk): Violation | undefined {
    return this.#check(undefined, node, disk, undefined);
  }

  /**
   * The node has made a step from `before`, its write is on `disk`, and its messages are about to
   * leave. Do not report steps whose write was prevented by a crash.
   */
  onStep(before: RaftNode, output: StepOutput, disk: Disk): Violation | undefined {
    return this.#check(before, output.node, disk, output);
  }

  /** The node has stopped and lost its memory. */
  onStop(id: NodeId): void {
    const state = this.#nodes.find((checked) => checked.id === id);
    if (state !== undefined) state.node = undefined;
  }

  /** The node has lost its disk. Raft does not survive that, so later violations are excused. */
  onDiskLost(id: NodeId, disk: Disk): void {
    const state = this.#nodeOf(id, disk);
    state.node = undefined;
    state.disk = disk;
    state.hasLostDisk = true;
  }

  #check(
    before: RaftNode | undefined,
    after: RaftNode,
    disk: Disk,
    output: StepOutput | undefined,
  ): Violation | undefined {
    const state = this.#nodeOf(after.id, disk);
    state.node = after;
    state.disk = disk;
    // Most ticks change nothing and send nothing.
    if (before === after || (before !== undefined && isQuiet(before, output))) return undefined;
    const step: CheckedStep = { before, after, disk, output, nodes: this.#nodes };
    const violation = checkStep(step, this.#history, this.#invariants);
    recordStep(this.#history, step);
    return violation === undefined ? undefined : this.#withExcuse(violation);
  }

  #nodeOf(id: NodeId, disk: Disk): MutableNode {
    let state = this.#nodes.find((checked) => checked.id === id);
    if (state === undefined) {
      state = { id, node: undefined, disk, hasLostDisk: false };
      this.#nodes.push(state);
    }
    return state;
  }

  #withExcuse(violation: Violation): Violation {
    const lost = this.#nodes.filter((checked) => checked.hasLostDisk).map(({ id }) => id);
    if (lost.length === 0) return violation;
    const disks = lost.length === 1 ? "disk" : "disks";
    const excuse =
      `${namesOf(lost)} lost the ${disks}, with votes and entries that others count on: ` +
      "Raft does not promise to survive that.";
    return { ...violation, excuse };
  }
}

function isQuiet(before: RaftNode, output: StepOutput | undefined): boolean {
  if (output === undefined || output.messages.length > 0 || output.committed.length > 0) {
    return false;
  }
  const after = output.node;
  return (
    output.write === undefined &&
    output.restore === undefined &&
    before.log === after.log &&
    before.role === after.role &&
    before.term === after.term &&
    before.commitIndex === after.commitIndex &&
    before.membership === after.membership
  );
}

type Check = (step: CheckedStep, history: CheckHistory) => Violation | undefined;

const CHECKS: Readonly<Record<Invariant, Check>> = {
  ElectionSafety: electionSafety,
  LeaderAppendOnly: leaderAppendOnly,
  LogMatching: logMatching,
  LeaderCompleteness: leaderCompleteness,
  StateMachineSafety: stateMachineSafety,
  MoreThanOneLeader: moreThanOneLeader,
  QuorumLog: quorumLog,
  MoreUpToDateCorrect: moreUpToDateCorrect,
  CommittedIsDurable: committedIsDurable,
  TermsNeverAhead: termsNeverAhead,
  PromisesAreDurable: promisesAreDurable,
};

/** The first of these properties that the step violates, given the history before it. */
export function checkStep(
  step: CheckedStep,
  history: CheckHistory,
  invariants: readonly Invariant[],
): Violation | undefined {
  for (const invariant of invariants) {
    const violation = CHECKS[invariant](step, history);
    if (violation !== undefined) return violation;
  }
  return undefined;
}
