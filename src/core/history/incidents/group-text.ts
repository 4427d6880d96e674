/** Writes the card for a group of incidents: a title, a sentence on the cause, and timed steps. */
import { type Instant, duration } from "../../base/index.ts";
import { formatDuration, stopsWrites } from "../../stream/analysis/index.ts";
import type { Explanation } from "../../stream/protocol/index.ts";
import {
  type GroupContext,
  type Incident,
  type IncidentGroup,
  type IncidentStep,
  type NameOfUuid,
  incidentDuration,
} from "./incident.ts";
import { INCIDENT_KINDS, WORST_FIRST, kindOf } from "./kinds.ts";
import { electionSentence } from "./kinds/election.ts";
import { isProblem } from "./kinds/problem.ts";
import { roundsToZero, durationPhrase } from "./phrases.ts";
import { worstProblem } from "./incident-group.ts";

const OUTAGES = WORST_FIRST.filter((type) => INCIDENT_KINDS[type].severity === "outage");

/**
 * Returns the incident that gives the group its title. The first choice is a reported problem that
 * stops writes. Next comes the worst kind of outage that lasted at least half as long as the
 * longest kind, then the worst reported problem, and last the incident with the fewest voters up.
 */
export function mainIncident({ incidents }: IncidentGroup, now: Instant): Incident | undefined {
  const reported = worstProblem(incidents);
  if (reported !== undefined && stopsWrites(reported.problem)) return reported;
  const lengths = OUTAGES.map((type) => {
    const ofType = incidents.filter((incident) => incident.type === type);
    return { first: ofType[0], lasted: totalDuration(ofType, now) };
  });
  const longest = Math.max(...lengths.map(({ lasted }) => lasted));
  const main = lengths.find(({ first, lasted }) => first !== undefined && 2 * lasted >= longest);
  return main?.first ?? reported ?? incidents.toSorted((a, b) => votersUp(a) - votersUp(b))[0];
}

function votersUp(incident: Incident): number {
  return incident.type === "quorum-at-risk" ? incident.active : 0;
}

function totalDuration(incidents: readonly Incident[], now: Instant): number {
  let total = 0;
  for (const incident of incidents) total += incidentDuration(incident, now);
  return total;
}

/** Whether the group is only a leadership transfer, without a lost majority or a problem. */
export function isHandover({ incidents }: IncidentGroup): boolean {
  return (
    incidents.some((incident) => kindOf(incident).isHandover?.(incident) === true) &&
    !incidents.some(({ type }) => type === "quorum-lost" || type === "problem")
  );
}

/** Whether the group consists of several elections in a row without a known winner. */
function isEpisode({ incidents }: IncidentGroup): boolean {
  return incidents.length > 1 && incidents.every(({ type }) => type === "election");
}

/**
 * Whether writes failed, two nodes led, or the connection was lost during the group. A node that is
 * merely down is no outage, and neither is a leadership transfer.
 */
export function isOutage(group: IncidentGroup): boolean {
  const isBad = (incident: Incident): boolean =>
    isProblem(incident)
      ? stopsWrites(incident.problem)
      : ["outage", "blind"].includes(kindOf(incident).severity);
  return group.incidents.some(isBad) && !isHandover(group);
}

export function groupTitle(
  group: IncidentGroup,
  { now, nameOf, isSilent = false }: GroupContext,
): string {
  if (isHandover(group)) return "Lead handed over";
  if (isEpisode(group)) return "Elections without a known winner";
  const main = mainIncident(group, now);
  return main === undefined
    ? ""
    : kindOf(main).title(main, spanText(group, main, now, isSilent), nameOf);
}

/** Returns since when the title has been true; undefined if that is over or was interrupted. */
export function titleSince(group: IncidentGroup, now: Instant): Instant | undefined {
  const main = mainIncident(group, now);
  if (main === undefined || main.end !== undefined) return undefined;
  return incidentsInTitle(group, main).length === 1 ? main.begin : undefined;
}

function incidentsInTitle({ incidents }: IncidentGroup, main: Incident): readonly Incident[] {
  if (isProblem(main)) return [main];
  return incidents.filter(
    (incident) =>
      incident.type === main.type &&
      // Count only the time in which exactly as many voters were down as the title says.
      votersUp(incident) === votersUp(main),
  );
}

/**
 * Returns the duration for a title, such as “ for 3.7 s”. An ongoing incident gets whole seconds,
 * and no duration during its first second.
 */
