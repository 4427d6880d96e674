/** Lists what happened to a recording's members, besides elections and problems. */
import type { Account } from "#workbench/core/history/explain/index.ts";
import { describeAftermath } from "#workbench/core/history/tell/cards/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import type { ReportEvent } from "../report.ts";
import type { RecordingHistory } from "./recording-history.ts";

export function eventsIn(
  recording: RecordingHistory,
  { incidents, episodes }: Account,
): readonly ReportEvent[] {
  const { explanations, nameOf } = recording;
  const told = explanations.list.flatMap(({ type, node, at, until, evidence }) =>
    type === "election" || node === undefined
      ? []
      : { type, name: nameOf(node), at, until, evidence },
  );

  const changes = incidents.flatMap((incident) => changeOfMembers(incident, recording));
  const toldKeys = new Set(told.map(({ type, name }) => `${type} ${name}`));
  const leftLeading = new Set(
    changes.filter(({ wasLeader }) => wasLeader).map(({ at, name }) => `${at} ${name}`),
  );

  const untold = changes.filter(
    ({ type, name, at, wasLeader }) =>
      !toldKeys.has(`${type} ${name}`) && (wasLeader ?? !leftLeading.has(`${at} ${name}`)),
  );

  const sequels = episodes
    .flatMap((episode) => episode.incidents)
    .flatMap((incident) => sequelOf(incident, recording));
  return [...told, ...untold, ...sequels];
}

function changeOfMembers(incident: Incident, { nameOf }: RecordingHistory): readonly ReportEvent[] {
  const { begin: at } = incident;
  if (incident.type === "member-event") {
    return [{ type: incident.event, name: nameOf(incident.uuid ?? ""), at, evidence: [] }];
  }

  if (incident.type !== "leaderless" || incident.lost?.how !== "left") return [];
  const { lost, winner, candidacies } = incident;

  // If an election followed, its reason already says that the leader left.
  if (winner !== undefined || candidacies.length > 0) return [];
  return [
    { type: "removed", name: nameOf(lost.uuid), at: lost.at ?? at, wasLeader: true, evidence: [] },
  ];
}

function sequelOf(
  incident: Incident,
  { nameOf, end: now }: RecordingHistory,
): readonly ReportEvent[] {
  if (incident.type !== "snapshot" && incident.type !== "absence") return [];
  const told = {
    name: nameOf(incident.uuid),
    sentence: describeAftermath(incident, { now, nameOf }),
    evidence: [],
  };
  if (incident.type === "snapshot") {
    return [{ ...told, type: "snapshot", at: incident.begin, until: incident.end }];
  }

  return incident.followed ? [{ ...told, type: "stepped-down", at: incident.followed.at }] : [];
}
