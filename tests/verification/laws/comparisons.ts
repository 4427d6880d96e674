/** The ways in which the answers to a changed stream must agree with those to the original. */
import { isUnreachable } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { Verdict } from "../../support/verdicts.ts";
import { type Answers, SHIFT_MS, claimsOf, problemClaims } from "./answers.ts";
import { LATE_MS } from "./changes.ts";
import { needsUnchecked } from "./unchecked.ts";

export interface Violation {
  /** The second at which the law is broken; absent if it is about the whole recording. */
  readonly at?: number;
  /** What should not be so. A shrunk recording must show the same. */
  readonly what: string;
  /** What the product said. */
  readonly said?: readonly string[];
  /** "Healthy" stands where the other answer is not. */
  readonly isReassuring?: boolean;
}

export type Comparison = (original: Answers, changed: Answers) => readonly Violation[];

const UNKNOWN = 3;
const WRONG = 4;

export function allOf(...comparisons: readonly Comparison[]): Comparison {
  return (original, changed) => comparisons.flatMap((compare) => compare(original, changed));
}

function violationAt(at: number, what: string, original: Answers, changed: Answers): Violation {
  const verdictIn = ({ seconds }: Answers): Verdict | undefined =>
    seconds.findLast((each) => each.at <= at);
  const before = verdictIn(original);
  const after = verdictIn(changed);

  return {
    at,
    what,
    said: [`original: ${before?.sentence}`, `changed:  ${after?.sentence}`],
    isReassuring: after?.code === 0 && before?.code !== 0,
  };
}

/**
 * The claims that `one` makes, and that `other` doesn't make within the shift. A change moves
 * messages by up to `LATE_MS`, so it may make or skip a briefer step, but not a brief "Healthy".
 */
function unmatched(one: Answers, other: Answers): readonly { at: number; claim: string }[] {
  const begin = other.seconds[0]?.at ?? Infinity;
  return one.seconds.flatMap((verdict) => {
    const { at, code } = verdict;
    if (at + SHIFT_MS < begin || precedesSameAlarm(verdict, one, other)) return [];
    return claimsOf(verdict).flatMap((claim) => {
      const fits = (each: Verdict): boolean => claimsOf(each).includes(claim);
      if (other.hasAround(at, fits)) return [];
      return code !== 0 && one.spanAround(at, fits) < LATE_MS ? [] : { at, claim };
    });
  });
}

/** An alarm may come later by the shift, and a doubt may fill that time. */
function precedesSameAlarm({ at, code }: Verdict, one: Answers, other: Answers): boolean {
  const alarm = code === UNKNOWN ? other.around(at).find((each) => each.at === at) : undefined;
  if (alarm?.code !== WRONG) return false;
  const isSame = (each: Verdict): boolean => claimsOf(each).join() === claimsOf(alarm).join();
  return (one.around(at).find(isSame)?.at ?? at) > at;
}

export const sameVerdicts: Comparison = (original, changed) => [
  ...unmatched(changed, original).map(({ at, claim }) =>
    violationAt(at, `only the changed stream has ${claim}`, original, changed),
  ),
  ...unmatched(original, changed).map(({ at, claim }) =>
    violationAt(at, `only the original has ${claim}`, original, changed),
  ),
];

export const sameElections: Comparison = ({ elections: before }, { elections: after }) => [
  ...missingFrom(after, before).map((each) => ({ what: `only in the original, ${each}` })),
  ...missingFrom(before, after).map((each) => ({ what: `only in the changed stream, ${each}` })),
];

/** The items that the list lacks, or has less often. */
function missingFrom(list: readonly string[], items: readonly string[]): readonly string[] {
  const left = [...list];
  return items.filter((item) => {
    const index = left.indexOf(item);
    if (index >= 0) left.splice(index, 1);
    return index < 0;
  });
}

export const noNewAccusation: Comparison = (original, changed) => {
  const known = new Set(original.accusations.map(({ kind }) => kind));
  const added = changed.accusations
    .filter(({ kind }) => !known.has(kind))
    .map(({ kind }) => `check accuses only the changed stream of ${kind}`);
  return [...new Set(added)].map((what) => ({ what }));
};

