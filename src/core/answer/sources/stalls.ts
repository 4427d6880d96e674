/** Says of a member that has caught up when the cluster had to wait for it. */
import { listOf, plural } from "../../base/index.ts";
import { type Problem, lastsAt } from "../../stream/protocol/index.ts";
import { isLearner, majorityOf } from "../../stream/cluster/index.ts";
import type { Report } from "../report.ts";

/** While the problem lasts, the state says so instead. */
export function withStalls(
  problems: readonly Problem[],
  { cluster, clock, nameOf }: Pick<Report, "cluster" | "clock" | "nameOf">,
): readonly Problem[] {
  const { counts, nodes } = cluster;
  const isVoter = (uuid: string): boolean => {
    const node = nodes.get(uuid);
    return node !== undefined && !isLearner(node);
  };
  const voteless = problems.filter(
    ({ effect, confidence, members }) =>
      effect === "no-vote" && confidence === "proven" && members.every(isVoter),
  );
  const outAt = (at: number): readonly Problem[] => voteless.filter((each) => lastsAt(each, at));
  const membersOf = (some: readonly Problem[]): ReadonlySet<string> =>
    new Set(some.flatMap(({ members }) => members));
  const isStuck = (at: number): boolean =>
    counts.listed > 0 && counts.voters - membersOf(outAt(at)).size < majorityOf(counts);
  return problems.map((problem) => {
    const { kind, from, until, members, sentence } = problem;
    if (kind !== "behind" || until === undefined || !voteless.includes(problem)) return problem;
    const [begin] = voteless
      .map((each) => Math.max(each.from, from))
      .filter((at) => at < until && isStuck(at))
      .toSorted((a, b) => a - b);
    const others = outAt(begin ?? -Infinity).filter((each) => each.kind !== "behind");
    const names = [...membersOf(others)].filter((uuid) => !members.includes(uuid)).map(nameOf);
    if (begin === undefined || names.length === 0) return problem;
    const end = Math.min(...outAt(begin).map((each) => each.until ?? until));
    const stall =
      `From ${clock.time(begin)} to ${clock.time(end)} ${listOf(names)} ` +
      `${plural(names.length, "was", "were")} out too, so nothing could be committed.`;
    return { ...problem, sentence: `${sentence} ${stall}` };
  });
}
