/**
 * Says in a title and a sentence what happened and why. Only what the source reported is a cause;
 * what follows from lost messages alone is called probable, and all else “not known”.
 */
import { type Instant, duration } from "../../base/index.ts";
import { formatDuration } from "../../stream/analysis/index.ts";
import {
  type Incident,
  type LeaderLoss,
  type LeaderlessIncident,
  type QuorumIncident,
  type TwoLeadersIncident,
  wasElected,
} from "./incident.ts";
import { type IncidentGroup, mainIncident, totalDuration } from "./incident-group.ts";
import { type NameOfUuid, incidentSentence, lengthText, unseenCause } from "./incident-text.ts";
import type { MessageLosses } from "./message-losses.ts";
import { howLost, listOf, quorumSentence } from "./quorum-text.ts";

export interface GroupContext {
  /** The newest instant that messages confirm. */
  readonly now: Instant;
  /** Messages have come since then no more: whether an incident lasts is not known. */
  readonly isSilent?: boolean;
  readonly nameOf: NameOfUuid;
  /** Messages to and from a node since that instant, and until it was connected again. */
  readonly lossesOf: (uuid: string, since: Instant, until: Instant) => MessageLosses;
}

/** The leader asked another node to take over, and that one did. */
export function isHandover({ incidents }: IncidentGroup): boolean {
  return (
    incidents.some(isHandoverIncident) && !incidents.some(({ type }) => type === "quorum-lost")
  );
}

function isHandoverIncident(incident: Incident): boolean {
  if (incident.type === "two-leaders") {
    return incident.transferredTo !== undefined && incident.transferredTo === incident.remaining;
  }
  if (!("winner" in incident)) return false;
  return incident.lost?.transferredTo === incident.winner;
}

export function groupTitle(
  group: IncidentGroup,
  { now, nameOf, isSilent = false }: Pick<GroupContext, "now" | "nameOf" | "isSilent">,
): string {
  if (isHandover(group)) return "Lead handed over";
  const main = mainIncident(group, now);
  if (main === undefined) return "";
  const span = spanText(group, main, now, isSilent);
  switch (main.type) {
    case "leaderless":
      return `No leader${span}`;
    case "leader-change":
      return "Leader changed";
    case "two-leaders":
      return `${main.leaders.length === 2 ? "Two" : "Several"} leaders${span}`;
    case "quorum-lost":
      return `No majority${span}`;
    case "quorum-at-risk":
      return `${main.voters - main.active} of ${main.voters} voters ${howLost(main.lost)}${span}`;
    case "flapping":
      return `${nameOf(main.uuid)} keeps going down`;
    case "gap":
      break;
  }
  return `No connection${span}`;
}

/** Since when the title has been true without a break; undefined if it is over, or had one. */
export function titleSince(group: IncidentGroup, now: Instant): Instant | undefined {
  const main = mainIncident(group, now);
  if (main === undefined || main.end !== undefined) return undefined;
  return incidentsInTitle(group, main).length === 1 ? main.begin : undefined;
}

function incidentsInTitle({ incidents }: IncidentGroup, main: Incident): readonly Incident[] {
  return incidents.filter(
    (incident) =>
      incident.type === main.type &&
      // With one node back, fewer are down than the title says.
      (main.type !== "quorum-at-risk" ||
        (incident.type === main.type && incident.active === main.active)),
  );
}

/** “ for 3.7 s”; whole seconds while it lasts, and nothing in the first one. */
function spanText(group: IncidentGroup, main: Incident, now: Instant, isSilent: boolean): string {
  const same = incidentsInTitle(group, main);
  const lasted = totalDuration(same, now);
  if (same.some(({ end }) => end === undefined)) {
    return lasted < 1_000 ? "" : ` for ${formatSeconds(lasted)}${isSilent ? " or longer" : ""}`;
  }
  const isCutOff = same.some(({ cutOff, beganUnseen }) => cutOff === true || beganUnseen === true);
  return lengthText("for", duration(lasted), isCutOff);
}

function formatSeconds(ms: number): string {
  return ms < 60_000 ? `${Math.floor(ms / 1_000)} s` : formatDuration(duration(ms));
}

export function groupSentence(group: IncidentGroup, context: GroupContext): string {
  const main = mainIncident(group, context.now);
  switch (main?.type) {
    case "leaderless":
      return leaderlessSentence(main, group, context);
    case "leader-change":
      return incidentSentence(main, context.nameOf);
    case "two-leaders":
      return twoLeadersSentence(main, group, context);
    case "quorum-lost":
    case "quorum-at-risk":
      return quorumSentence(main, group, context.nameOf);
    case "flapping":
      return (
        `It went down ${main.times} times, each within a minute of the last. ` +
        "Look at its process, and at the network to it."
      );
    case "gap":
    case undefined:
      break;
  }
  return main?.end === undefined
    ? "The connection to the exporter is lost: what happens is not known."
    : "The connection to the exporter was lost: what happened is not known.";
}

function leaderlessSentence(
  incident: LeaderlessIncident,
  group: IncidentGroup,
  context: GroupContext,
): string {
  const { lost, winner, begin, end = context.now } = incident;
  const { nameOf } = context;
  if (lost?.transferredTo !== undefined && lost.transferredTo === winner) {
    const span = formatDuration(duration(end - (lost.askedAt ?? begin)));
    return `${nameOf(lost.uuid)} handed the lead to ${nameOf(winner)} in ${span}.`;
  }
  const cause = lost === undefined ? unseenCause(incident) : causeText(lost, group, context);
  const election = electionText(incident, group, context);
  return election === "" ? cause : `${cause} ${election}`;
}

