/** Proposes what a shared stretch is called: what happened in it, and why. */
import type { Instant } from "../../../core/base/index.ts";
import {
  type Incident,
  LOSS_TEXTS,
  type LeaderLoss,
  type NameOfUuid,
} from "../../../core/history/incidents/index.ts";
import type { Stretch } from "./stretch.ts";

/** An incident as the panel lists it. */
export interface TitledIncident {
  readonly begin: Instant;
  readonly end: Instant | undefined;
  /** “No leader for 3.7 s” */
  readonly title: string;
  /** Nobody led, two did, or there was no majority. */
  readonly isOutage?: boolean;
}

/** “node-4 went down: no leader for 3.7 s”; undefined where nothing happened. */
export function incidentShareTitle(
  stretch: Stretch,
  listed: readonly TitledIncident[],
  incidents: readonly Incident[],
  nameOf: NameOfUuid,
): string | undefined {
  const within = listed.filter((incident) => overlaps(incident, stretch));
  // A node that is down alone matters less than what it caused.
  const titled = within.findLast(({ isOutage }) => isOutage === true) ?? within.at(-1);
  if (titled === undefined) return undefined;
  const { lost } = incidents.find((incident) => causes(incident, titled)) ?? {};
  if (lost === undefined) return titled.title;
  const { uuid, how, transferredTo } = lost;
  if (transferredTo !== undefined) {
    return `${nameOf(uuid)} handed the lead to ${nameOf(transferredTo)}`;
  }
  return `${nameOf(uuid)} ${LOSS_TEXTS[how]}: ${withinSentence(titled.title)}`;
}

function overlaps(
  { begin, end }: { readonly begin: Instant; readonly end?: Instant | undefined },
  { from, to }: Stretch,
): boolean {
  return begin <= to && (end ?? Infinity) >= from;
}

function causes(
  incident: Incident,
  { begin, end }: TitledIncident,
): incident is Incident & { readonly lost: LeaderLoss } {
  if (incident.type !== "leaderless" || incident.lost === undefined) return false;
  return incident.begin >= begin && incident.begin <= (end ?? Infinity);
}

/** Names of nodes keep their first letter. */
function withinSentence(title: string): string {
  return title.replace(/^(No|Two|Several|Lead|Only) /, (word) => word.toLowerCase());
}
