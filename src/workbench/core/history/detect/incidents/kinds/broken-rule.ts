/** The incident for a broken rule of Raft. Its steps are the messages that prove it. */
import { RAFT_PAPER, type Violation, evidenceText } from "../../violation.ts";
import type { IncidentBase, IncidentKind, SentenceContext } from "../incident.ts";
import type { Leadership } from "../leaderships.ts";
import { winSentence } from "../win-text.ts";

interface BrokenRuleIncident extends IncidentBase {
  readonly type: "broken-rule";
  readonly violation: Violation;
  /** The leadership that put an end to a series of failed elections. */
  readonly endedBy?: Leadership;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    "broken-rule": BrokenRuleIncident;
  }
}

export const BROKEN_RULE: IncidentKind<BrokenRuleIncident> = {
  severity: "warning",
  title: ({ violation, endedBy }) => (endedBy ? "Many elections failed" : violation.title),
  sentence,
  steps: ({ violation }, { nameOf }) =>
    violation.proof.map((evidence) => ({ at: evidence.at, text: evidenceText(evidence, nameOf) })),
  link: ({ violation }) => ({
    url: RAFT_PAPER,
    text: `Rule in the Raft paper, ${violation.section}`,
  }),
};

function sentence({ violation, endedBy }: BrokenRuleIncident, { nameOf }: SentenceContext): string {
  if (endedBy === undefined) return violation.sentence;
  // The proof has one message for each election, and stops when there are enough of them.
  const failed = `At least ${violation.proof.length} elections in a row failed`;
  const win = winSentence({ winner: nameOf(endedBy.uuid), term: endedBy.term });
  return `${failed}, though most nodes answered. Then ${win}`;
}
