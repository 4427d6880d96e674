/** Counts members, voters and leaders as the cluster changes, without scanning all nodes. */
import {
  type ClusterChange,
  type ClusterNode,
  type CountsAssessment,
  type VoterCounts,
  NO_VOTERS,
  assessCounts,
  countNode,
  isIsolated,
  isLeading,
  isLearner,
  isSingleExporter,
  isTakingPart,
  isFrozen,
} from "../../stream/cluster/index.ts";

/** How a node stopped taking part, or leading. */
export interface NodeLoss {
  readonly uuid: string;
  /** Set if it went inactive only because its process was paused. */
  readonly isFrozen?: true;
  readonly how:
    | "went inactive"
    | "was cut off"
    | "stepped down"
    | "was deposed"
    | "left"
    | "stopped answering"
    | "fell silent"
    | "went out of sight"
    | "lost contact with the majority";
}

export class MemberRoles {
  /** `claimants` are all nodes that claim to lead; `leaders` are those that are not cut off. */
  readonly claimants = new Set<string>();
  readonly leaders = new Set<string>();
  readonly nodes = new Map<string, ClusterNode>();
  readonly #counts = { ...NO_VOTERS };
  #view: string | undefined;

  get counts(): VoterCounts {
    return this.#counts;
  }

  /** The cluster's health, judged by the same rules as in the page's header. */
  get assessment(): CountsAssessment {
    return assessCounts(this.#counts, this.claimants.size);
  }

  /** The number of active voters; undefined while the state of any voter is unknown. */
  get active(): number | undefined {
    const { voters, up, down } = this.#counts;
    return voters > 0 && up + down === voters ? up : undefined;
  }

  /** The uuid of the exporting node, if all that we know is that one node's view. */
  get exporter(): string | undefined {
    if (this.#counts.exporters !== 1) return undefined;
    for (const [uuid, node] of this.nodes) if (isSingleExporter(node)) return uuid;
    return undefined;
  }

  /** The same, if that node has shown itself to be a witness, and not merely a list of roles. */
  get view(): string | undefined {
    return this.#view;
  }

  /** Whether this is the view of a member that follows a leader. Its list counts no voters. */
  get isFollowersView(): boolean {
    return this.leaders.size > 0 && this.nodes.get(this.#view ?? "")?.role === "follower";
  }

  /** Returns up to `limit` voters that are known to be down or cut off. */
  lostVoters(limit: number): readonly NodeLoss[] {
    const lost: NodeLoss[] = [];
    for (const [uuid, node] of this.nodes) {
      if (lost.length === limit) break;
      if (isLearner(node) || isTakingPart(node) !== "no") continue;
      const inactive = this.#view === undefined ? "went inactive" : "stopped answering";
      lost.push({
        uuid,
        how: node.isInactive ? inactive : "was cut off",
        ...(isFrozen(node) && { isFrozen: true }),
      });
    }
    return lost;
  }

  /** Returns up to `limit` voters of which we don't know whether they are up and connected. */
  unknownVoters(limit: number): readonly string[] {
    if (this.active !== undefined) return [];
    return [...this.nodes.values()]
      .filter((node) => (node.isDescribed || node.isPeer === true) && !isLearner(node))
      .filter((node) => isTakingPart(node) === "unknown")
      .slice(0, limit)
      .map(({ uuid }) => uuid);
  }

  get(uuid: string): ClusterNode | undefined {
    return this.nodes.get(uuid);
  }

  apply(uuid: string, { after }: Pick<ClusterChange, "after">): void {
    const before = this.nodes.get(uuid);
    if (before !== undefined) countNode(this.#counts, before, -1);
    if (after === undefined) this.nodes.delete(uuid);
    else {
      countNode(this.#counts, after, 1);
      this.nodes.set(uuid, after);
    }
    if (after?.view?.isOwn) this.#view = uuid;
    else if (this.#view === uuid) this.#view = undefined;
    const claims = after !== undefined && isLeading(after);
    mark(this.claimants, uuid, claims);
    mark(this.leaders, uuid, claims && !isIsolated(after));
  }

  /** Marks all nodes as out of date, as they are after a reconnect. */
  markStale(): void {
    for (const [uuid, node] of this.nodes) {
      this.apply(uuid, { after: { ...node, isStale: true } });
    }
  }
}

function mark(set: Set<string>, uuid: string, isIn: boolean): void {
  if (isIn) set.add(uuid);
  else set.delete(uuid);
}
