/** Says whom an incident is about, and whether two incidents are of the same time. */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import type { Sides } from "#viewer/core/protocol/index.ts";
import {
  type Incident,
  type LeaderLoss,
  type ProblemIncident,
  isProblem,
  kindOf,
} from "../detect/incidents/index.ts";

/** Members that are reported less than this apart were hit by one blow. */
export const TOGETHER_MS = 1_000;
/** A candidate usually has its answers within this time. */
export const VOTING_MS = 1_000;

export type ElectionIncident = Extract<
  Incident,
  { type: "leaderless" | "leader-change" | "two-leaders" | "election" | "win" }
>;

/** A problem that we found in the messages. One that the source reports names its own cause. */
export function isFinding(
  incident: Incident,
  kind?: string,
): incident is ProblemIncident & { problem: { isObserved: true } } {
  return (
    isProblem(incident) &&
    incident.problem.isObserved === true &&
    incident.problem.kind === (kind ?? incident.problem.kind)
  );
}

export function isReported(incident: Incident): boolean {
  return isProblem(incident) && !incident.problem.isObserved;
}

export type PartitionSubject = ProblemIncident & { readonly problem: { readonly sides: Sides } };

export function isPartition(incident: Incident): incident is PartitionSubject {
  return isFinding(incident) && incident.problem.sides !== undefined;
}

/** Whether something has happened to members or links, as opposed to what that did to the cluster. */
export function isFault(incident: Incident): boolean {
  return incident.type === "absence" || isFinding(incident, "unreachable");
}

export function isCrash(incident: Incident): boolean {
  return incident.type === "absence" && incident.how === "down";
}

/** Whether `crash` ended with a restart, whose first election timeout deposed the leader. */
export function isDeposingRestart(crash: Incident, outage: Incident): boolean {
  if (crash.type !== "absence" || !crash.restart?.hasTimedOut) return false;
  const { uuid, term } = leaderLossOf(outage)?.deposedBy ?? {};
  return uuid === crash.uuid && term === crash.restart.term + 1;
}

export function isOutageIncident(incident: Incident): boolean {
  return kindOf(incident).severity === "outage";
}

/** Whether the member is known to be on a side without a majority. */
export function isInMinority(
  { problem: { sides, effect } }: PartitionSubject,
  uuid: string,
): boolean {
  const side = sides.find((each) => each.includes(uuid));
  return effect === "no-vote" && side !== undefined && 2 * side.length <= sides.flat().length;
}

export function isAbout(incident: Incident, uuid: string | undefined): boolean {
  if (uuid === undefined) return false;
  if (!isProblem(incident)) return subjectOf(incident) === uuid;
  return (
    subjectsOf(incident).includes(uuid) || (isPartition(incident) && isInMinority(incident, uuid))
  );
}

export function subjectsOf(incident: Incident): readonly string[] {
  if (isProblem(incident)) return incident.problem.members;
  return "uuid" in incident && incident.uuid !== undefined ? [incident.uuid] : [];
}

/** The first member that an incident is about. */
export function subjectOf(incident: Incident): string | undefined {
  if (isProblem(incident)) return incident.problem.members[0];
  return "uuid" in incident ? incident.uuid : undefined;
}

export function countBefore(sorted: readonly { readonly begin: Instant }[], at: number): number {
  return firstIndexWhere(0, sorted.length, (index) => (sorted[index]?.begin ?? 0) >= at);
}

/** Whether they overlap, or are less than `withinMs` apart. */
export function meet(a: Incident, b: Incident, withinMs = 0): boolean {
  return a.begin < (b.end ?? Infinity) + withinMs && b.begin < (a.end ?? Infinity) + withinMs;
}

export function beginTogether(a: Incident, b: Incident, withinMs: number): boolean {
  return Math.abs(a.begin - b.begin) < withinMs;
}

/** Whether the incident is a fault that is in force at this instant. */
export function isFaultInForceAt(incident: Incident, at: number): boolean {
  return isFault(incident) && incident.begin <= at + TOGETHER_MS && at < (incident.end ?? Infinity);
}

export function leaderLossOf(incident: Incident): LeaderLoss | undefined {
  return "lost" in incident && "how" in incident.lost ? incident.lost : undefined;
}
