export { DATA_LOSS } from "./commands.ts";
export type { GroupNoun, MemberSettings, Particulars, Program, Setup } from "./finding.ts";
export { churnRuns } from "./kinds/churn.ts";
export { withReach } from "./kinds/quota.ts";
export { KINDS, type ProblemKind } from "./kinds.ts";
export {
  type DetectedProblem,
  THIS_MEMBER,
  addLogText,
  inAnswerOrder,
  problemOf,
} from "./problems.ts";
export { sidesOf } from "./sides.ts";
export { safeStep } from "./safe-step.ts";
export { type Basis, type When, changeBetween, changeBy } from "./when.ts";
