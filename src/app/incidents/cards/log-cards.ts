/** Joins the cards of a history with its elections: the logs say why, and miss nothing short. */
import { firstIndexWhere } from "../../../core/base/index.ts";
import type { LogIncident } from "../../logs/opened/index.ts";
import type { IncidentCard } from "./incident-card.ts";

/** A follower that is down is no part of an election. */
const OUTAGES: ReadonlySet<string> = new Set(["leaderless", "two-leaders", "quorum-lost"]);
/** No more elections are under way when an outage begins. */
const UNDER_WAY = 10;
/** The same time of a log may give two instants that differ by so much. */
const EXACT_MS = 0.01;

/** Both are in the order of their beginnings. */
export function withElections(
  cards: readonly IncidentCard[],
  incidents: readonly LogIncident[],
): readonly IncidentCard[] {
  if (incidents.length === 0) return cards;
  const elections = incidents.filter(({ type }) => type === "election");
  const joined = new Set<LogIncident>();
  const explained = cards.map((card) => {
    const isOutage = card.group.incidents.some(({ type }) => OUTAGES.has(type));
    const own = isOutage ? electionsIn(card, elections) : [];
    for (const incident of own) joined.add(incident);
    const [election] = own;
    return election === undefined ? card : { ...card, election, lastElection: own.at(-1) };
  });
  const others = incidents.filter((incident) => !joined.has(incident)).map(cardOf);
  return [...explained, ...others].toSorted((a, b) => a.begin - b.begin);
}

function electionsIn(
  { begin, end = Infinity }: Pick<IncidentCard, "begin"> & { readonly end?: number | undefined },
  elections: readonly LogIncident[],
): readonly LogIncident[] {
  const firstAfter = (at: number): number =>
    firstIndexWhere(0, elections.length, (index) => (elections[index]?.begin ?? 0) > at);
  return elections
    .slice(Math.max(0, firstAfter(begin) - UNDER_WAY), firstAfter(end + EXACT_MS))
    .filter((election) => (election.end ?? election.begin) >= begin - EXACT_MS);
}

function cardOf(election: LogIncident): IncidentCard {
  const { begin, end = begin, title } = election;
  const group = { incidents: [], begin, end };
  return { key: `election ${begin} ${title}`, begin, end, title, group, election };
}
