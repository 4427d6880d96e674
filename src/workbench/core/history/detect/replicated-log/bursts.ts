/** Notices the writes of a quiet cluster: a short burst of entries that follows a pause. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ReplicationFact } from "../../../stream/journal/index.ts";
import type { SettledWrites } from "../../../stream/replicated-log/index.ts";
import type { RebuiltLogs } from "./rebuild-logs.ts";

/** Writes that follow each other within this time are one burst. */
export const BURST_PAUSE_MS = 3_000;
/** Writes that go on for longer are the cluster's usual load. */
export const LONGEST_BURST_MS = 5_000;

export class Bursts {
  newest: SettledWrites | undefined;
  #beganAt = -Infinity;
  #committed = 0;
  /** When an entry was last committed, or may have been without our seeing it. */
  #activeAt: Instant | undefined;

  /** Call it after `logs` has taken in the fact. */
  add(fact: ReplicationFact, { committed }: RebuiltLogs): void {
    const { type, at } = fact;
    const isAfterPause = at - (this.#activeAt ??= at) >= BURST_PAUSE_MS;

    const { first = 0, last = 0, term = 0 } = committed.at(-1) ?? {};
    const before = this.#committed;
    this.#committed = last;
    if (type === "gap") this.#beganAt = -Infinity;
    if (last === before && type !== "gap") return;

    if (isAfterPause && type !== "gap") this.#beganAt = at;
    this.#activeAt = at;
    const begun = !isAfterPause && this.newest?.term === term ? this.newest.index : undefined;
    const index = begun ?? Math.max(first, before + 1);
    const isBurst = last > before && at - this.#beganAt <= LONGEST_BURST_MS;
    this.newest = isBurst ? { index, last, term, at } : undefined;
  }
}
