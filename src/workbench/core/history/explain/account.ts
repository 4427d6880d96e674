/**
 * The one account of what happened. Cards, band, `history` and slow motion all read it, and work out
 * no cause or beginning themselves. It is made in three steps, by the rules in `rules/table.ts`:
 *
 * 1. `elections.ts` lists the elections, each with how the leader before it was lost.
 * 2. `causes.ts` finds for each incident the one that explains it.
 * 3. `episode.ts` makes an episode of each incident that nothing explains, with all that followed.
 */
import { type ReportedProblem, originTraits } from "#viewer/core/protocol/index.ts";
import {
  type Absence,
  type Incident,
  isProblem,
  isSettled,
  problemIncident,
  settledAbsences,
} from "../detect/incidents/index.ts";
import type { Violation } from "../detect/violation.ts";
import { type Election, electionsOf, type ElectionSources } from "./elections.ts";
import { type Episode, episodesOf } from "./episode.ts";
import { withReported } from "./reported-incidents.ts";
import { RULES, type Rules } from "./rules/table.ts";
import { isPartition } from "./subjects.ts";

export interface AccountSources extends ElectionSources {
  /** What has ended before this instant is forgotten. */
  readonly from: number;
  /** What the members' states show. */
  readonly observed: readonly Incident[];
  readonly absences: readonly Absence[];
  /** What the source reports, or the detectors have found. */
  readonly problems: readonly ReportedProblem[];
  /** The cuts that a simulation makes on purpose. They are told, but are no problems. */
  readonly staged: readonly ReportedProblem[];
  readonly snapshots: readonly Incident[];
  readonly violations: readonly Violation[];
}

/** All lists have the oldest first. */
export interface Account {
  /** What counts in the figures, and may raise an alarm. */
  readonly incidents: readonly Incident[];
  readonly elections: readonly Election[];
  readonly episodes: readonly Episode[];
}

const isTold = (incident: Incident): boolean => !("isReload" in incident) || "changes" in incident;

export function accountOf(evidence: AccountSources, rules: Rules = RULES): Account {
  const { origin, from, explanations, violations, problems } = evidence;
  const { isLogs, isDirect, includesPeerReports } = originTraits(origin);
  const isKept = ({ end }: Incident): boolean => (end ?? from) >= from;
  const bounded = (each: Incident): Incident => evidence.silences?.withBounds(each) ?? each;
  const settled: readonly Incident[] = evidence.observed.filter(isSettled);
  const real = rules.neverHappened.reduce((left, rule) => rule(left), settled);

  // Logs report each election themselves. Like bridges, they also say why a member is away.
  const observed = real.filter(({ type }) => !isLogs || type !== "leader-change");
  const absences = isDirect ? settledAbsences(evidence.absences, origin, problems) : [];

  const seen = withReported(observed, explanations, violations, problems, evidence.leaderships)
    .filter(isKept)
    // A source dates its own problems.
    .map((each) => (isProblem(each) && each.problem.isObserved ? bounded(each) : each));

  const others = [
    ...absences,
    ...evidence.staged.map(problemIncident).map(bounded),
    ...evidence.snapshots.map(bounded),
  ].filter(isKept);

  const partitions = [...seen, ...others].filter(isPartition);
  const faults = includesPeerReports ? [...partitions, ...absences] : [];
  const dated = seen.map((incident) =>
    rules.byFaults.reduce((each, rule) => rule(each, faults), incident),
  );

  const { elections, incidents } = electionsOf(dated, partitions, evidence, rules);
  const wins = isLogs
    ? []
    : elections.flatMap(({ incident }) => (incident.type === "win" ? incident : []));
  let episodes: readonly Episode[] | undefined;

  return {
    incidents,
    elections,
    get episodes() {
      episodes ??= episodesOf([...incidents.filter(isTold), ...others, ...wins], elections, rules);
      return episodes;
    },
  };
}
