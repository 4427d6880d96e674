/** Makes incidents of what the source itself reports, and of broken rules. */
import { firstIndexWhere } from "#viewer/core/base/index.ts";
import { type Explanation, type ReportedProblem, EXACT_MS } from "#viewer/core/protocol/index.ts";
import type { Violation } from "../detect/violation.ts";
import {
  type Incident,
  type Leadership,
  electionIncident,
  kindOf,
  memberIncident,
  problemIncident,
} from "../detect/incidents/index.ts";

/** How many elections that began before an outage are checked for overlap with it. */
const UNDER_WAY = 10;

/**
 * Attaches each reported election to its outage, and makes incidents of all other reports. The
 * given lists and the result are sorted by time.
 */
export function withReported(
  observed: readonly Incident[],
  explanations: readonly Explanation[],
  violations: readonly Violation[],
  problems: readonly ReportedProblem[] = [],
  leaderships: readonly Leadership[] = [],
): readonly Incident[] {
  if (explanations.length + violations.length + problems.length === 0) return observed;
  const elections = explanations.filter(({ type }) => type === "election");
  const alone = new Set(explanations);

  const explained = observed.map((incident): Incident => {
    const own = kindOf(incident).severity === "outage" ? electionsIn(incident, elections) : [];
    for (const election of own) alone.delete(election);
    const end = own.at(-1)?.firstSeen && { endedUnseen: true };
    return own.length === 0 ? incident : ({ ...incident, ...end, explanations: own } as Incident);
  });

  const reported = [...alone].map((each) =>
    each.type === "election" ? electionIncident(each) : memberIncident(each.type, each),
  );
  const broken = violations.map((violation) => brokenRuleOf(violation, leaderships));

  return [...explained, ...reported, ...broken, ...problems.map(problemIncident)].toSorted(
    (a, b) => a.begin - b.begin,
  );
}

function brokenRuleOf(violation: Violation, leaderships: readonly Leadership[]): Incident {
  const { kind, at } = violation;
  const incident = { type: "broken-rule", begin: at, end: at, violation } as const;
  if (kind !== "endless-elections") return incident;
  const endedBy = leaderships.find(({ begin, hasReturned }) => begin >= at && !hasReturned);
  return endedBy ? { ...incident, end: endedBy.begin, endedBy } : incident;
}

function electionsIn(
  { begin, end }: Incident,
  elections: readonly Explanation[],
): readonly Explanation[] {
  const firstAfter = (at: number): number =>
    firstIndexWhere(0, elections.length, (index) => (elections[index]?.at ?? 0) > at);
  return elections
    .slice(Math.max(0, firstAfter(begin) - UNDER_WAY), firstAfter((end ?? Infinity) + EXACT_MS))
    .filter(({ at, until = at }) => until >= begin - EXACT_MS);
}
