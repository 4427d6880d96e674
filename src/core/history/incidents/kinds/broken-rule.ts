/** A rule of Raft that the messages show broken, with those that prove it. */
import {
  RAFT_PAPER,
  type RuleKind,
  type Violation,
  evidenceText,
} from "../../violations/violation.ts";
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

const TITLES: Readonly<Record<RuleKind, string>> = {
  "two-leaders": "Two leaders in one term",
  "two-votes": "Two votes in one term",
  "stale-vote": "Vote for a log that is behind",
  "missing-entry": "Leader lacks a committed entry",
  "log-mismatch": "Logs differ where they must match",
  "replaced-entry": "Committed entry replaced",
  "old-term-commit": "Entry of an old term committed",
  "endless-elections": "Elections without end",
  "unused-majority": "Elected, but not seen to lead",
  "needless-elections": "Elections despite heartbeats",
  "restarted-timer": "Refused vote restarted a timer",
  "silent-leader": "Leader sends no heartbeats",
  "ignored-term": "Leader ignored a newer term",
};

export const BROKEN_RULE: IncidentKind<BrokenRuleIncident> = {
  severity: "warning",
  title: ({ violation }) => TITLES[violation.kind],
  sentence: ({ violation }) => violation.sentence,
  steps: ({ violation }, { nameOf }) =>
    violation.proof.map((evidence) => ({ at: evidence.at, text: evidenceText(evidence, nameOf) })),
  link: ({ violation }) => ({
    url: RAFT_PAPER,
    text: `Rule in the Raft paper, ${violation.section}`,
  }),
};
