/** Adds to an outage what only other evidence shows: why its leader was lost, and who won. */
import { type Instant, firstIndexWhere, instant } from "../../base/index.ts";
import type { Incident, LeaderLoss, Leadership } from "../detect/incidents/index.ts";
import { NOTICE_MS, type SplitSubject, isInMinority } from "./subjects.ts";

export type ElectionIncident = Extract<
  Incident,
  { type: "leaderless" | "leader-change" | "two-leaders" | "election" | "win" }
>;

/** A candidate usually has its answers within this time. */
export const VOTING_MS = 1_000;

/**
 * The reign of the last winner before this instant, from its very beginning. It may have been
 * interrupted, and an older leader may have come back in between.
 */
export function reignBefore(
  at: Instant,
  leaderships: readonly Leadership[],
): Leadership | undefined {
  const end = countBefore(leaderships, at);
  let index = end - 1;
  while (index > 0 && leaderships[index]?.hasReturned) index -= 1;
  const won = leaderships[index];
  const last = leaderships.slice(index, end).findLast(({ uuid }) => uuid === won?.uuid);
  return won && last && { ...last, begin: won.begin };
}

/** A leader that is cut off leads nobody, so the time without one begins with the cut. */
export function withLoss(
  incident: ElectionIncident,
  lost: LeaderLoss | undefined,
  lastEnd = -Infinity,
): ElectionIncident {
  if (lost === undefined || incident.type === "election" || incident.lost === lost) return incident;
  if (incident.type !== "leaderless" || lost.at === undefined) return { ...incident, lost };
  if (lost.at < lastEnd) return { ...incident, lost, beganUnseen: true };
  const { beganUnseen: _, ...rest } = incident;
  return {
    ...rest,
    lost,
    candidacies: incident.candidacies.filter(
      ({ at }) => lost.isLate ?? at >= (lost.at ?? 0) - VOTING_MS,
    ),
    begin: instant(Math.min(lost.at, incident.begin)),
    ...(lost.isLate && { beganUnseen: true }),
  };
}

export function countBefore(sorted: readonly { readonly begin: Instant }[], at: number): number {
  return firstIndexWhere(0, sorted.length, (index) => (sorted[index]?.begin ?? 0) >= at);
}

/**
 * How the leader before an election was lost. If it was cut off from the majority, that is the cause,
 * whether it then fell silent, stepped down, or went on claiming to lead.
 */
