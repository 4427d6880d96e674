/** Collects the times in which a member was frozen or cut off, as far as the source can tell. */
import { type Finding, changeBy } from "../../diagnosis/index.ts";
import { type ClusterChange, type ClusterNode, isUnreachable } from "../../stream/cluster/index.ts";

/** The most ended findings; the oldest is dropped first. */
const ENDED_LIMIT = 10_000;

export class UnreachableMembers {
  readonly #ended: Finding[] = [];
  readonly #open = new Map<string, Finding>();
  /** The member that exports. It may be the one that is cut off. */
  #viewer: string | undefined;

  get findings(): readonly Finding[] {
    return [...this.#ended, ...this.#open.values()];
  }

  add({ at, before, after }: ClusterChange): void {
    const uuid = (after ?? before)?.uuid ?? "";
    if (after?.isExporter === true) this.#viewer = uuid;
    const open = this.#open.get(uuid);
    if (after !== undefined && isUnreachable(after) && !after.isInactive) {
      // A first `state` may name its exporter only after this node.
      const others = before?.isStale === false && this.#viewer !== undefined ? [this.#viewer] : [];
      if (open === undefined && after.absence !== undefined)
        this.#open.set(uuid, { ...findingFor(after, after.absence.since, before), others });
    } else if (open !== undefined) {
      this.#open.delete(uuid);
      this.#ended.push({ ...open, until: at });
      if (this.#ended.length > ENDED_LIMIT) this.#ended.shift();
    }
  }
}

function findingFor(node: ClusterNode, from: number, before: ClusterNode | undefined): Finding {
  const isSilent = node.flags.includes("silent");
  return {
    kind: "unreachable",
    // It may still vote, on the other side of a partition.
    effect: "risk",
    detail: isSilent ? "no messages" : "no reports",
    members: [node.uuid],
    from,
    began: changeBy(from, before !== undefined && !before.isStale),
    wasLeader: node.absence?.isLastLeader === true,
    ...(isSilent && { lastSigns: [{ member: node.uuid, at: from }] }),
    count: 1,
    confidence: "proven",
    evidence: [],
  };
}
