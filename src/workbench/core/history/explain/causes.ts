/** Puts questions to the table of rules. Only a rule's example passes a table of its own. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { StreamFinding } from "../../problems/index.ts";
import type { Excuses } from "../detect/findings/successions.ts";
import type { Absence, Incident, LeaderLoss, LossRule } from "../detect/incidents/index.ts";
import { RULES, type Rules } from "./rules/table.ts";
import {
  type ElectionIncident,
  isCrash,
  isFault,
  isFinding,
  isOutageIncident,
  isPartition,
  leaderLossOf,
} from "./subjects.ts";
import { type LossEvidence, observedLoss } from "./rules/lost-leader.ts";
import type { Faults } from "./rules/same-fault.ts";

type CauseRule = (earlier: Incident, incident: Incident) => boolean;

/** `recent` are the incidents that are placed so far. The newest that fits the first rule wins. */
export function explainingIncident(
  incident: Incident,
  recent: readonly Incident[],
  rules: Rules = RULES,
): Incident | undefined {
  for (const rule of rulesFor(incident, rules)) {
    const cause = newestFitting(recent, rule, incident);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/**
 * Of those that begin together, the last in the list wins. The list is nearly in the order of time,
 * so searching from its end spares most calls of the rule.
 */
function newestFitting(
  recent: readonly Incident[],
  rule: CauseRule,
  incident: Incident,
): Incident | undefined {
  return recent.reduceRight<Incident | undefined>((newest, each) => {
    const isNewer = newest === undefined || each.begin > newest.begin;
    return isNewer && rule(each, incident) ? each : newest;
  }, undefined);
}

function rulesFor(incident: Incident, rules: Rules): readonly CauseRule[] {
  const { type } = incident;
  if (isPartition(incident)) return rules.partition;

  if (isCrash(incident) || (type === "absence" && incident.how === "frozen")) {
    return rules.crashOrFreeze;
  }

  if (isFault(incident)) return rules.silence;
  if (type === "snapshot" || isFinding(incident, "behind")) return rules.lag;

  if (incident.type === "election") {
    return incident.winner === undefined ? rules.failedElection : [];
  }

  if (type === "quorum-at-risk") return rules.majorityAtRisk;
  if (type === "quorum-lost" || isFinding(incident, "no-majority")) return rules.noMajority;
  if (!isOutageIncident(incident)) return [];

  const isHandover =
    "transferredTo" in incident || leaderLossOf(incident)?.transferredTo !== undefined;
  return isHandover ? rules.handover : rules.otherOutage;
}

/** How the leader was lost, according to the first rule that knows better than the roles. */
export function explainedLoss(
  incident: ElectionIncident,
  evidence: LossEvidence,
  rules: Rules["lossBeforeElection"],
): LeaderLoss | undefined {
  for (const rule of rules) {
    const lost = rule(incident, evidence);
    if (lost !== undefined) return lost;
  }
  return observedLoss(incident);
}

/**
 * Returns the partitions (`splits`) and the `others`, with each failure only once. `losses` are the
 * findings that a member's reports were missing. They may date the other findings, whether or not
 * `others` includes them.
 */
export function withoutDuplicateFindings(
  foundPartitions: readonly StreamFinding[],
  others: readonly StreamFinding[],
  losses: readonly StreamFinding[],
  rules: Rules = RULES,
): readonly StreamFinding[] {
  const lossesOf = groupBy(
    losses.filter(({ until }) => until !== undefined),
    ({ members }) => members[0],
  );

  const evidence = { foundPartitions, losses, lossesOf };
  const merged = rules.sameFault.reduce<Faults>((faults, rule) => rule(faults, evidence), {
    partitions: foundPartitions,
    others,
  });

  return [...merged.partitions, ...merged.others];
}

/** Returns the findings that the list of problems tells apart. */
export function withoutDuplicateProblems(
  findings: readonly StreamFinding[],
  absences: readonly Absence[],
  rules: Rules = RULES,
): readonly StreamFinding[] {
  return rules.sameProblem.reduce((left, rule) => rule(left, absences), findings);
}

/** Tells the detector of outages how a leader was lost, if a rule knows better than its role. */
export function lossRule(rules: Rules = RULES): LossRule {
  return (end) => rules.lossAsRoleEnds.map((rule) => rule(end)).find(Boolean);
}

/** Tells the detector of churn which changes of leader don't count. */
export function churnExcuses(rules: Rules = RULES): Excuses {
  return {
    atWin: (win) => rules.excuseAtWin.some((rule) => rule(win)),
    later: (change, news) => rules.excuseLater.some((rule) => rule(change, news)),
  };
}
