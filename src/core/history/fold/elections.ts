/** The elections in a history: each leadership that began with one, and those that nobody won. */
import type { Instant } from "../../base/index.ts";
import { type Incident, LATE_ROLE_MS, type LeaderlessIncident } from "../incidents/index.ts";
import type { Leadership } from "./leaderships.ts";

export interface Election {
  readonly at: Instant;
  /** Absent if nobody is known to have won. */
  readonly leadership?: Leadership;
  /** The uuids of the nodes that were seen as candidates. */
  readonly candidates: readonly string[];
  /** The incident that the election belongs to: a time without a leader, or with two. */
  readonly incident?: Incident | undefined;
  /** The leader that went down before it, if no time without a leader was seen. */
  readonly downLeader?: string;
  /** Whether the source reported what led to the election. */
  readonly isCauseKnown: boolean;
}

/**
 * Lists the elections, with those that nobody won last. `leaderships` must be sorted by `begin`.
 */
export function electionsOf(
  leaderships: readonly Leadership[],
  incidents: readonly Incident[],
): readonly Election[] {
  const leaderless = incidents
    .filter((incident) => incident.type === "leaderless")
    .filter((incident) => !isReunion(incident));
  const unmatched = new Map(leaderless.map((each) => [`${each.end} ${each.winner}`, each]));
  const overlaps = new Map(
    incidents.filter((each) => each.type === "two-leaders").map((each) => [each.begin, each]),
  );
  const won = leaderships.flatMap((leadership, index): readonly Election[] => {
    const { uuid, begin: at } = leadership;
    const incident = unmatched.get(`${at} ${uuid}`);
    if (!wasElected(leadership, incident)) return [];
    unmatched.delete(`${at} ${uuid}`);
    if (incident !== undefined) return [{ ...electionIn(incident), leadership }];
    // This win has no leaderless time before it. That time may have passed unseen, between two
    // polls or while a node's role was unknown.
    const before = leaderships[index - 1];
    if (before?.wentDown === true && (before.end ?? Infinity) <= at)
      return [{ at, leadership, candidates: [], downLeader: before.uuid, isCauseKnown: true }];
    const overlap = overlaps.get(at);
    const isCauseKnown = overlap?.transferredTo === uuid;
    return [{ at, leadership, candidates: [], incident: overlap, isCauseKnown }];
  });
  const undecided = [...unmatched.values()].filter(
    // If the time ended with a leader, it counts as an election only if a candidacy began within
    // it. Otherwise the leader was just out of sight for a moment.
    ({ candidacies, winner, begin }) =>
      candidacies.some(({ at }) => winner === undefined || at >= begin),
  );
  // Date these no earlier than the loss of the leader: a node that is cut off may have asked for
  // votes long before.
  const open = undecided.map((each) => {
    const election = electionIn(each);
    return election.at < each.begin ? { ...election, at: each.begin } : election;
  });
  return [...won, ...open];
}

/**
 * Whether a moment without a leader is only the end of a cut or a freeze. The old leader then steps
 * down and its successor comes into sight, in either order, with no election between the two.
 */
function isReunion(incident: LeaderlessIncident): boolean {
  const { begin, end = Infinity, winner, wasOutOfSight, candidacies } = incident;
  const hasStood = candidacies.some(({ uuid }) => uuid === winner);
  const { beganUnseen, isMidStream, lost } = incident;
  const isFoundLate =
    isMidStream === true || (beganUnseen === true && lost?.how === "stepped down");
  return (wasOutOfSight === true || isFoundLate) && !hasStood && end - begin <= LATE_ROLE_MS;
}

/** Whether a leadership began with an election, and not just with the leader coming into sight. */
function wasElected(
  { uuid, beganUnseen, hasReturned }: Leadership,
  incident: LeaderlessIncident | undefined,
): boolean {
  if (incident?.candidacies.some((candidacy) => candidacy.uuid === uuid) === true) return true;
  if (hasReturned === true) return false;
  // A mere moment without a leader shows only the order in which the reports came.
  const wasLeaderless = incident && (incident.end ?? Infinity) - incident.begin > LATE_ROLE_MS;
  return beganUnseen !== true || wasLeaderless === true;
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
