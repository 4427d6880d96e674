/**
 * Checks one step against Raft's safety properties. The checks share no code with the algorithm's
 * decisions.
 */
import type { RaftProperty } from "../raft/index.ts";
import type { CheckedStep, InvariantViolation } from "./checked-step.ts";
import type { CheckHistory } from "./history.ts";
import { inEveryQuorum, moreThanOneLeader, moreUpToDateCorrect } from "./etcd-properties.ts";
import { promisesAreDurable, termsNeverAhead } from "./message-properties.ts";
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from "./paper-properties.ts";

type Check = (step: CheckedStep, history: CheckHistory) => InvariantViolation | undefined;

/**
 * The five properties of the paper's Figure 3, those of etcd's TLA+ specification that they do not
 * already imply, and what a message may promise.
 */
const CHECKS = {
  ElectionSafety: electionSafety,
  LeaderAppendOnly: leaderAppendOnly,
  LogMatching: logMatching,
  LeaderCompleteness: leaderCompleteness,
  StateMachineSafety: stateMachineSafety,
  MoreThanOneLeader: moreThanOneLeader,
  QuorumLog: (step) => inEveryQuorum(step, false),
  MoreUpToDateCorrect: moreUpToDateCorrect,
  CommittedIsDurable: (step) => inEveryQuorum(step, true),
  TermsNeverAhead: termsNeverAhead,
  PromisesAreDurable: promisesAreDurable,
} satisfies Readonly<Record<string, Check>>;

export type Invariant = keyof typeof CHECKS;

export const INVARIANTS = Object.keys(CHECKS) as readonly Invariant[];

export interface SimulatedViolation extends InvariantViolation {
  readonly invariant: Invariant | RaftProperty;
  /** When the violation was noticed, by the caller's clock. */
  readonly at?: number;
  /** Why Raft does not promise to prevent this violation, such as a lost disk. */
  readonly excuse?: string;
}

/** The first of these properties that the step violates, given the history before it. */
export function checkStep(
  step: CheckedStep,
  history: CheckHistory,
  invariants: readonly Invariant[],
): SimulatedViolation | undefined {
  for (const invariant of invariants) {
    const finding = CHECKS[invariant](step, history);
    if (finding !== undefined) return { invariant, ...finding };
  }
  return undefined;
}
