/** Finds a partition that has just healed. Its card ends a moment later, on longer evidence. */
import type { Instant } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS, type ReportedProblem } from "#viewer/core/protocol/index.ts";
import { observedProblemOf } from "#workbench/core/history/intake/index.ts";
import { countSidesApart } from "#workbench/core/stream/partitions/index.ts";
import type { AppState } from "./app-store.ts";
import { allProblems, ongoingProblems, sessionSetup } from "./problems.ts";
import { flownUntil, partitionInView } from "./partition-in-view.ts";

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

  const since = Math.max(cut.from + LATE_REPORT_MS, now - CONTACT_MS);
  const time = { since, until: flownUntil(state, now) };
  return countSidesApart(session.fullEventLog, cluster, cut.sides, time) === 1 ? cut : undefined;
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
  if (healed === undefined || session === undefined) return ongoing;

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
