/** The elections in a history: each tenure that began with one, and those that nobody won. */
import type { Instant } from "../../base/index.ts";
import type { Incident, LeaderlessIncident } from "../incidents/index.ts";
import type { Tenure } from "./tenures.ts";

export interface Election {
  readonly at: Instant;
  /** Absent if nobody is known to have won. */
  readonly tenure?: Tenure;
  /** The uuids of the nodes that were seen as candidates. */
  readonly candidates: readonly string[];
  /** The time without a leader, or with two, that explains it. */
  readonly incident?: Incident | undefined;
  /** The leader that went down before it, if no time without a leader was seen. */
  readonly downLeader?: string;
  /** The source reported what led to it. */
  readonly isCauseKnown: boolean;
}

/** `tenures`: by their beginnings. The elections that nobody won come last. */
export function electionsOf(
  tenures: readonly Tenure[],
  incidents: readonly Incident[],
): readonly Election[] {
  const leaderless = incidents.filter((incident) => incident.type === "leaderless");
  const unmatched = new Map(leaderless.map((each) => [`${each.end} ${each.winner}`, each]));
  const overlaps = new Map(
    incidents.filter((each) => each.type === "two-leaders").map((each) => [each.begin, each]),
  );
  const won = tenures.flatMap((tenure, index): readonly Election[] => {
    const { uuid, begin: at } = tenure;
    const incident = unmatched.get(`${at} ${uuid}`);
    if (!wasElected(tenure, incident)) return [];
    unmatched.delete(`${at} ${uuid}`);
    if (incident !== undefined) return [{ ...electionIn(incident), tenure }];
    // No time without a leader is seen between two polls, or while a node's role is unknown.
    const before = tenures[index - 1];
    if (before?.wentDown === true && (before.end ?? Infinity) <= at)
      return [{ at, tenure, candidates: [], downLeader: before.uuid, isCauseKnown: true }];
    const overlap = overlaps.get(at);
    const isCauseKnown = overlap?.transferredTo === uuid;
    return [{ at, tenure, candidates: [], incident: overlap, isCauseKnown }];
  });
  const undecided = [...unmatched.values()].filter(
    // A leader that was missed for a moment faced no election, unless one began then.
    ({ candidacies, winner, begin }) =>
      candidacies.some(({ at }) => winner === undefined || at >= begin),
  );
  // A node that is cut off may have asked for votes long before the leader was lost.
  const open = undecided.map((each) => {
    const election = electionIn(each);
    return election.at < each.begin ? { ...election, at: each.begin } : election;
  });
  return [...won, ...open];
}

/** A leader that is only seen for the first time, or seen again, has won nothing then. */
function wasElected(
  { uuid, beganUnseen, hasReturned }: Tenure,
  incident: LeaderlessIncident | undefined,
): boolean {
  if (incident?.candidacies.some((candidacy) => candidacy.uuid === uuid) === true) return true;
  return hasReturned !== true && (beganUnseen !== true || incident !== undefined);
}

function electionIn(incident: LeaderlessIncident): Election {
  const { lost, candidacies, begin, end = begin } = incident;
  return {
    at: candidacies[0]?.at ?? end,
    candidates: [...new Set(candidacies.map(({ uuid }) => uuid))].filter((uuid) => uuid !== ""),
    incident,
    isCauseKnown:
      lost !== undefined && (lost.how !== "stepped down" || lost.transferredTo !== undefined),
  };
}
