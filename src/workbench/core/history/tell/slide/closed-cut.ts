/**
 * Closes a cut, so that it shows no effect without its cause. Members report by themselves, so a
 * leader or a commit may be reported before the majority that made it. That majority is moved on to
 * its next reports.
 */
import { instant } from "../../../../../viewer/core/base/index.ts";
import { isLeading, isLearner } from "../../../../../viewer/core/cluster/index.ts";
import { LATE_REPORT_MS } from "../../../../../viewer/core/protocol/index.ts";
import { type Evidence, termInRuns } from "../../../stream/replicated-log/index.ts";
import { type ConsistentCut, earliest, latest } from "./consistent-cut.ts";
import { type DrawnMember, drawMember } from "./drawn-member.ts";
import type { SlideSource } from "./slide-source.ts";

/** Something that a majority must show. A member of which it is unknown counts as showing it. */
interface Cause {
  readonly isShownBy: (member: DrawnMember) => boolean;
  readonly isIn: (evidence: Evidence) => boolean;
}

/** Returns the members of the closed cut, by uuid. */
export function closeCut(
  { moment, positions }: ConsistentCut,
  source: SlideSource,
): ReadonlyMap<string, DrawnMember> {
  const evidence = source.history.evidenceBetween(
    instant(earliest(moment, ...positions.values()).at - LATE_REPORT_MS),
    instant(latest(moment, ...positions.values()).at + LATE_REPORT_MS),
  );

  const members = new Map<string, DrawnMember>();
  for (const [uuid, node] of source.clusters.at(moment.at).nodes) {
    members.set(uuid, drawMember(node, positions.get(uuid) ?? moment, evidence, source));
  }

  let missing = findMissingCauses([...members.values()]);
  for (const next of evidence) {
    const drawn = members.get(next.member);
    if (drawn === undefined || next.order <= drawn.position.order) continue;
    if (!missing.some(({ isShownBy, isIn }) => !isShownBy(drawn) && isIn(next))) continue;

    const position = { ...drawn.position, at: next.at, order: next.order };
    members.set(next.member, drawMember(drawn.node, position, evidence, source));
    missing = findMissingCauses([...members.values()]);
  }

  return members;
}

function findMissingCauses(members: readonly DrawnMember[]): readonly Cause[] {
  const voters = members.filter(({ node }) => node.isDescribed && !isLearner(node));
  return members
    .flatMap((member) => [votesFor(member), copiesFor(member)])
    .filter((cause) => cause !== undefined)
    .filter(({ isShownBy }) => 2 * voters.filter(isShownBy).length <= voters.length);
}

/** A leader's voters have reached its term. */
function votesFor({ node }: DrawnMember): Cause | undefined {
  const term = node.raft?.term;
  if (!isLeading(node) || term === undefined) return undefined;
  return {
    isShownBy: (voter) => (voter.node.raft?.term ?? term) >= term,
    isIn: (evidence) => evidence.term >= term,
  };
}

/** The last entry that a member knows to be committed has its copies. */
function copiesFor({ log }: DrawnMember): Cause | undefined {
  const index = log?.commitIndex;
  if (!log || !index) return undefined;
  const term = termInRuns(log.runs, index);
  return {
    isShownBy: ({ log: own }) =>
      own === undefined ||
      (own.lastIndex >= index && (termInRuns(own.runs, index) ?? Infinity) >= (term ?? 0)),
    isIn: (evidence) => evidence.lastIndex >= index && evidence.term >= (term ?? 0),
  };
}
