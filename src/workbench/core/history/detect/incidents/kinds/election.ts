/** An election that the source explains, and that was too short to be seen as an outage. */
import { instant } from "#viewer/core/base/index.ts";
import type { Explanation } from "#viewer/core/protocol/index.ts";
import type { IncidentBase, IncidentKind, RankedStep } from "../incident.ts";
import { shortWin, winSentence, winTitle } from "../win-text.ts";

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
    return winTitle({ winner, shownBy: firstSeen ? "sight" : undefined }, before);
  },
  sentence: ({ explanations: [explanation] }) => electionSentence(explanation),
  steps({ begin, winner, explanations: [{ term, until, candidates, voters, firstSeen }] }) {
    if (firstSeen && winner !== undefined) {
      const text = shortWin({ winner, shownBy: "sight" });
      return [{ at: begin, status: "leader", text, node: winner }];
    }

    const stands = `starts an election${term === undefined ? "" : `, term ${term}`}`;
    const steps: RankedStep[] = candidates.map((node) => {
      return { at: begin, status: "candidate", text: `${node} ${stands}`, node };
    });
    if (winner === undefined || until === undefined) return steps;

    const text = shortWin({ winner, shownBy: "change", voters });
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
  const { node: winner, term, firstSeen } = last;
  const outcome =
    winner === undefined
      ? `No winner was logged${term === undefined ? "" : ` in term ${term}`}.`
      : winSentence({ winner, term, shownBy: firstSeen ? "sight" : undefined });
  if (confidence === "unknown" || reason === "") return `${outcome} ${reason}`.trim();
  return beginsWithLoss ? `${reason} ${outcome}` : `${outcome} Reason for the election: ${reason}`;
}
