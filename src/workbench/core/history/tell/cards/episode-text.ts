/** Writes the card of an episode: its title and timed steps. `episode-sentence.ts` has its sentence. */
import { type Instant, duration, formatDuration } from "#viewer/core/base/index.ts";
import { stopsWrites } from "../../../stream/analysis/index.ts";
import { type Explanation, STAGGER_MS } from "#viewer/core/protocol/index.ts";
import {
  type GroupContext,
  type Incident,
  type IncidentStep,
  type NameOfUuid,
  type Absence,
  INCIDENT_KINDS,
  WORST_FIRST,
  absenceTitle,
  boundOf,
  incidentDuration,
  isProblem,
  kindOf,
  lengthText,
  roundsToZero,
  worstProblem,
} from "../../detect/incidents/index.ts";
import { type Episode, episodeOf } from "../../explain/episode.ts";
import { repeatedGapsOf } from "../../explain/repeated-gaps.ts";
import {
  TOGETHER_MS,
  beginTogether,
  isCrash,
  isFault,
  isFinding,
  isOutageIncident,
  isPartition,
  subjectsOf,
} from "../../explain/subjects.ts";
import { gapsTitle } from "./gaps-text.ts";

const OUTAGES = WORST_FIRST.filter((type) => INCIDENT_KINDS[type].severity === "outage");

/**
 * Returns the incident that gives a card its title. The first choice is a problem that stops writes,
 * if the source reports it or it lasts. Next comes the worst kind of outage that lasted at least
 * half as long as the longest kind, and then the cause.
 */
export function mainIncident(episode: Episode, now: Instant): Incident {
  const { incidents, cause } = episode;
  const worst = worstProblem(incidents);
  const stop = worst !== undefined && stopsWrites(worst.problem) ? [worst] : [];
  const isReplaced = isPartition(cause) && incidents.some(({ type }) => type === "two-leaders");
  if (stop[0] && (!stop[0].problem.isObserved || (stop[0].end === undefined && !isReplaced))) {
    return stop[0];
  }

  const outages = incidents.filter(
    (each) => isOutageIncident(each) && !isWaking(each) && !isGlimpse(each, episode),
  );

  // While an outage lasts, the title counts what the header does, and no part of it that is over.
  const ongoing = outages.filter(({ end }) => end === undefined);
  if (ongoing.length === 1 && ongoing[0]?.type === "leaderless") return ongoing[0];

  const kinds = [...OUTAGES.map((type) => outages.filter((each) => each.type === type)), stop];
  // In a partition the leader lacks its majority only on the way to what the card is about.
  if (isPartition(cause) && totalDuration(incidents.filter(isOutageIncident), now) >= TOGETHER_MS) {
    kinds.pop();
  }

  const longest = Math.max(...kinds.map((own) => totalDuration(own, now)));
  const [main] =
    kinds.find((own) => own.length > 0 && 2 * totalDuration(own, now) >= longest) ?? [];
  if (main !== undefined) return main;
  if (cause.type !== "quorum-at-risk") return continuationOf(cause, incidents, now) ?? cause;

  return incidents.toSorted((a, b) => votersUp(a) - votersUp(b))[0] ?? cause;
}

/** A member's silence ends when it is found to be away, and was then only the start of that. */
function continuationOf(cause: Incident, incidents: readonly Incident[], now: Instant) {
  if (!isFinding(cause, "unreachable") || isPartition(cause)) return undefined;
  return incidents.find(
    (each) =>
      each.type === "absence" &&
      each.uuid === cause.problem.members[0] &&
      each.beganUnseen === true &&
      each.begin === cause.end &&
      incidentDuration(each, now) > incidentDuration(cause, now),
  );
}

/** Whether a lost majority showed only for a part of the trouble, so that its length would mislead. */
function isGlimpse(incident: Incident, { cause, incidents }: Episode): boolean {
  const { type, begin, end, beganUnseen } = incident;
  if (type !== "quorum-lost") return false;
  if (
    incidents.some((each) => each.type === "leaderless" && each.isOwnView && each.begin < begin)
  ) {
    return true;
  }
  const wereUnreachable = cause.type === "absence" && cause.how === "unreachable";
  return wereUnreachable && beganUnseen === true && (end ?? Infinity) - begin < begin - cause.begin;
}

