/** Another node leads, and for how long none did is not known. Found with `leaderless`. */
import type { IncidentKind, RankedStep } from "../incident.ts";
import { lossSteps, lossSummary } from "../leader-loss.ts";
import type { LeaderChangeIncident } from "../leaderless-detector.ts";

declare module "../incident.ts" {
  interface IncidentsByType {
    "leader-change": LeaderChangeIncident;
  }
}

export const LEADER_CHANGE: IncidentKind<LeaderChangeIncident> = {
  severity: "outage",
  title: () => "Leader changed",
  // The winner may have led all the time, cut off from the others.
  sentence: ({ lost, winner }, { nameOf }) =>
    `${lossSummary(lost, nameOf)} Then ${nameOf(winner)} led. ` +
    "How long there was none is not known.",
  steps({ lost, begin: at, winner: node }, { nameOf }) {
    const text = `${nameOf(node)} is seen to lead`;
    const won: RankedStep = { at, status: "leader", text, rank: 3, node };
    // The source notices late that a node does not answer: when that began is not known.
    return lost.how === "stopped answering"
      ? [won]
      : [...lossSteps(lost, lost.at ?? at, nameOf), won];
  },
  isHandover: ({ lost, winner }) => lost.transferredTo === winner,
};
