/** How was the leader lost? Other evidence may say more than the members' roles did. */
import { instant } from "#viewer/core/base/index.ts";
import { isDeposed } from "#viewer/core/cluster/index.ts";
import { REACTION_MS } from "#viewer/core/protocol/index.ts";
import type { Incident, LeaderLoss, Leadership, RoleEnd } from "../../detect/incidents/index.ts";
import {
  type ElectionIncident,
  type PartitionSubject,
  VOTING_MS,
  countBefore,
  isInMinority,
  leaderLossOf,
  meet,
} from "../subjects.ts";

export interface LossEvidence {
  /** The reign of the leader that was lost. */
  readonly before: Leadership;
  readonly partitions: readonly PartitionSubject[];
  /** The times in which too few members answered a leader. */
  readonly lacks: readonly Incident[];
  /** The times in which too few voters were left. */
  readonly shortages: readonly Incident[];
  /** Whether the stream joins the views of several exporters. */
  readonly hasMergedViews: boolean;
}

/** What the roles showed. A leader that hands over and leads until its successor does is not lost. */
export function observedLoss(incident: ElectionIncident): LeaderLoss | undefined {
  const isHandover = incident.type === "two-leaders" && incident.transferredTo !== undefined;
  return isHandover ? undefined : leaderLossOf(incident);
}

/**
 * A leader that steps down just after it reached only a minority was really lost when that began.
 * It learns only now that the others have replaced it.
 */
export function sawOnlyMinority({ lost, minority, update }: RoleEnd): LeaderLoss | undefined {
  const { uuid, how } = lost;
  const { at, members } = update;
  if (how !== "stepped down" && how !== "was deposed") return undefined;
  if (minority === undefined || at - minority.until > REACTION_MS) return undefined;
  // One that is deposed during an election has not been replaced, unless by a member that is away.
  const node = members.get(uuid);
  const isElection = members.leaders.size === 0 && members.votersUp === members.counts.voters;
  if (node !== undefined && isDeposed(node) && isElection) return undefined;
  return { uuid, how: "lost contact with the majority", at: minority.from };
}

/** Only the win was seen, but the leader before it had gone down. */
export function wentDown(
  incident: ElectionIncident,
  { before }: LossEvidence,
): LeaderLoss | undefined {
  if (incident.type !== "win" || incident.lost !== undefined || !before.wentDown) return undefined;
  const { uuid, end = incident.begin } = before;
  return end <= incident.begin ? { uuid, how: "went inactive", at: end } : undefined;
}

/**
 * If the leader was cut off from the majority, that is the cause, whether it then fell silent,
 * stepped down, or went on claiming to lead.
 */
export function cutOffFromMajority(
  incident: ElectionIncident,
  { before, partitions }: LossEvidence,
): LeaderLoss | undefined {
  if (incident.type === "election") return undefined;
  const { lost, begin } = incident;
  const { uuid, end = begin } = before;
  if (incident.type === "two-leaders" && incident.transferredTo !== undefined) return undefined;

  const isSettled =
    lost &&
    (["went inactive", "was cut off", "left"].includes(lost.how) ||
      lost.transferredTo ||
      lost.uuid !== uuid);
  if (isSettled || (lost === undefined && before.wentDown)) return undefined;

  const lostAt = Math.min(end, begin);
  // Two leaders that go on side by side were apart already, even if that is found only later.
  const foundBy = Math.max(
    lostAt + VOTING_MS,
    incident.type === "two-leaders" ? Math.min(incident.end ?? Infinity, begin + REACTION_MS) : 0,
  );

  let first = partitions.findLastIndex(
    (partition) =>
      partition.begin <= (partition.beganUnseen ? foundBy : lostAt + VOTING_MS) &&
      isInMinority(partition, uuid),
  );

  // After a cut has healed, a leader that is still there leads again, unless it is being replaced.
  const lastedUntil = Math.max(
    before.begin,
    lostAt - (lost === undefined ? REACTION_MS : 2 * VOTING_MS),
  );
  if (first < 0 || (partitions[first]?.end ?? Infinity) < lastedUntil) return undefined;

  // The sides may have changed while it stayed cut off.
  const leadsInto = (
    partition: PartitionSubject | undefined,
    next: PartitionSubject | undefined,
  ): boolean =>
    partition !== undefined &&
    (partition.cutOff === true || partition.end === next?.begin) &&
    isInMinority(partition, uuid) &&
    (next?.begin ?? 0) - (partition.end ?? 0) < REACTION_MS;
  while (leadsInto(partitions[first - 1], partitions[first])) first -= 1;
  const cut = partitions[first] as PartitionSubject;
  const isLate = cut.beganUnseen ?? (cut.begin < before.begin || undefined);
  const isProbable = cut.problem.confidence !== "proven";

  return {
    uuid,
    how: "was cut off",
    at: instant(Math.min(begin, Math.max(cut.begin, before.begin))),
    ...(isLate && { isLate }),
    ...(isProbable && { isProbable }),
  };
}