/** A leader that is back claims to lead for a moment, until it hears of its successor. */
function isWaking(incident: Incident): boolean {
  const { begin, end = Infinity } = incident;
  return (
    incident.type === "two-leaders" && incident.hasReturned === true && end - begin < TOGETHER_MS
  );
}

/** The members that went away together with the first, and in the same way. */
export function absentWith(first: Absence, { incidents }: Episode): readonly Absence[] {
  const all = new Map([[first.uuid, first]]);
  let last = first;
  for (const each of incidents) {
    if (each.type !== "absence" || each.how !== first.how || all.has(each.uuid)) continue;
    if (!beginTogether(each, last, STAGGER_MS)) continue;
    all.set(each.uuid, each);
    last = each;
  }
  return [...all.values()];
}

function votersUp(incident: Incident): number {
  return incident.type === "quorum-at-risk" ? incident.active : 0;
}

function totalDuration(incidents: readonly Incident[], now: Instant): number {
  let total = 0;
  for (const incident of incidents) total += incidentDuration(incident, now);
  return total;
}

/** Whether the episode is only a leadership transfer, without a lost majority or a problem. */
export function isHandover({ incidents }: Episode): boolean {
  return (
    incidents.some((incident) => kindOf(incident).isHandover?.(incident) === true) &&
    !incidents.some(({ type }) => type === "quorum-lost" || type === "problem")
  );
}

/** Whether the episode consists of several elections in a row without a known winner. */
function isFailedRun({ incidents }: Episode): boolean {
  return incidents.length > 1 && incidents.every(({ type }) => type === "election");
}

/**
 * Whether writes failed, two nodes led, or the connection was lost during the episode. A node that is
 * merely down is no outage, and neither is a leadership transfer.
 */
export function isOutage(episode: Episode): boolean {
  const isBad = (incident: Incident): boolean =>
    isProblem(incident)
      ? stopsWrites(incident.problem)
      : ["outage", "blind"].includes(kindOf(incident).severity);
  return episode.incidents.some(isBad) && !isHandover(episode);
}

export function episodeTitle(
  episode: Episode,
  { now, nameOf, isSilent = false }: GroupContext,
): string {
  const gaps = repeatedGapsOf(episode);
  if (gaps.length > 0) return gapsTitle(gaps);
  if (isHandover(episode)) return "Lead handed over";
  if (isFailedRun(episode)) return "Elections without a known winner";

  const main = mainIncident(episode, now);
  const span = spanText(episode, main, now, isSilent);
  if (main.type !== "absence") return kindOf(main).title(main, span, nameOf);

  const all = absentWith(main, episode);
  const haveOneLength = all.every(
    (each) => Math.abs((each.end ?? now) - (main.end ?? now)) < TOGETHER_MS,
  );

  return absenceTitle(all, haveOneLength ? span : "", nameOf);
}

/** Returns since when the title has been true; undefined if that is over or was interrupted. */
export function titleSince(episode: Episode, now: Instant): Instant | undefined {
  const main = mainIncident(episode, now);
  if (main.end !== undefined) return undefined;
  return incidentsInTitle(episode, main).length === 1 ? main.begin : undefined;
}

/** When what the title names began. The cause of an outage may be much older. */
export function titleBegin(episode: Episode, now: Instant): Instant {
  const main = mainIncident(episode, now);
  const [first = main] = incidentsInTitle(episode, main);
  return isOutageIncident(main) ? first.begin : episode.begin;
}

/** When the member in the title was back, if it was found down so late that only this time is known. */
export function titleUntil(episode: Episode, now: Instant): Instant | undefined {
  const main = mainIncident(episode, now);
  return isCrash(main) &&
    main.beganUnseen &&
    !main.cutOff &&
    spanText(episode, main, now, false) === ""
    ? main.end
    : undefined;
}

/** The incidents that the title names and times. What led to them is not among them. */
export function titledIncidents(episode: Episode, now: Instant): readonly Incident[] {
  return incidentsInTitle(episode, mainIncident(episode, now));
}