function spanText(group: IncidentGroup, main: Incident, now: Instant, isSilent: boolean): string {
  const same = incidentsInTitle(group, main);
  const lasted = totalDuration(same, now);
  const isPart = same.some(({ cutOff, beganUnseen }) => cutOff === true || beganUnseen === true);
  if (roundsToZero(duration(lasted))) return "";
  const isOver = same.every(({ end }) => end !== undefined);
  // If the end was not seen, the duration is an upper bound. If the incident may also have lasted
  // longer, it is no bound at all, so say nothing.
  if (same.some(({ endedUnseen }) => endedUnseen))
    return isPart || !isOver ? "" : ` for ${formatDuration(duration(lasted))} or less`;
  if (isOver) return durationPhrase("for", duration(lasted), isPart);
  if (lasted < 1_000) return "";
  return ` for ${formatSeconds(lasted)}${isPart || isSilent ? " or longer" : ""}`;
}

function formatSeconds(ms: number): string {
  return ms < 60_000 ? `${Math.floor(ms / 1_000)} s` : formatDuration(duration(ms));
}

/** What the source says about the group, in the order of time. */
export function groupExplanations({ incidents }: IncidentGroup): readonly Explanation[] {
  return incidents.flatMap(({ explanations = [] }) => explanations).toSorted((a, b) => a.at - b.at);
}

/**
 * Says what happened in a group and why. If the source explains the election itself, its reason is
 * preferred to what we infer from messages.
 */
export function groupSentence(group: IncidentGroup, context: GroupContext): string {
  const explanations = groupExplanations(group);
  const [first] = explanations;
  const main = mainIncident(group, context.now);
  if (first?.type === "election" && main?.type !== "problem")
    return electionSentence(first, explanations.at(-1));
  if (main === undefined) return "";
  const tell = (incident: Incident): string =>
    kindOf(incident).sentence(incident, { ...context, group });
  // The title covers all elections of the group, so describe the last one too: it is the outcome.
  const later = group.incidents.slice(group.incidents.indexOf(main) + 1).filter(hasVotes);
  const last = later.at(-1);
  if (last === undefined || !hasVotes(main)) return tell(main);
  const between =
    later.length > 1 ? ` The leader was lost ${later.length} more times. Finally:` : "";
  return `${tell(main)}${between} ${tell(last)}`;
}

function hasVotes(incident: Incident) {
  return incident.type === "leaderless" || incident.type === "leader-change";
}

/** The most steps that a card shows. Beyond that, the least important ones are left out. */
const STEPS_LIMIT = 5;

export function groupSteps(group: IncidentGroup, nameOf: NameOfUuid): readonly IncidentStep[] {
  const isRisk = (incident: Incident): boolean => kindOf(incident).severity === "risk";
  const isOnlyRisk = group.incidents.every((incident) => isRisk(incident) || isProblem(incident));
  const last = group.incidents.length - 1;
  const isTold = isEpisode(group) ? (index: number) => index === 0 || index === last : () => true;
  const steps = group.incidents
    .filter((_, index) => isTold(index))
    .filter((incident) => isOnlyRisk || !isRisk(incident))
    .flatMap((incident) => kindOf(incident).steps?.(incident, { group, nameOf }) ?? [])
    .toSorted((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity))
    .filter(({ isOpenEnd, at }, _, all) => isOpenEnd !== true || at === all.at(-1)?.at);
  const distinct = steps.filter(
    ({ text, rank }, index) =>
      rank === undefined || steps.findIndex((other) => other.text === text) === index,
  );
  for (const rank of [1, 2, 3]) {
    while (distinct.length > STEPS_LIMIT) {
      const least = distinct.findLastIndex((step) => step.rank === rank);
      if (least === -1) break;
      distinct.splice(least, 1);
    }
  }
  return distinct;
}

/** Returns the title and sentence of a single incident, for its row in an exported report. */
export function incidentRow(
  incident: Incident,
  context: GroupContext,
): { title: string; sentence: string } {
  const { now, nameOf } = context;
  const kind = kindOf(incident);
  const group = { incidents: [incident], begin: incident.begin, end: incident.end };
  return (
    kind.row?.(incident, now, nameOf) ?? {
      title: kind.title(incident, spanText(group, incident, now, false), nameOf),
      sentence: kind.sentence(incident, { ...context, group }),
    }
  );
}
