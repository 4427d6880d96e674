/**
 * The cluster as the detectors of incidents see it: its nodes, who leads, and how many voters are
 * up. Each change updates these, so that nobody has to read all nodes for each message.
 *
 * Not every claim to lead counts. For example, a leads term 4 and is frozen, and b wins term 5.
 * When a wakes up, it still reports that it leads term 4. Both are then `claimants`, but a's claim
 * is *outdated*, so only b is among the `leaders`.
 */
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
  isMember,
} from "#viewer/core/cluster/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";

/** How a node stopped taking part, or leading. */
export interface NodeLoss {
  readonly uuid: string;
  /** Set if it went inactive only because its process was paused. */
  readonly isFrozen?: true;
  readonly how:
    | "went inactive"
    | "was cut off"
    | "stepped down"
    | "was demoted"
    | "was deposed"
    | "left"
    | "stopped answering"
    | "fell silent"
    | "went out of sight"
    | "lost contact with the majority";
}

export class MemberRoles {
  /** The uuids of all nodes that claim to lead. */
  readonly claimants = new Set<string>();
  /** The claimants that are not cut off, and whose claim is not outdated. */
  readonly leaders = new Set<string>();
  readonly nodes = new Map<string, ClusterNode>();
  readonly #counts = { ...NO_VOTERS };
  #viewingMember: string | undefined;
  /** The newest term that has had a leader. */
  #ledTerm = 0;
  /** The members that came back claiming to lead an older term. They are counted as followers. */
  readonly #outdated = new Set<string>();

  get counts(): VoterCounts {
    return this.#counts;
  }

  /** The cluster's health, judged by the same rules as in the page's header. */
  get assessment(): CountsAssessment {
    return assessCounts(this.#counts, this.claimants.size);
  }

  /** The number of voters that are up; undefined while the state of any voter is unknown. */
  get votersUp(): number | undefined {
    const { voters, up, down } = this.#counts;
    return voters > 0 && up + down === voters ? up : undefined;
  }

  /** The newest term that any node has reported, or 0. */
  get newestTerm(): number {
    return [...this.nodes.values()].reduce((last, { raft }) => Math.max(last, raft?.term ?? 0), 0);
  }

  /** The uuid of the node that runs the only exporter, if all that we know comes from that node. */
  get exporter(): string | undefined {
    if (this.#counts.exporters !== 1) return undefined;
    for (const [uuid, node] of this.nodes) if (isSingleExporter(node)) return uuid;
    return undefined;
  }

  /**
   * The uuid of the member whose *local view* the stream has proved to be: that member's own role is
   * first-hand, and those of its peers are hearsay.
   */
  get viewingMember(): string | undefined {
    return this.#viewingMember;
  }

  /**
   * Whether the stream is the local view of a member that follows a leader. A follower hears few
   * others, so its view doesn't show whether the leader has a majority.
   */
  get isFollowersView(): boolean {
    return this.leaders.size > 0 && followsLeader(this.nodes.get(this.#viewingMember ?? "")?.role);
  }

  /** Returns up to `limit` voters that are known to be down or cut off. */
  findLostVoters(limit: number): readonly NodeLoss[] {
    // One member's view shows only that another doesn't answer, and not that it is down.
    const inactive = this.#viewingMember === undefined ? "went inactive" : "stopped answering";

    const lost: NodeLoss[] = [];
    for (const [uuid, node] of this.nodes) {
      if (lost.length === limit) break;
      if (isLearner(node) || isTakingPart(node) !== "no") continue;
      lost.push({
        uuid,
        how: node.isInactive ? inactive : "was cut off",
        ...(isFrozen(node) && { isFrozen: true }),
      });
    }

    return lost;
  }

  /** Returns up to `limit` voters of which we don't know whether they are up and connected. */
  findUnknownVoters(limit: number): readonly string[] {
    if (this.votersUp !== undefined) return [];
    return [...this.nodes.values()]
      .filter((node) => isMember(node) && !isLearner(node))
      .filter((node) => isTakingPart(node) === "unknown")
      .slice(0, limit)
      .map(({ uuid }) => uuid);
  }

  get(uuid: string): ClusterNode | undefined {
    return this.nodes.get(uuid);
  }

  /** Replaces a node with `after`, or removes it if that is absent. */
  apply(uuid: string, { after }: Pick<ClusterChange, "after">): void {
    // Take the node out of the counts first: how it was counted depends on its earlier claim.
    const before = this.nodes.get(uuid);
    if (before !== undefined) this.#count(before, -1);

    const claimsToLead = after !== undefined && isLeading(after);
    const claimedTerm = claimsToLead ? after.raft?.term : undefined;
    this.#outdated.delete(uuid);
    if (claimedTerm !== undefined) this.#noteClaim(uuid, claimedTerm, before);
    setMembership(this.claimants, uuid, claimsToLead);
    setMembership(
      this.leaders,
      uuid,
      claimsToLead && !isIsolated(after) && !this.#outdated.has(uuid),
    );

    if (after === undefined) {
      this.nodes.delete(uuid);
    } else {
      this.#count(after, 1);
      this.nodes.set(uuid, after);
    }

    if (after?.inferred.view?.isOwn) {
      this.#viewingMember = uuid;
    } else if (this.#viewingMember === uuid) {
      this.#viewingMember = undefined;
    }
  }

  /** Marks all nodes as stale, as they are after a reconnect until they are reported again. */
  markStale(): void {
    this.#ledTerm = 0;
    for (const [uuid, node] of this.nodes) {
      this.apply(uuid, { after: { ...node, isStale: true } });
    }
  }

  /** Notes that a node claims to lead this term. `before` is the node as it was until now. */
  #noteClaim(uuid: string, term: number, before: ClusterNode | undefined): void {
    const beginsOlderTerm = before !== undefined && !this.leaders.has(uuid) && term < this.#ledTerm;
    if (!beginsOlderTerm) {
      this.#ledTerm = Math.max(term, this.#ledTerm);
    } else if (this.#hasMissedElection(before, term)) {
      this.#outdated.add(uuid);
    } else {
      // The cluster was wiped, and its terms have begun anew.
      this.#ledTerm = term;
    }
  }

  /**
   * Whether a member that claims an older term is a former leader of this same cluster. It was not
   * seen to win, its own term has not fallen, and some node still has the newer one.
   */
  #hasMissedElection(before: ClusterNode, term: number): boolean {
    const isBack = before.role === "leader" || before.inferred.absence !== undefined;
    const hasKeptTerm = term >= (before.raft?.term ?? 0);
    if (!isBack || !hasKeptTerm) return false;

    return [...this.nodes.values()].some(({ raft }) => (raft?.term ?? 0) >= this.#ledTerm);
  }

  /** Adds a node to the counts if `by` is 1, or takes it out if `by` is -1. */
  #count(node: ClusterNode, by: 1 | -1): void {
    const isOutdated = this.#outdated.has(node.uuid);
    countNode(this.#counts, isOutdated ? { ...node, role: "follower" } : node, by);
  }
}

function setMembership(set: Set<string>, uuid: string, isIn: boolean): void {
  if (isIn) {
    set.add(uuid);
  } else {
    set.delete(uuid);
  }
}