function incidentsInTitle({ incidents }: Episode, main: Incident): readonly Incident[] {
  if (isProblem(main) || main.type === "absence") return [main];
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
function spanText(episode: Episode, main: Incident, now: Instant, isSilent: boolean): string {
  const same = incidentsInTitle(episode, main);
  const lasted = totalDuration(same, now);
  const bound = boundOf(same);
  const isInterrupted = same.some(
    ({ begin }, index) => begin - (same[index - 1]?.end ?? begin) >= TOGETHER_MS,
  );
  const inAll = isInterrupted ? " in all" : "";
  if (roundsToZero(duration(lasted)) || bound === "none") return "";

  if (same.every(({ end }) => end !== undefined)) {
    return ` for ${lengthText(duration(lasted), bound)}${inAll}`;
  }

  if (lasted < 1_000 || bound === "or less") return "";
  return ` for ${formatSeconds(lasted)}${bound === "or longer" || isSilent ? " or longer" : ""}${inAll}`;
}

function formatSeconds(ms: number): string {
  return ms < 60_000 ? `${Math.floor(ms / 1_000)} s` : formatDuration(duration(ms));
}

/** What the source says about the episode, in the order of time. */
export function episodeExplanations({ incidents }: Episode): readonly Explanation[] {
  return incidents.flatMap(({ explanations = [] }) => explanations).toSorted((a, b) => a.at - b.at);
}

/** The most steps that a card shows. Beyond that, the least important ones are left out. */
const STEPS_LIMIT = 5;

export function episodeSteps(episode: Episode, nameOf: NameOfUuid): readonly IncidentStep[] {
  const { cause, incidents } = episode;
  const outage = incidents.find(isOutageIncident);

  // An outage's own steps usually say who was lost.
  const showsAbsences = cause.type === "absence" && !isNamedBy(outage, episode);
  const isShown = ({ type }: Incident): boolean =>
    type === "absence" ? showsAbsences : type !== "quorum-at-risk" || (!outage && !showsAbsences);
  const last = episode.incidents.length - 1;
  const isTold = isFailedRun(episode)
    ? (index: number) => index === 0 || index === last
    : () => true;

  const steps = episode.incidents
    .filter((_, index) => isTold(index))
    .filter(isShown)
    .flatMap((incident) => kindOf(incident).steps?.(incident, { group: episode, nameOf }) ?? [])
    .toSorted((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity))
    .filter(({ isOpenEnd, at }, _, all) => isOpenEnd !== true || at === all.at(-1)?.at);

  const firstByText = new Map(steps.toReversed().map((step) => [step.text, step]));
  const distinct = steps.filter(
    (step) => step.rank === undefined || firstByText.get(step.text) === step,
  );
  const dispensable = [1, 2, 3].flatMap((rank) =>
    distinct.filter((step) => step.rank === rank).toReversed(),
  );
  const dropped = new Set(dispensable.slice(0, Math.max(0, distinct.length - STEPS_LIMIT)));

  return distinct.filter((step) => !dropped.has(step));
}

/** Returns the title and sentence of a single incident, for its row in an exported report. */
export function incidentRow(
  incident: Incident,
  context: GroupContext,
): { title: string; sentence: string } {
  const { now, nameOf } = context;
  const kind = kindOf(incident);
  const episode = episodeOf(incident, [incident], []);
  return (
    kind.row?.(incident, now, nameOf) ?? {
      title: kind.title(incident, spanText(episode, incident, now, false), nameOf),
      sentence: kind.sentence(incident, { ...context, group: episode }),
    }
  );
}

/** Whether the sentence about an outage says all that one about the episode's cause would. */
export function isNamedBy(outage: Incident | undefined, episode: Episode): boolean {
  const { cause } = episode;
  if (!isFault(cause)) return true;
  if (outage === undefined || !("lost" in outage)) return false;
  if (!("how" in outage.lost)) return cause.type === "absence";
  const { uuid } = outage.lost;
  const faults = cause.type === "absence" ? absentWith(cause, episode) : [cause];
  return faults.flatMap(subjectsOf).every((member) => member === uuid);
}
