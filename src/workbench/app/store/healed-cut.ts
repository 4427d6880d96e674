/** Finds a partition that has just healed. Its card ends a moment later, on longer evidence. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { LATE_REPORT_MS, type ReportedProblem } from "#viewer/core/protocol/index.ts";
import { observedProblemOf } from "#workbench/core/history/intake/index.ts";
import { countSidesApart } from "#workbench/core/stream/partitions/index.ts";
import type { AppState } from "./app-store.ts";
import { allProblems, ongoingProblems, sessionProblems, sessionSetup } from "./problems.ts";
import { flownUntil, partitionInView } from "./partition-in-view.ts";
import type { Session } from "./session.ts";

/** A cut has "just" healed for this long. */
const NEWS_MS = 8_000;
/** Sides that are whole again have had contact within this time. */
const CONTACT_MS = 3_000;

/** A partition also ends when a side goes down, so only messages between all sides prove a healing. */
export function findHealedCut(state: AppState, now: Instant): ReportedProblem | undefined {
  const { session, cluster } = state;
  const cut = allProblems(state).findLast(({ sides, from }) => sides !== undefined && from <= now);
  if (!session || !cut?.sides || now - (cut.until ?? now) >= NEWS_MS) return undefined;
  if (partitionInView({ ...state, slowMotion: undefined }) !== undefined) return undefined;

  return isWholeAgain(session, cluster, cut, now, flownUntil(state, now)) ? cut : undefined;
}

function isWholeAgain(
  { fullEventLog }: Session,
  cluster: Cluster,
  { from, sides }: ReportedProblem,
  now: Instant,
  until: Instant,
): boolean {
  const since = Math.max(from + LATE_REPORT_MS, now - CONTACT_MS);
  return !!sides && countSidesApart(fullEventLog, cluster, sides, { since, until }) === 1;
}

/**
 * The problems that the graph marks. When a cut heals, its marks go at once, although its members
 * have yet to answer the leader. One that stays silent gets its mark back.
 */
export function drawnProblems(state: AppState, now: Instant): readonly ReportedProblem[] {
  const ongoing = ongoingProblems(state, now);
  const silent = ongoing.filter(({ kind, sides }) => kind === "unreachable" || sides);
  const healed = silent.length > 0 ? findHealedCut(state, now) : undefined;
  const { until = now, members = [] } = healed ?? {};
  if (healed === undefined || now - until >= CONTACT_MS) return ongoing;

  const isOfCut = (problem: ReportedProblem): boolean =>
    silent.includes(problem) && problem.members.every((uuid) => members.includes(uuid));
  return ongoing.filter((problem) => !isOfCut(problem));
}

/**
 * The problems by which the cluster's health is judged. A healed partition has stood for its members'
 * silence, so any that have yet to answer the leader are named instead.
 */
export function lastingProblems(state: AppState, now: Instant): readonly ReportedProblem[] {
  const { session } = state;
  const ongoing = ongoingProblems(state, now);
  const healed = ongoing.some(({ sides }) => sides) ? findHealedCut(state, now) : undefined;
  return healed && session ? withoutHealed(session, ongoing, healed, now) : ongoing;
}

/** Like `lastingProblems`, for the newest instant. A cut that the source reports lasts as it says. */
export function newestProblems(
  session: Session,
  cluster: Cluster,
  now: Instant,
): readonly ReportedProblem[] | undefined {
  const ongoing = sessionProblems(session)?.ongoingAt(now);
  const healed = ongoing?.find(
    (cut) => cut.isObserved && !cluster.cuts && isWholeAgain(session, cluster, cut, now, now),
  );
  return ongoing && healed ? withoutHealed(session, ongoing, healed, now) : ongoing;
}

function withoutHealed(
  session: Session,
  ongoing: readonly ReportedProblem[],
  healed: ReportedProblem,
  now: Instant,
): readonly ReportedProblem[] {
  const silent = (session.findings?.detectors.replication.findings ?? [])
    .filter(
      ({ kind, from, until = Infinity }) => kind === "unreachable" && from <= now && now < until,
    )
    .filter(({ members }) => members.every((uuid) => healed.members.includes(uuid)));

  return [
    ...ongoing.filter((problem) => problem !== healed),
    ...silent.map((finding) => observedProblemOf(finding, sessionSetup(session))),
  ];
}