export function lossBefore(
  incident: ElectionIncident,
  before: Leadership | undefined,
  splits: readonly SplitSubject[],
): LeaderLoss | undefined {
  if (incident.type === "election") return undefined;
  const { lost, begin } = incident;
  if (before === undefined) return lost;
  const { uuid, end = begin } = before;
  if (incident.type === "two-leaders" && incident.transferredTo !== undefined) return undefined;
  if (lost === undefined && before.wentDown && end <= begin && incident.type === "win")
    return { uuid, how: "went inactive", at: end };
  const isSettled =
    lost &&
    (["went inactive", "was cut off", "left"].includes(lost.how) ||
      lost.transferredTo ||
      lost.uuid !== uuid);
  if (isSettled || (lost === undefined && before.wentDown)) return lost;
  const lostAt = Math.min(end, begin);
  // Two leaders that go on side by side were apart already, even if that is found only later.
  const foundBy = Math.max(
    lostAt + VOTING_MS,
    incident.type === "two-leaders" ? Math.min(incident.end ?? Infinity, begin + NOTICE_MS) : 0,
  );
  let first = splits.findLastIndex(
    (split) =>
      split.begin <= (split.beganUnseen ? foundBy : lostAt + VOTING_MS) &&
      isInMinority(split, uuid),
  );
  // After a cut has healed, a leader that is still there leads again, unless it is being replaced.
  const lastedUntil = Math.max(
    before.begin,
    lostAt - (lost === undefined ? NOTICE_MS : 2 * VOTING_MS),
  );
  if (first < 0 || (splits[first]?.end ?? Infinity) < lastedUntil) return lost;
  // The sides may have changed while it stayed cut off.
  const leadsInto = (split: SplitSubject | undefined, next: SplitSubject | undefined): boolean =>
    split !== undefined &&
    (split.cutOff === true || split.end === next?.begin) &&
    isInMinority(split, uuid) &&
    (next?.begin ?? 0) - (split.end ?? 0) < NOTICE_MS;
  while (leadsInto(splits[first - 1], splits[first])) first -= 1;
  const cut = splits[first] as SplitSubject;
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
 * Witnesses show a partition only some seconds after a new leader has missed the old one, and can't
 * date it. If the old leader took no part in the election either, it was probably apart already.
 */
export function cutFoundLater(
  incident: ElectionIncident,
  before: Leadership | undefined,
  splits: readonly SplitSubject[],
): LeaderLoss | undefined {
  if (before === undefined || !wasMissedBy(before.uuid, incident)) return undefined;
  const { uuid } = before;
  const next = splits.find(({ begin }) => begin >= incident.begin);
  if (!next?.beganUnseen || !isInMinority(next, uuid)) return undefined;
  return { uuid, how: "was cut off", at: incident.begin, isLate: true, isProbable: true };
}

/** Whether the old leader led on after the election, or stepped down and was silent while others voted. */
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

/**
 * A leader that steps down while too few voters are left has led nobody since they went. `shortages`
 * are the times without a majority.
 */
export function shortageBefore(
  incident: ElectionIncident,
  before: Leadership | undefined,
  shortages: readonly Incident[],
): LeaderLoss | undefined {
  if (incident.type !== "leaderless" || incident.exporter !== undefined) return undefined;
  const { lost, begin } = incident;
  if (lost?.how !== "stepped down" || lost.uuid !== before?.uuid) return undefined;
  const shortage = shortages[countBefore(shortages, begin) - 1];
  if (shortage === undefined || shortage.begin < before.begin) return undefined;
  if (lost.transferredTo !== undefined || (shortage.end ?? Infinity) < begin) return undefined;
  return {
    uuid: lost.uuid,
    how: "lost contact with the majority",
    at: shortage.begin,
    ...(shortage.beganUnseen && { isLate: true }),
  };
}

/** Without a partition, the leader may still have been replaced because too few answered it. */
export function lackBefore(
  incident: ElectionIncident,
  before: Leadership | undefined,
  lacks: readonly Incident[],
): LeaderLoss | undefined {
  const lack = lacks[countBefore(lacks, incident.begin) - 1];
  if (incident.type !== "two-leaders" || before === undefined || lack === undefined)
    return undefined;
  if (lack.begin < before.begin || (lack.end ?? Infinity) < incident.begin - VOTING_MS)
    return undefined;
  return { uuid: before.uuid, how: "lost contact with the majority", at: lack.begin, isLate: true };
}

/**
 * A time without a leader may seem to end without a winner: a member that is cut off stands in a
 * higher term than the winner's, or a deposed leader, whose role is unknown, wins again.
 */
export function withWinner(incident: Incident, leaderships: readonly Leadership[]): Incident {
  if (incident.type !== "leaderless" || incident.end === undefined || incident.winner)
    return incident;
  const index = countBefore(leaderships, incident.end);
  const won = leaderships[index];
  const terms = (won?.term ?? 0) - (leaderships[index - 1]?.term ?? Infinity);
  if (won === undefined || won.hasReturned || terms < 1) return incident;
  const { cutOff: _, ...rest } = incident;
  const hasWonAgain = incident.lost?.deposedBy !== undefined && incident.lost.uuid === won.uuid;
  const isSeen = hasWonAgain
    ? won.begin - incident.end <= NOTICE_MS
    : !won.beganUnseen && won.begin === incident.end;
  if (!isSeen) return incident;
  const candidacies = [
    ...incident.candidacies,
    ...(hasWonAgain ? [{ uuid: won.uuid, at: won.begin }] : []),
  ];
  return {
    ...rest,
    end: won.begin,
    winner: won.uuid,
    candidacies,
    rounds: Math.min(incident.rounds, terms),
  };
}