const UNKNOWN = "Why is not known.";
const ONLY_NEWEST = "Only a leader of the newest term can commit.";

function causeText(lost: LeaderLoss, group: IncidentGroup, context: GroupContext): string {
  const { nameOf } = context;
  const name = nameOf(lost.uuid);
  switch (lost.how) {
    case "went inactive":
      return `${name} went down while it was leader.`;
    case "stopped answering":
      return `${name}, the leader, stopped answering.`;
    case "left":
      return `${name} left the cluster while it was leader.`;
    case "was cut off":
      return `${name}, the leader, was cut off${lossText(lost.uuid, group, context)}.`;
    case "stepped down":
      break;
  }
  if (lost.transferredTo !== undefined) {
    return `${name} asked ${nameOf(lost.transferredTo)} to take over, and stepped down.`;
  }
  return lost.higherTerm === undefined
    ? `${name}, the leader, stepped down. ${UNKNOWN}`
    : `${name}, the leader, stepped down for the higher term ${lost.higherTerm}.`;
}

function lossText(uuid: string, group: IncidentGroup, context: GroupContext): string {
  const { lost, total } = lossesIn(uuid, group, context);
  return lost === 0 ? "" : `: ${lost} of ${total} messages lost`;
}

function lossesIn(uuid: string, group: IncidentGroup, context: GroupContext): MessageLosses {
  return context.lossesOf(uuid, group.begin, group.end ?? context.now);
}

function electionText(
  incident: LeaderlessIncident,
  group: IncidentGroup,
  { nameOf, isSilent = false }: GroupContext,
): string {
  const { winner, lost, rounds, end, cutOff, candidacies, exporter } = incident;
  if (winner !== undefined) {
    // Whether it was elected again, or only seen again, is not known.
    if (winner === lost?.uuid) return "Then it led again.";
    if (!wasElected(incident)) return `Then ${nameOf(winner)} led.`;
    if (rounds > 1) return `${nameOf(winner)} was elected in round ${rounds} or later.`;
    const hasAsked = candidacies.some(({ uuid }) => uuid === winner);
    return `${nameOf(winner)} ${hasAsked ? "asked for votes and " : ""}was elected.`;
  }
  if (cutOff === true) return "How it ended was not seen.";
  if (end !== undefined) return candidacies.length === 0 ? "" : "No candidate got a majority.";
  if (isSilent) return "Whether there is a new one is not known.";
  const voters = group.incidents.find(
    (incident): incident is QuorumIncident =>
      incident.type === "quorum-at-risk" && incident.end === undefined,
  );
  const tried = rounds < 2 ? "" : " No candidate has got a majority so far.";
  const up =
    voters === undefined
      ? ""
      : ` ${voters.active} of ${voters.voters} voters are up: they can elect one by themselves.`;
  // The others may have a leader of whom it has not heard.
  const nothing = exporter === undefined ? "Nothing" : `As ${nameOf(exporter)} sees it, nothing`;
  return `${nothing} can be committed until there is a new one.${tried}${up}`;
}

/** So many messages must be lost before that explains anything. */
const PROBABLE = { messages: 5, part: 0.8 };

function twoLeadersSentence(
  { leaders, hasReturned, transferredTo, remaining, end, sameTerm }: TwoLeadersIncident,
  group: IncidentGroup,
  context: GroupContext,
): string {
  const { nameOf } = context;
  const [old = "", ...others] = leaders;
  const next = listOf(others.map(nameOf));
  const claims = end === undefined ? "still claims" : "still claimed";
  if (sameTerm !== undefined) {
    const all = `${listOf(leaders.map(nameOf))} ${end === undefined ? "claim" : "claimed"}`;
    return `${all} to lead the same term, ${sameTerm}. Raft allows one leader a term.`;
  }
  if (hasReturned === true) {
    const leads = end === undefined ? "leads" : "led";
    return `${nameOf(old)} came back and ${claims} to lead, though ${next} ${leads} by then.`;
  }
  if (transferredTo !== undefined) {
    return transferredTo === remaining
      ? `${nameOf(old)} handed the lead to ${nameOf(transferredTo)}.`
      : `${nameOf(old)} asked ${nameOf(transferredTo)} to take over.`;
  }
  const loss = group.incidents.find(
    (incident) => incident.type === "leaderless" && incident.lost?.uuid === old,
  );
  const { total, lost } = lossesIn(old, group, context);
  const isReported = loss?.type === "leaderless" && loss.lost?.how === "was cut off";
  const isProbable = total >= PROBABLE.messages && lost >= PROBABLE.part * total;
  if (isReported || isProbable) {
    const how = isReported ? "was cut off" : "was probably cut off";
    const losses = lossText(old, group, context);
    return `${nameOf(old)}, the leader, ${how}${losses}. The others elected ${next}.`;
  }
  const outlook = end === undefined ? ` ${ONLY_NEWEST}` : "";
  return `${next} became leader while ${nameOf(old)} ${claims} to lead. ${UNKNOWN}${outlook}`;
}
