/** An episode is one thing that happened to the cluster, with all that followed from it. */
import { groupBy, instant } from "#viewer/core/base/index.ts";
import { stopsWrites } from "../../stream/analysis/index.ts";
import { type Incident, type IncidentGroup, isProblem } from "../detect/incidents/index.ts";
import { explainingIncident } from "./causes.ts";
import type { Election } from "./elections.ts";
import { placeOf } from "./placement.ts";
import { RULES, type Rules } from "./rules/table.ts";
import { isFault, isOutageIncident, subjectsOf } from "./subjects.ts";

export interface Episode extends IncidentGroup {
  /** Unique in an account. It is made from the cause, so it stays while the episode grows. */
  readonly id: string;
  /** The incident that explains all others. If it is an outage, what led to that is in its words. */
  readonly cause: Incident;
  readonly elections: readonly Election[];
  /** Set on the card that sums up all ongoing problems, which the page pins above the others. */
  readonly isFirstCard?: true;
}

/** The most incidents that are tried as the cause of another. */
const RECENT_LIMIT = 100;

/** Returns the episodes, the oldest first. */
export function episodesOf(
  incidents: readonly Incident[],
  elections: readonly Election[] = [],
  rules: Rules = RULES,
): readonly Episode[] {
  const roots = new Map<Incident, Incident>();
  const won = new Set<Incident>(
    elections.flatMap(({ incident, winner }) => (winner ? incident : [])),
  );
  const decided = new Set<Incident>();
  let recent: Incident[] = [];
  const places = incidents.map((incident) => ({ incident, place: placeOf(incident) }));
  for (const { incident, place } of places.toSorted((a, b) => a.place - b.place)) {
    recent = recent
      .filter((each) => rules.stillExplains.every((rule) => rule(each, incident, place)))
      .slice(-RECENT_LIMIT);
    const earlier = recent.filter(
      (each) => !rules.tooLate.some((rule) => rule(roots.get(each) ?? each, incident)),
    );
    const cause = explainingIncident(incident, earlier, rules);
    const first = (cause && roots.get(cause)) ?? incident;
    const isNew = rules.newEpisode.some((rule) => rule(first, incident, decided.has(first)));
    const root = isNew ? incident : first;
    roots.set(incident, root);
    if (won.has(incident)) decided.add(root);
    recent.push(incident);
  }

  const electionsByRoot = groupBy(elections, ({ incident }) => roots.get(incident));
  const inOrder = incidents.toSorted((a, b) => a.begin - b.begin);
  const episodes = [...groupBy(inOrder, (each) => roots.get(each) ?? each)]
    .filter(([, own]) => !own.every((each) => rules.noEpisode.some((rule) => rule(each))))
    .map(([cause, own]) => episodeOf(cause, own, electionsByRoot.get(cause) ?? []));

  return oldestFirst(withDistinctIds(episodes));
}

export function episodeOf(
  cause: Incident,
  incidents: readonly Incident[],
  elections: readonly Election[],
): Episode {
  const outages = incidents.filter(isOutageIncident);
  // A member that stays down does not prolong the outage that it caused.
  const faults = incidents.filter((each) => each === cause || isFault(each));
  const isReported = isProblem(cause) && !cause.problem.isObserved;

  const ends = isReported
    ? [cause]
    : outages.length > 0
      ? outages
      : cause.type === "election"
        ? incidents
        : faults;

  const end = ends.reduce((last, each) => Math.max(last, each.end ?? Infinity), -Infinity);
  // A reported problem may be hours older than its outage.
  const isOld = isReported && !stopsWrites(cause.problem);

  const begin = Math.min(
    isOld && outages.length > 0 ? Infinity : cause.begin,
    outages[0]?.begin ?? Infinity,
  );

  return {
    id: idOf(cause),
    cause,
    incidents,
    elections,
    begin: instant(begin),
    end: end === Infinity ? undefined : instant(end),
  };
}

function idOf(cause: Incident): string {
  const subject = isProblem(cause) ? cause.problem.id : subjectsOf(cause).join();
  return `${cause.type} ${subject} ${cause.begin}`;
}

/** Numbers the episodes whose causes look alike, as when a coarse clock gives them one time. */
function withDistinctIds(episodes: readonly Episode[]): readonly Episode[] {
  const counts = new Map<string, number>();
  return episodes.map((episode) => {
    const count = (counts.get(episode.id) ?? 0) + 1;
    counts.set(episode.id, count);
    return count === 1 ? episode : { ...episode, id: `${episode.id} #${count}` };
  });
}

/** Of the episodes that begin together, those with an outage come last. */
export function oldestFirst(episodes: readonly Episode[]): readonly Episode[] {
  const weightOf = ({ incidents }: Episode): number => Number(incidents.some(isOutageIncident));
  return episodes.toSorted((a, b) => a.begin - b.begin || weightOf(a) - weightOf(b));
}