/**
 * The problems that Raftglass has concluded. That a member is unreachable may be the exporter's own
 * word, which only replies outweigh; a stream that lacks those can only pass it on.
 */
function concluded({ problems, report }: Verdict): readonly Problem[] {
  const nodes = [...report.cluster.nodes.values()];
  const unreachable = new Set(nodes.filter(isUnreachable).map(({ uuid }) => report.nameOf(uuid)));
  return problems.filter(
    ({ kind, members, sides }) =>
      kind !== "unreachable" || sides || !members.every((name) => unreachable.has(name)),
  );
}

/**
 * A member that is `behind` for a late viewer may have another problem in the whole recording, or
 * still be given time. The lag is true in both, but only one of them has seen what led to it.
 */
function explainsLag({ problems, report }: Verdict, name: string): boolean {
  const words = report.situation.doubt?.clause.split(/[ ,]/) ?? [];
  return words.includes(name) || problems.some(({ members }) => members.includes(name));
}

/** A split is told of its smaller side, which may be another one if fewer members are placed. */
function hasSplit({ problems }: Verdict, parts: readonly (readonly string[])[]): boolean {
  return problems.some(({ sides = [] }) => {
    const places = parts.map((part) =>
      sides.findIndex((side) => part.every((name) => side.includes(name))),
    );
    return !places.includes(-1) && new Set(places).size === parts.length;
  });
}

export const noNewProblem: Comparison = (original, changed) =>
  changed.seconds.flatMap((verdict) => {
    const { at } = verdict;
    const isExplained = ({ kind, members }: Problem): boolean =>
      kind === "behind" && original.around(at).some((each) => explainsLag(each, members[0] ?? ""));
    return concluded(verdict)
      .filter((problem) => !isExplained(problem))
      .filter(({ sides }) => !sides || !original.around(at).some((each) => hasSplit(each, sides)))
      .flatMap(problemClaims)
      .filter((claim) => !original.hasAround(at, (each) => claimsOf(each).includes(claim)))
      .map((claim) => violationAt(at, `only the changed stream has ${claim}`, original, changed));
  });

/**
 * "Healthy" may stand in place of a fault only if it admits to lacking the evidence for that fault.
 * `isHidden` picks the faults that the change is allowed to hide.
 */
export function noFaultCalledHealthy(
  isHidden: (fault: Verdict) => boolean = () => false,
): Comparison {
  const isCalm = (verdict: Verdict): boolean => verdict.code !== WRONG || isHidden(verdict);
  return (original, changed) =>
    changed.seconds
      .filter((each) => each.isCalm && original.around(each.at).length > 0)
      .filter(
        (healthy) =>
          !original.hasAround(healthy.at, (each) => isCalm(each) || needsUnchecked(each, healthy)),
      )
      .map(({ at }) => violationAt(at, "a fault is called healthy", original, changed));
}

/** An exporter's past has only votes and roles, so it confirms no member's log. */
function isAbridged({ report }: Verdict): boolean {
  return report.cluster.origin?.abridged === true;
}

/** The only problem is churn, and the whole recording has that many changes of leader too. */
function isTrueChurn({ at, problems }: Verdict, original: Answers): boolean {
  const { leaders = [] } = original.around(at).at(-1)?.report ?? {};
  const isTrue = ({ kind, from }: Problem): boolean =>
    kind === "churn" && leaders.filter(({ until = -1 }) => until >= from - SHIFT_MS).length >= 3;
  return problems.length > 0 && problems.every(isTrue);
}

/** Only terms show that a rival was cut off, which excuses the change of leader that it causes. */
export const noNewAlarmWithoutTerms: Comparison = (original, changed) =>
  noNewAlarm(original, changed).filter(
    ({ at }) => !changed.seconds.some((each) => each.at === at && isTrueChurn(each, original)),
  );

export const noNewAlarm: Comparison = (original, changed) =>
  changed.seconds
    .filter(({ at, code }) => code === WRONG && original.around(at).length > 0)
    .filter((verdict) => verdict.problems.length === 0 || concluded(verdict).length > 0)
    .filter(({ at }) => !original.hasAround(at, (each) => !each.isCalm || isAbridged(each)))
    .map(({ at }) => violationAt(at, "a healthy cluster raises an alarm", original, changed));
