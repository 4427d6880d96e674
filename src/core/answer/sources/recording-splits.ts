/** Collects the partitions that the graph would show, as findings. */
import type { Instant } from "../../base/index.ts";
import { type Finding, changeBy } from "../../diagnosis/index.ts";
import { type Cluster, type ClusterNode, isTakingPart } from "../../stream/cluster/index.ts";
import { splitAt } from "../../stream/splits/index.ts";
import { createTimeline } from "../../stream/timeline/index.ts";

const LIMITS = { records: 16_384, findings: 1_000 } as const;

export class RecordingSplits {
  readonly timeline = createTimeline(LIMITS.records);
  readonly #ended: Finding[] = [];
  #open: Finding | undefined;

  look(cluster: Cluster, at: Instant): void {
    const [split, open] = [splitAt(this.timeline, cluster, at), this.#open];
    // It ends on evidence: when a member that was apart takes part again, or stops.
    const apart = open?.members.flatMap((uuid) => cluster.nodes.get(uuid) ?? []) ?? [];
    const isOut = (node: ClusterNode): boolean => !node.isInactive && isTakingPart(node) !== "yes";
    if (split === undefined && apart.length > 0 && apart.every(isOut)) return;
    const sorted = split?.sides.toSorted((a, b) => a.voters - b.voters) ?? [];
    const listed = split ? [...cluster.nodes.keys()] : [];
    const sides = sorted.map(({ members }) => listed.filter((uuid) => members.includes(uuid)));
    const members = sides.slice(0, -1).flat();
    const goesOn = open?.members.some((uuid) => members.includes(uuid)) === true;
    if (open !== undefined && !goesOn) {
      if (this.#ended.push({ ...open, until: at }) > LIMITS.findings) this.#ended.shift();
      this.#open = undefined;
    }
    // A member that stops or falls silent is on no side any more, which changes nothing.
    if (split === undefined || sides.flat().length < (this.#open?.sides?.flat().length ?? 0))
      return;
    const from = this.#open?.from ?? Math.max(split.since, this.#ended.at(-1)?.until ?? 0);
    this.#open = {
      kind: "unreachable",
      members,
      sides,
      effect: sorted.at(-1)?.standing === undefined ? "risk" : "no-vote",
      from,
      began: this.#open ? this.#open.began : changeBy(from, !split.beganUnseen),
      count: 1,
      confidence: ["reported", "losses"].includes(split.evidence) ? "proven" : "probable",
      evidence: [],
    };
  }

  /** A partition takes the place of what was found about each of its members. */
  merged(findings: readonly Finding[]): readonly Finding[] {
    const splits = [...this.#ended, ...(this.#open ? [this.#open] : [])];
    const isPartOf = (split: Finding, { members: [uuid = ""], from, until }: Finding): boolean =>
      split.members.includes(uuid) &&
      from < (split.until ?? Infinity) &&
      (until === undefined ? split.until === undefined : until > split.from);
    const isOwn = (each: Finding): boolean =>
      each.detail === "down" || !splits.some((split) => isPartOf(split, each));
    return [...splits, ...findings.filter(isOwn)];
  }
}
