/**
 * Numbers the writes whose letter is taken by one that may still be shown: M, and then M2. All
 * readers of a tape share these numbers, so a name doesn't depend on where its reader began.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type EntryId,
  LETTERS,
  nameKey,
  termInRuns,
} from "../../../stream/replicated-log/index.ts";
import type { Runs } from "./runs.ts";

/** What a reader knows of the logs when it meets a write. */
interface KnownLogs {
  readonly committed: Runs;
  readonly members: ReadonlyMap<string, { readonly runs: Runs; readonly overwritten: Runs }>;
}

interface Holder extends EntryId {
  readonly ordinal: number;
  readonly at: Instant;
  /** Another entry has had its index. The card of a lost write names both, and it stays. */
  hasRival?: boolean;
}

/** The most writes whose numbers are remembered, and the most holders of one letter. */
const LIMITS = { writes: 8_192, holders: 64 };

export class WriteOrdinals {
  #ordinals = new Map<string, number>();
  readonly #holders = new Map<string, readonly Holder[]>();

  /** Returns 1 for a write that needs no number. The first answer for a write is final. */
  assign(entry: EntryId, letter: string, at: Instant, logs: KnownLogs): number {
    const known = this.#ordinals.get(nameKey(entry));
    if (known !== undefined) return known;

    // A reader that has jumped ahead may have met later writes first.
    const holders = (this.#holders.get(letter) ?? []).filter(
      (each) => each.at > at || mayBeShown(each, entry, logs),
    );
    let ordinal = 1;
    while (holders.some((each) => each.ordinal === ordinal && isInTheWay(each, entry, at))) {
      ordinal += 1;
    }

    this.#holders.set(letter, [...holders, { ...entry, ordinal, at }].slice(-LIMITS.holders));
    this.#ordinals.set(nameKey(entry), ordinal);
    if (this.#ordinals.size > LIMITS.writes) {
      this.#ordinals = new Map([...this.#ordinals].slice(LIMITS.writes / 2));
    }
    return ordinal;
  }
}

function isInTheWay(holder: Holder, entry: EntryId, at: Instant): boolean {
  return holder.at <= at || isNear(holder, entry.index);
}

/** The grid reaches back less than an alphabet, so a calm leader's writes need no numbers. */
function isNear(holder: Holder, index: number): boolean {
  return Math.abs(holder.index - index) < LETTERS.length;
}

/** Whether the holder is near the new entry or the end of the committed log, or has had a rival. */
function mayBeShown(holder: Holder, entry: EntryId, { committed, members }: KnownLogs): boolean {
  const { index, term } = holder;
  const logs = [...members.values()].flatMap(({ runs, overwritten }) => [runs, overwritten]);
  holder.hasRival ||= logs.some((runs) => (termInRuns(runs, index) ?? term) !== term);

  const lastCommitted = committed.at(-1)?.last ?? entry.index;
  const isNewest = index > lastCommitted - LETTERS.length / 2;
  return holder.hasRival || isNewest || isNear(holder, entry.index);
}
