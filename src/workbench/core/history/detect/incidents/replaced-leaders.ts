/**
 * Remembers who still claimed to lead when the leader of a newer term was lost. A majority knows that
 * term, so such a member doesn't get the lead back.
 */
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { ClusterUpdate } from "./incident-detector.ts";

export class ReplacedLeaders {
  readonly #terms = new Map<string, number>();

  get size(): number {
    return this.#terms.size;
  }

  update({ members, changes, origin }: ClusterUpdate): void {
    const termOf = (uuid: string): number => members.get(uuid)?.raft?.term ?? Infinity;
    for (const [uuid, term] of this.#terms) {
      if (!members.leaders.has(uuid) || termOf(uuid) !== term) this.#terms.delete(uuid);
    }

    if (!originTraits(origin).isDirect) return;
    for (const { before } of changes) {
      if (before?.role !== "leader" || before.isInactive || before.isStale) continue;
      if (members.leaders.has(before.uuid)) continue;
      for (const uuid of members.leaders) {
        if (termOf(uuid) < (before.raft?.term ?? 0)) this.#terms.set(uuid, termOf(uuid));
      }
    }
  }

  others(leaders: Iterable<string>): readonly string[] {
    return [...leaders].filter((uuid) => !this.#terms.has(uuid));
  }

  reset(): void {
    this.#terms.clear();
  }
}
