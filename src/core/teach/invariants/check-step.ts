/** Maps each property to its check, and runs the checks on a step. */

import { electionSafety, moreThanOneLeader } from "./election-safety.ts";
import type { CheckHistory } from "./history.ts";
import { leaderAppendOnly } from "./leader-append-only.ts";
import { leaderCompleteness } from "./leader-completeness.ts";
import { logMatching } from "./log-matching.ts";
import { moreUpToDateCorrect } from "./more-up-to-date.ts";
import { promisesAreDurable, termsNeverAhead } from "./promises.ts";
import { committedIsDurable, quorumLog } from "./quorum-log.ts";
import type { CheckedStep } from "./checked-step.ts";
import { stateMachineSafety } from "./state-machine-safety.ts";
import type { Invariant, Violation } from "./violation.ts";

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
