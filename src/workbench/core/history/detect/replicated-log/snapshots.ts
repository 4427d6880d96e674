/** Follows the snapshots that members are sent, from the first call until their logs show them. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { SnapshotFact } from "../../../stream/journal/index.ts";
import { CATCH_UP_LIMIT_MS, type SentSnapshot } from "../../../stream/replicated-log/index.ts";

/** A snapshot that comes in parts has stopped if none came for this long. */
const PART_INTERVAL_MS = 5_000;

export class MemberSnapshots {
  /**
   * The index up to which the member's entries are in a snapshot, as far as messages have shown.
   */
  index = 0;
  #coming: { readonly fact: SnapshotFact; readonly formerEnd: number } | undefined;
  #installed: SentSnapshot | undefined;

  /**
   * Notes a snapshot that is sent to the member, whose log ends at `lastIndex`. One that the member
   * refuses or doesn't need is not shown.
   */
  onSent(fact: SnapshotFact, lastIndex: number): void {
    const isNeeded = fact.stage !== "refused" && lastIndex < fact.index;
    this.#coming = isNeeded ? { fact, formerEnd: lastIndex } : undefined;
  }

  /** Forgets the snapshot that was on its way, because we won't see it arrive. */
  interrupt(): void {
    this.#coming = undefined;
  }

  /** Notes entries that are sent after `previous`. Those that follow the snapshot don't replace it. */
  onEntries(previous: number): void {
    if (previous < (this.#coming?.fact.index ?? 0)) this.interrupt();
  }

  /**
   * Notes where the member's log now ends, and where it says that its snapshot does. That shows
   * whether it has installed the snapshot.
   */
  onEnd(lastIndex: number, snapshotIndex: number | undefined, at: Instant): void {
    if (lastIndex < this.index) {
      this.index = 0;
      this.#installed = undefined;
    }

    if (this.#coming === undefined || lastIndex <= this.#coming.formerEnd) return;
    const { fact, formerEnd } = this.#coming;
    const { leader, index, stage } = fact;

    // A log that grows, but not to the snapshot's end, has got ordinary entries.
    if (lastIndex < index) return this.interrupt();
    // A source may leave out the last part. Then only the member's own word proves the end.
    if (stage !== "whole" && snapshotIndex !== index) return;

    this.#coming = undefined;
    this.index = index;
    this.#installed = { leader, index, formerEnd, installedAt: at };
  }

  /** The snapshot that is on its way, or else the last that it installed. */
  newestAt(now: Instant): SentSnapshot | undefined {
    if (this.#coming === undefined) return this.#installed;
    const { fact, formerEnd } = this.#coming;
    const { leader, index, stage, at } = fact;
    const hasStopped = now - at >= (stage === "part" ? PART_INTERVAL_MS : CATCH_UP_LIMIT_MS);
    return hasStopped ? this.#installed : { leader, index, formerEnd };
  }
}