/**
 * Merged local views show a partition only some seconds after a new leader has missed the old one,
 * and can't date it. If the old leader took no part in the election either, it was probably apart
 * already.
 */
export function cutFoundLater(
  incident: ElectionIncident,
  { before, partitions, hasMergedViews }: LossEvidence,
): LeaderLoss | undefined {
  const lost = observedLoss(incident);
  if (lost !== undefined && lost.how !== "stepped down") return undefined;
  if (!hasMergedViews || !wasMissedBy(before.uuid, incident)) return undefined;
  const { uuid } = before;
  const next = partitions.find(({ begin }) => begin >= incident.begin);
  if (!next?.beganUnseen || !isInMinority(next, uuid)) return undefined;
  return { uuid, how: "was cut off", at: incident.begin, isLate: true, isProbable: true };
}

/**
 * Whether the old leader led on after the election, or stepped down and was silent while others
 * voted.
 */
function wasMissedBy(uuid: string, incident: ElectionIncident): boolean {
  if (incident.type === "two-leaders") {
    const { begin, end = begin, transferredTo } = incident;
    return end - begin >= VOTING_MS && transferredTo === undefined;
  }
  if (incident.type !== "leaderless" || incident.lost?.uuid !== uuid) return false;
  const { how, transferredTo, higherTerm } = incident.lost;
  const isUnexplained = how === "stepped down" && (transferredTo ?? higherTerm) === undefined;
  return isUnexplained && incident.votesAnswered > 0 && !incident.hasFormerTakenPart;
}

/** A leader that steps down while too few voters are left has led nobody since they went. */
export function tooFewVoters(
  incident: ElectionIncident,
  { before, shortages, lacks }: LossEvidence,
): LeaderLoss | undefined {
  if (incident.type !== "leaderless" || incident.exporter !== undefined) return undefined;
  const { lost, begin } = incident;
  if (lost?.how !== "stepped down" || lost.uuid !== before.uuid) return undefined;

  const shortage = shortages[countBefore(shortages, begin) - 1];
  if (shortage === undefined || shortage.begin < before.begin) return undefined;
  if (lost.transferredTo !== undefined || (shortage.end ?? Infinity) < begin) return undefined;

  // Too few may have answered it even before.
  const lackedBefore = lacks.some(
    (lack) => lack.begin < shortage.begin - VOTING_MS && meet(lack, shortage, VOTING_MS),
  );

  return {
    uuid: lost.uuid,
    how: "lost contact with the majority",
    at: shortage.begin,
    ...((shortage.beganUnseen ?? lackedBefore) && { isLate: true }),
  };
}

/** Without a partition, the leader may still have been replaced because too few answered it. */
export function tooFewAnswers(
  incident: ElectionIncident,
  { before, lacks }: LossEvidence,
): LeaderLoss | undefined {
  const lack = lacks[countBefore(lacks, incident.begin) - 1];
  if (
    incident.type !== "two-leaders" ||
    observedLoss(incident) !== undefined ||
    lack === undefined
  ) {
    return undefined;
  }

  // If an even older leader is the one that still claims to lead, the lack is that one's.
  if (!incident.leaders.includes(before.uuid)) return undefined;
  if (lack.begin < before.begin || (lack.end ?? Infinity) < incident.begin - VOTING_MS) {
    return undefined;
  }

  return { uuid: before.uuid, how: "lost contact with the majority", at: lack.begin, isLate: true };
}

/**
 * A list can't show that a leader stepped down: that takes a later sign of life, or a handover. Nor
 * does it date the loss, since a dead leader is demoted only when the others have missed it.
 */
export function onlyListed(
  incident: ElectionIncident,
  { before: { uuid, demotion, end } }: LossEvidence,
): LeaderLoss | undefined {
  const lost = observedLoss(incident);
  const isUnexplained = lost?.how === "stepped down" && lost.uuid === uuid && !lost.transferredTo;
  const isOnlyWin = incident.type === "win" && lost === undefined;
  if (demotion === "silent" && end !== undefined && (isUnexplained || isOnlyWin)) {
    return { uuid, how: "fell silent", at: end, lastCallAt: end };
  }
  return demotion && isUnexplained ? { ...lost, how: "was demoted", isLate: true } : undefined;
}

/** While an old leader that is cut off claims to lead, the fall of its successor is no incident. */
export function deposedBesideOldLeader(
  incident: ElectionIncident,
  { before: { uuid, deposedBy } }: LossEvidence,
): LeaderLoss | undefined {
  if (incident.type !== "two-leaders" || observedLoss(incident) !== undefined) return undefined;
  if (deposedBy === undefined || incident.leaders.includes(uuid)) return undefined;
  return { uuid, how: "was deposed", at: deposedBy.at, deposedBy };
}
