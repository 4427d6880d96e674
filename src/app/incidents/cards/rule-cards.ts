/** Cards of the rules of Raft that a stream shows broken, each with the messages that prove it. */
import type { IncidentStep, NameOfUuid } from "../../../core/history/incidents/index.ts";
import { type Violation, evidenceText } from "../../../core/history/violations/index.ts";
import type { Session } from "../../store/index.ts";
import { brokenRuleText } from "../broken-rule.text.ts";
import type { IncidentCard } from "./incident-card.ts";

/** Those of which the messages are still stored. */
export function ruleCards({ brokenRules = [], fullTimeline }: Session): readonly IncidentCard[] {
  return brokenRules
    .filter(({ at }) => at >= fullTimeline.from)
    .map((violation) => {
      const { at, kind, nodes } = violation;
      return {
        key: ["rule", kind, ...nodes, at].join(" "),
        begin: at,
        end: at,
        title: brokenRuleText.titles[kind],
        group: { incidents: [], begin: at, end: at },
        violation,
      };
    });
}

export function proofSteps({ proof }: Violation, nameOf: NameOfUuid): readonly IncidentStep[] {
  return proof
    .toSorted((a, b) => a.at - b.at)
    .map((evidence) => ({ at: evidence.at, text: evidenceText(evidence, nameOf) }));
}
