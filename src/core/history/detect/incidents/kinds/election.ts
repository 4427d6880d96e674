/** An election that the source explains, and that was too short to be seen as an outage. */
import { instant } from "../../../../base/index.ts";
import type { Explanation } from "../../../../stream/protocol/index.ts";
import type { IncidentBase, IncidentKind, RankedStep } from "../incident.ts";
import { namesText } from "../phrases.ts";

interface ElectionIncident extends IncidentBase {
  readonly type: "election";
  readonly winner?: string;
  readonly explanations: readonly [Explanation];
}

declare module "../incident.ts" {
  interface IncidentsByType {
    election: ElectionIncident;
  }
}

export const ELECTION: IncidentKind<ElectionIncident> = {
  severity: "news",
  title({ winner, explanations: [{ before, firstSeen }] }) {
    if (winner === undefined) return "Election, winner not known";
    if (firstSeen) return `${winner} seen to lead`;
    if (before === undefined) return `${winner} elected`;
    return winner === before ? `${winner} elected again` : `${winner} replaced ${before}`;
  },
  sentence: ({ explanations: [explanation] }) => electionSentence(explanation),
  steps({ begin, winner, explanations: [{ term, until, candidates, voters, firstSeen }] }) {
    if (firstSeen && winner !== undefined) {
      return [{ at: begin, status: "leader", text: `${winner} is seen to lead`, node: winner }];
    }

    const stands = `starts an election${term === undefined ? "" : `, term ${term}`}`;
    const steps: RankedStep[] = candidates.map((node) => {
      return { at: begin, status: "candidate", text: `${node} ${stands}`, node };
    });
    if (winner === undefined || until === undefined) return steps;

    const votes = voters.length === 0 ? "" : `, with the votes of ${namesText(voters)}`;
    const text = `${winner} becomes leader${votes}`;
    return [...steps, { at: instant(until), status: "leader", text, node: winner }];
  },
};

export function electionIncident(explanation: Explanation): ElectionIncident {
  const { at, until = at, node: winner } = explanation;
  const span = { begin: instant(at), end: instant(until) };
  return {
    type: "election",
    ...span,
    ...(winner !== undefined && { winner }),
    explanations: [explanation],
  };
}

/**
 * Describes an election's reason and outcome, and begins with what happened at the card's time. A
 * card that begins with the loss of the leader has the reason first. For several elections in a row,
 * the reason comes from `first` and the outcome from `last`.
 */
export function electionSentence(first: Explanation, last = first, beginsWithLoss = false): string {
  const { reason = "", confidence } = first;
  const inTerm = last.term === undefined ? "" : ` in term ${last.term}`;
  const won = last.firstSeen
    ? `was seen to lead${inTerm}; it won then or earlier`
    : `was elected${inTerm}`;
  const outcome =
    last.node === undefined ? `No winner was logged${inTerm}.` : `${last.node} ${won}.`;
  if (confidence === "unknown" || reason === "") return `${outcome} ${reason}`.trim();
  return beginsWithLoss ? `${reason} ${outcome}` : `${outcome} Reason for the election: ${reason}`;
}
