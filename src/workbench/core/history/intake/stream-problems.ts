/** The one list of a stream's problems: its findings, and what its members' states say outright. */
import {
  type StreamFinding,
  type Setup,
  UNWATCHED,
  changeBetween,
  changeBy,
  streamProblemOf,
} from "../../problems/index.ts";
import {
  type Cluster,
  type ClusterNode,
  followedAmong,
  leadersOf,
  isSingleExporter,
} from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { EventLogHistory } from "./event-log-history.ts";
import {
  type Absence,
  type Incident,
  hasExactBeginning,
  quorumAsTold,
  settledAbsences,
} from "../detect/incidents/index.ts";
import { failedElectionCounter } from "../detect/findings/failed-elections.ts";
import { FINDING_DEFAULTS } from "../detect/findings/findings.ts";
import { withoutDuplicateProblems } from "../explain/index.ts";
import type { StreamFindings } from "./stream-findings.ts";
import { findCommitter } from "../../stream/partitions/index.ts";

export function streamProblems(
  findings: StreamFindings,
  {
    incidents,
    absences,
    leaderships,
  }: Pick<EventLogHistory, "incidents" | "absences" | "leaderships">,
  cluster: Cluster,
  setup: Setup,
): readonly Problem[] {
  const viewer = [...cluster.nodes.values()].find(isSingleExporter);
  const triesIn = failedElectionCounter(incidents, leaderships);
  const silences = findings.beyondRoles
    .filter(({ detail }) => detail === "no replies")
    .map((each) => streamProblemOf(each, setup));
  const settled = settledAbsences(absences, cluster.origin, silences);
  const away = settled
    .filter(({ how }) => how !== "unreachable" && how !== "silent")
    .map((each) => ofAbsence(each, viewer, setup));
  const lastLeader = leaderships.at(-1)?.uuid;

  const word = (finding: StreamFinding): Problem => {
    const remark = [finding.remark, finding.isUnwatched && UNWATCHED].filter(Boolean).join(" ");
    return streamProblemOf({ ...finding, remark }, { ...setup, lastLeader });
  };

  const found = withoutDuplicateProblems(findings.listWithAbsences(away), settled).map(word);
  const ongoing = found.filter(({ until }) => until === undefined);
  const hasOneMajority =
    followedAmong(leadersOf(cluster), cluster).length === 1 ||
    findCommitter(ongoing, cluster) !== undefined;

  const ofIncidents = incidents.flatMap((each) => ofIncident(each, triesIn, hasOneMajority));
  return [...found, ...ofIncidents.map(word)];
}

/**
 * Makes a finding for a time in which a node's state was down or cut off. `viewer` is set if the
 * stream is a single node's view; a node that it calls down may only be out of its reach.
 */
function ofAbsence(
  absence: Absence,
  viewer: ClusterNode | undefined,
  { time }: Setup,
): StreamFinding {
  const { uuid, how, begin: from, endedUnseen, cutOff, wasLeader, reportedAt, unwatched } = absence;
  const until = absence.isLastKnown ? undefined : absence.end;
  // A silence that was found under way has no time at which the member is known to have led.
  const isDated = hasExactBeginning(absence);
  const silence = isDated ? "It fell silent then" : "It was already silent then";
  const ended =
    until !== undefined &&
    (endedUnseen ? changeBy(until) : cutOff && changeBetween(until, Infinity));

  return {
    ...FINDING_DEFAULTS,
    kind: "unreachable",
    members: [uuid],
    ...(viewer === undefined || viewer.uuid === uuid
      ? { detail: how === "out of reach" ? "down" : how }
      : {
          detail: viewer.inferred.view && viewer.role !== "leader" ? "listed" : "reported",
          others: [viewer.uuid],
        }),
    from,
    until,
    began: changeBy(from, isDated),
    ...(ended && { ended }),
    wasLeader: wasLeader && (isDated || reportedAt === undefined),
    ...(unwatched && { isUnwatched: true }),
    ...(reportedAt && {
      remark: `${silence}, and was reported only at ${time(reportedAt)}.`,
    }),
  };
}

function ofIncident(
  incident: Incident,
  triesIn: (of: Incident) => number,
  hasOneMajority: boolean,
): readonly StreamFinding[] {
  const { begin: from, end: until } = incident;
  const began = changeBy(from, hasExactBeginning(incident));
  const ended = until !== undefined && incident.endedUnseen && { ended: changeBy(until) };
  const span = { ...FINDING_DEFAULTS, from, until, began, ...ended };
  if (incident.type === "quorum-lost") {
    const { exporter, lost, voters } = quorumAsTold(incident);
    const cutOff = lost.flatMap(({ uuid, how }) => (how === "was cut off" ? uuid : []));
    const others = exporter === undefined ? cutOff : [exporter];
    const whose = incident.isOwnView && { detail: "out of reach" };
    const counts = { voters, count: triesIn(incident), isLowerBound: true };
    return [{ ...span, ...whose, ...counts, kind: "no-majority", members: [], others }];
  }

  // A deposed leader that hasn't noticed yet is no split brain.
  if (incident.type !== "two-leaders" || incident.inDifferentTerms === true) return [];
  const isProven = incident.sameTerm !== undefined;
  const isSettled = until !== undefined || hasOneMajority;
  if (!isProven && isSettled) return [];

  const confidence = isProven ? "proven" : "probable";
  return [{ ...span, kind: "split-brain", members: incident.leaders, confidence }];
}
