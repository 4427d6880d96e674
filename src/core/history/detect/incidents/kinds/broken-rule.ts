/** The incident for a broken rule of Raft. Its steps are the messages that prove it. */
import { RAFT_PAPER, type Violation, evidenceText } from "../../violation.ts";
import type { IncidentBase, IncidentKind } from "../incident.ts";

interface BrokenRuleIncident extends IncidentBase {
  readonly type: "broken-rule";
  readonly violation: Violation;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    "broken-rule": BrokenRuleIncident;
  }
}

export const BROKEN_RULE: IncidentKind<BrokenRuleIncident> = {
  severity: "warning",
  title: ({ violation }) => violation.title,
  sentence: ({ violation }) => violation.sentence,
  steps: ({ violation }, { nameOf }) =>
    violation.proof.map((evidence) => ({ at: evidence.at, text: evidenceText(evidence, nameOf) })),
  link: ({ violation }) => ({
    url: RAFT_PAPER,
    text: `Rule in the Raft paper, ${violation.section}`,
  }),
};
