/** Sorts problems for display. The wording of each kind of problem is in `core/problems`. */
import { EFFECTS, type Problem } from "#viewer/core/protocol/index.ts";

/** All kinds of problem, with causes before their effects. */
const KIND_ORDER = [
  "forced-cluster",
  "restored",
  "disk-full",
  "corrupt",
  "lost-data",
  "removed",
  "other-cluster",
  "certificate",
  "wrong-address",
  "not-a-member",
  "sealed",
  "crash",
  "not-joined",
  "cannot-lead",
  "quota",
  "slow-disk",
  "overloaded",
  "slow-network",
  "split-brain",
  "unreachable",
  "cannot-forward",
  "behind",
  "clock-drift",
  "no-majority",
  "no-commit",
  "churn",
] as const;

export type OrderedKind = (typeof KIND_ORDER)[number];

/**
 * The position of a problem's kind in `KIND_ORDER`. An unknown kind, as from a newer source, gets
 * -1 and so counts as a cause.
 */
export function kindRank({ kind }: Pick<Problem, "kind">): number {
  return KIND_ORDER.indexOf(kind as OrderedKind);
}

/**
 * Sorts problems with causes before effects. If several members have lost their vote, a risk that
 * began over a minute before all of them is unlikely to be the cause, and is moved back.
 */
export function causesFirst<Each extends Problem>(problems: readonly Each[]): readonly Each[] {
  const out = problems.filter(({ effect }) => effect === "no-vote");
  const isOld = ({ effect, from }: Problem): boolean =>
    effect === "risk" && out.length > 1 && out.every((each) => each.from > from + 60_000);
  const rank = (each: Problem): number =>
    Math.max(kindRank(each), isOld(each) ? kindRank({ kind: "behind" }) : -1);
  return problems.toSorted(
    (a, b) => rank(a) - rank(b) || a.from - b.from || Number(a.id > b.id) - Number(a.id < b.id),
  );
}

/**
 * Sorts problems by their effect on the cluster, the worst first. Among equals, causes come first.
 */
export function worstFirst<Each extends Problem>(problems: readonly Each[]): readonly Each[] {
  const rank = ({ effect }: Problem): number => EFFECTS.indexOf(effect);
  return causesFirst(problems).toSorted((a, b) => rank(a) - rank(b));
}

/** Whether writes fail, or may be lost, while this problem lasts. */
export function stopsWrites({ effect }: Pick<Problem, "effect">): boolean {
  return effect !== "no-vote" && effect !== "risk";
}
