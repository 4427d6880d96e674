/** Collects, message by message, the findings that a recording's history doesn't keep. */
import { type DetectedProblem, changeBy } from "../../diagnosis/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type Cluster,
  isUnreachable,
  isTakingPart,
} from "../../stream/cluster/index.ts";
import { farBehindIn } from "../../stream/analysis/index.ts";
import type { Message } from "../../stream/protocol/index.ts";
import type { Instant } from "../../base/index.ts";
import { splitAt } from "../../stream/splits/index.ts";
import { createEventLog } from "../../stream/event-log/index.ts";

/** `ended`: the oldest is dropped first. `nodes`: each look for lags takes time for each node. */
const LIMITS = { ended: 10_000, nodes: 100, records: 16_384 } as const;
export const SEEN = { count: 1, confidence: "proven", evidence: [] } as const;
const SPLIT = "split";

class Findings {
  protected readonly open = new Map<string, DetectedProblem>();
  protected readonly ended: DetectedProblem[] = [];

  get findings(): readonly DetectedProblem[] {
    return [...this.ended, ...this.open.values()];
  }

  protected end(key: string, until: number): void {
    const finding = this.open.get(key);
    this.open.delete(key);
    if (finding && this.ended.push({ ...finding, until }) > LIMITS.ended) this.ended.shift();
  }
}

/** Collects the times in which a member was frozen or cut off, as far as the source can tell. */
export class UnreachableMembers extends Findings {
  /** The member that exports. It may be the one that is cut off. */
  #viewer: string | undefined;

  add({ at, before, after }: ClusterChange): void {
    const uuid = (after ?? before)?.uuid ?? "";
    if (after?.isExporter === true) this.#viewer = uuid;
    if (after === undefined || !isUnreachable(after) || after.isInactive) return this.end(uuid, at);
    if (this.open.has(uuid) || after.absence === undefined) return;
    const { since: from, isLastLeader } = after.absence;
    const [isSilent, wasSeen] = [after.flags.includes("silent"), before?.isStale === false];
    this.open.set(uuid, {
      ...SEEN,
      kind: "unreachable",
      // It may still vote, on the other side of a partition.
      effect: "risk",
      detail: isSilent ? "no messages" : "no reports",
      members: [uuid],
      // A first `state` may name its exporter only after this node.
      others: wasSeen && this.#viewer !== undefined ? [this.#viewer] : [],
      from,
      began: changeBy(from, wasSeen),
      wasLeader: isLastLeader,
      ...(isSilent && { lastSigns: [{ member: uuid, at: from }] }),
    });
  }
}

/** Remembers when members were far behind, for a source that reports indexes and no problems. */
export class RecordingLags extends Findings {
  #isWorthLooking = false;

  /** `observer` has had the message. */
  add(message: Message, observer: { readonly cluster: Cluster }, at: number): void {
    if (message.type === "event") return;
    const nodes = message.type === "state" ? message.nodes : [message.node];
    this.#isWorthLooking ||= nodes.some(({ raft }) => raft?.matchIndex !== undefined);
    if (!this.#isWorthLooking) return;
    const { cluster } = observer;
    this.#isWorthLooking = cluster.nodes.size <= LIMITS.nodes;
    const behind = farBehindIn(cluster);
    for (const uuid of this.open.keys()) if (!behind.has(uuid)) this.end(uuid, at);
    for (const [uuid, amount] of behind) {
      const has = cluster.nodes.get(uuid)?.raft?.matchIndex ?? 0;
      const evidence = [{ text: `matchIndex: ${has}, the leader's commitIndex: ${has + amount}` }];
      const from = this.open.get(uuid)?.from ?? at;
      this.open.set(uuid, { ...SEEN, kind: "behind", members: [uuid], from, amount, evidence });
    }
  }
}

/** Collects the partitions that the graph would show, as findings. */
export class RecordingSplits extends Findings {
  readonly eventLog = createEventLog(LIMITS.records);

  look(cluster: Cluster, at: Instant): void {
    const [split, open] = [splitAt(this.eventLog, cluster, at), this.open.get(SPLIT)];
    // It ends on evidence: when a member that was apart takes part again, or stops.
    const apart = open?.members.flatMap((uuid) => cluster.nodes.get(uuid) ?? []) ?? [];
    const isOut = (node: ClusterNode): boolean => !node.isInactive && isTakingPart(node) !== "yes";
    if (split === undefined && apart.length > 0 && apart.every(isOut)) return;
    const sorted = split?.sides.toSorted((a, b) => a.voters - b.voters) ?? [];
    const listed = split ? [...cluster.nodes.keys()] : [];
    const sides = sorted.map(({ members }) => listed.filter((uuid) => members.includes(uuid)));
    const members = sides.slice(0, -1).flat();
    const same = open?.members.some((uuid) => members.includes(uuid)) ? open : undefined;
    if (same === undefined) this.end(SPLIT, at);
    // A member that stops or falls silent is on no side any more, which changes nothing.
    if (split === undefined || sides.flat().length < (same?.sides?.flat().length ?? 0)) return;
    const from = same?.from ?? Math.max(split.since, this.ended.at(-1)?.until ?? 0);
    this.open.set(SPLIT, {
      ...SEEN,
      kind: "unreachable",
      members,
      sides,
      effect: sorted.at(-1)?.standing === undefined ? "risk" : "no-vote",
      from,
      began: same ? same.began : changeBy(from, !split.beganUnseen),
      confidence: ["reported", "losses"].includes(split.evidence) ? "proven" : "probable",
    });
  }

  /** A partition takes the place of what was found about each of its members. */
  merged(findings: readonly DetectedProblem[]): readonly DetectedProblem[] {
    const splits = this.findings;
    const isPartOf = (
      split: DetectedProblem,
      { members: [uuid = ""], from, until }: DetectedProblem,
    ): boolean =>
      split.members.includes(uuid) &&
      from < (split.until ?? Infinity) &&
      (until === undefined ? split.until === undefined : until > split.from);
    const isOwn = (each: DetectedProblem): boolean =>
      each.detail === "down" || !splits.some((split) => isPartOf(split, each));
    return [...splits, ...findings.filter(isOwn)];
  }
}
