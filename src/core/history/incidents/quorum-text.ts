/** Says which voters are down, which are cut off, and of which nothing is known. */
import type { LeaderlessIncident, NodeLoss, QuorumIncident } from "./incident.ts";
import type { IncidentGroup } from "./incident-group.ts";

type Naming = (uuid: string) => string;

export function quorumSentence(
  incident: QuorumIncident,
  group: IncidentGroup,
  nameOf: Naming,
): string {
  const { type, active, voters, spare, end, exporter, lost } = incident;
  const isCutOff = lost.some(({ how }) => how === "was cut off");
  const isOver = end !== undefined;
  const [were, could] = isOver ? ["were", "could"] : ["are", "can"];
  if (type === "quorum-lost" && exporter !== undefined && !isCutOff) {
    const reached = isOver ? "reached" : "reaches";
    return (
      `With itself, ${nameOf(exporter)} ${reached} only ${active} of ${voters} voters: ` +
      `either the others ${were} down, or it ${isOver ? "was" : "is"} cut off from them.`
    );
  }
  const up = `${votersLeft(incident)} ${were} ${isCutOff ? "left" : "up"}`;
  const who = lostText(incident, withLeader(incident, group, nameOf), isOver);
  const first = who === "" ? `Only ${up}.` : `${who}: ${up}.`;
  if (type === "quorum-lost") return `${first} Nothing ${could} be committed.`;
  const failures = spare === 0 ? "no more failures" : "1 more failure";
  return `${first} The cluster ${isOver ? "tolerated" : "tolerates"} ${failures}.`;
}

/** Marks the leader whose loss began the outage. */
function withLeader(
  { begin }: QuorumIncident,
  { incidents }: IncidentGroup,
  nameOf: Naming,
): Naming {
  const last = incidents.findLast(
    (incident): incident is LeaderlessIncident =>
      incident.type === "leaderless" && incident.begin <= begin,
  );
  return (uuid) => (uuid === last?.lost?.uuid ? `${nameOf(uuid)} (the leader)` : nameOf(uuid));
}

/** “a and b are down, c is cut off, the state of d is not known”. */
export function lostText(
  { lost, unknown }: QuorumIncident,
  nameOf: Naming,
  isOver = false,
): string {
  const [is, are] = isOver ? ["was", "were"] : ["is", "are"];
  const parts = ["down", "cut off"].flatMap((how) => {
    const names = lost.filter((loss) => howLost([loss]) === how).map(({ uuid }) => nameOf(uuid));
    return names.length === 0 ? [] : [`${listOf(names)} ${names.length === 1 ? is : are} ${how}`];
  });
  if (unknown !== undefined)
    parts.push(`the state of ${listOf(unknown.map(nameOf))} ${is} not known`);
  return parts.join(", ");
}

/** “2 of 5 voters”. Those that are not known may be up. */
export function votersLeft({ active, voters, lost, unknown }: QuorumIncident): string {
  const left = unknown === undefined ? active : `at most ${voters - lost.length}`;
  return `${left} of ${voters} voters`;
}

/** What the active voters are, if “up” would call the others down. */
export function activeAs({ lost, unknown }: QuorumIncident): string | undefined {
  const word = lost.some(({ how }) => how === "was cut off") ? "connected" : undefined;
  return unknown === undefined ? word : `known to be ${word ?? "up"}`;
}

export function howLost(lost: readonly NodeLoss[]): string {
  const causes = new Set(lost.map(({ how }) => (how === "was cut off" ? "cut off" : "down")));
  return [...causes].toSorted().toReversed().join(" or ");
}

const NAMES = 4;

/** “a, b and c”; “a, b, c and 9 more”. */
export function listOf(names: readonly string[]): string {
  const more = names.length - NAMES;
  const listed = more > 1 ? [...names.slice(0, NAMES), `${more} more`] : names;
  const last = listed.at(-1) ?? "";
  return listed.length < 2 ? last : `${listed.slice(0, -1).join(", ")} and ${last}`;
}
