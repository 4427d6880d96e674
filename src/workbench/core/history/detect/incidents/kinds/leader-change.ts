/**
 * The incident for a change of leader where the time without a leader is unknown. The detector in
 * `leaderless-detector.ts` finds it.
 */
import type { IncidentKind, RankedStep } from "../incident.ts";
import { lossSteps, lossSummary } from "../leader-loss.ts";
import type { LeaderChangeIncident } from "../leaderless-detector.ts";
import { shortWin, winSentence } from "../win-text.ts";
import { candidacySteps } from "./leaderless.ts";

declare module "../incident.ts" {
  interface IncidentsByType {
    "leader-change": LeaderChangeIncident;
  }
}

export const LEADER_CHANGE: IncidentKind<LeaderChangeIncident> = {
  severity: "outage",
  title: () => "Leader changed",
  sentence(incident, { nameOf, omitsWin }) {
    const winner = nameOf(incident.winner);
    const win = omitsWin ? "" : `${winSentence({ winner, hasAsked: true })} `;
    const outcome = wasElected(incident)
      ? `${win}How long there was no leader is not known.`
      : `Then ${winner} led. How long there was none is not known.`;
    return `${lossSummary(incident.lost, nameOf)} ${outcome}`;
  },
  steps(incident, { nameOf }) {
    const { lost, begin: at, winner: node } = incident;
    const text = shortWin({
      winner: nameOf(node),
      shownBy: wasElected(incident) ? "change" : "sight",
    });
    const won: RankedStep = { at, status: "leader", text, rank: 3, node };
    // Leave out the step for a leader that went silent: we don't know when its silence began.
    const isLate = lost.how === "stopped answering" || lost.how === "fell silent";
    const loss = isLate ? [] : lossSteps(lost, lost.at ?? at, nameOf);
    return [...loss, ...candidacySteps(incident, nameOf), won];
  },
  wasElected,
  isHandover: ({ lost, winner }) => lost.transferredTo === winner,
};

/** Whether the winner was seen to campaign. If not, it may have led all along, out of sight. */
function wasElected({ candidacies, votesAsked, winner }: LeaderChangeIncident): boolean {
  return votesAsked > 0 && candidacies.some(({ uuid }) => uuid === winner);
}
