/**
 * Closes a cut, so that it shows no effect without its cause. Members report by themselves, so a
 * leader or a commit may be reported before the majority that made it. That majority is moved on to
 * its next reports. A member whose term or log is unknown counts towards it.
 */
import { instant } from "#viewer/core/base/index.ts";
import { isLeading, isLearner } from "#viewer/core/cluster/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import { type Evidence, termInRuns } from "../../../stream/replicated-log/index.ts";
import { type ConsistentCut, earliest, latest } from "./consistent-cut.ts";
import { type DrawnMember, drawMember } from "./drawn-member.ts";
import type { SlideSource } from "./slide-source.ts";

/** Whether a member has yet to show a cause of what is drawn, and does so in this evidence. */
type Need = (member: DrawnMember, evidence: Evidence) => boolean;

type MajorityTest = (test: (member: DrawnMember) => boolean) => boolean;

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

  let needs = findNeeds([...members.values()]);
  for (const next of evidence) {
    const drawn = members.get(next.member);
    if (drawn === undefined || next.order <= drawn.position.order) continue;
    if (!needs.some((need) => need(drawn, next))) continue;

    const position = { ...drawn.position, at: next.at, order: next.order };
    members.set(next.member, drawMember(drawn.node, position, evidence, source));
    needs = findNeeds([...members.values()]);
  }

  return members;
}

function findNeeds(members: readonly DrawnMember[]): readonly Need[] {
  const voters = members.filter(({ node }) => node.isDescribed && !isLearner(node));
  const isMajority: MajorityTest = (test) => 2 * voters.filter(test).length > voters.length;
  return members.flatMap((member) => [
    ...findVotesNeeded(member, isMajority),
    ...findCopiesNeeded(member, isMajority),
  ]);
}

/**
 * A leader's voters have reached its term. Those beyond a majority are known by a report that follows
 * the win at once, and has no entry of that term. An old leader learns of that term in a step of its own.
 */
function findVotesNeeded({ node }: DrawnMember, isMajority: MajorityTest): readonly Need[] {
  const term = node.raft?.term;
  if (!isLeading(node) || term === undefined) return [];

  const hasTerm = (member: DrawnMember): boolean => (member.node.raft?.term ?? term) >= term;
  const isShort = !isMajority(hasTerm);
  const promptUntil = (node.changedAt ?? -Infinity) + LATE_REPORT_MS;
  return [
    (member, evidence) =>
      !hasTerm(member) &&
      !isLeading(member.node) &&
      evidence.term >= term &&
      (isShort || (evidence.at <= promptUntil && evidence.lastTerm < term)),
  ];
}

/** The last entry that a member knows to be committed has its copies. */
function findCopiesNeeded({ log }: DrawnMember, isMajority: MajorityTest): readonly Need[] {
  const index = log?.commitIndex;
  if (!log || !index) return [];

  const term = termInRuns(log.runs, index) ?? 0;
  const hasCopy = ({ log: own }: DrawnMember): boolean =>
    own === undefined || (own.lastIndex >= index && (termInRuns(own.runs, index) ?? term) >= term);
  if (isMajority(hasCopy)) return [];

  return [
    (member, evidence) =>
      !hasCopy(member) && evidence.lastIndex >= index && evidence.lastTerm >= term,
  ];
}
