/** Remembers when an index reached each value, so that lag can be measured in time. */
import { firstIndexWhere } from "#viewer/core/base/index.ts";

export interface ObservedCommit<Time> {
  readonly index: number;
  /** The entry's term, if it is known. */
  readonly term?: number | undefined;
  readonly time: Time;
}

interface KeptCommit<Time> extends ObservedCommit<Time> {
  /** A lower bound for the entry's term: the last term known at or before it in the log. */
  readonly leastTerm: number;
}

/**
 * Beyond this many commits the older ones are thinned out. That only makes a very long lag seem
 * somewhat shorter.
 */
const COMMITS_LIMIT = 2_000;
/**
 * A gap of this many entries is a real lag. Two reports of a busy cluster may be thousands of
 * entries apart, but not this many.
 */
const FAR_ENTRIES = 100_000;
/** A gap of this many entries is a real lag too, if it is more than half of the log. */
const YOUNG_LOG_ENTRIES = 1_000;

/**
 * Whether a member lacks more entries than any rate of writes could explain. The two indexes must
 * have been polled together.
 */
export function isFarBehind(has: number, committed: number): boolean {
  const gap = committed - has;
  return gap >= FAR_ENTRIES || (gap >= YOUNG_LOG_ENTRIES && gap > has);
}

export class Commits<Time> {
  #list: KeptCommit<Time>[] = [];

  /** The first commit that was seen. It may have happened long before its `time`. */
  get oldest(): ObservedCommit<Time> | undefined {
    return this.#list[0];
  }

  get newest(): ObservedCommit<Time> | undefined {
    return this.#list.at(-1);
  }

  /**
   * Records that the index was reached. An index that is already recorded keeps its earlier time,
   * and any higher ones are dropped.
   */
  add({ index, term, time }: ObservedCommit<Time>): void {
    const list = this.#list;
    while ((list.at(-1)?.index ?? -Infinity) > index) list.pop();
    const known = list.at(-1)?.index === index ? list.pop() : undefined;
    const entryTerm = term ?? known?.term;
    const leastTerm = entryTerm ?? list.at(-1)?.leastTerm ?? 0;
    list.push({ index, term: entryTerm, time: known?.time ?? time, leastTerm });
    if (list.length > COMMITS_LIMIT) {
      this.#list = list.filter((_, place) => place % 2 === 0 || place > COMMITS_LIMIT / 2);
    }
  }

  /** Drops what is missing from a log whose last entry has this index and term. */
  cutTo(index: number, term: number | undefined): void {
    const lacked = this.firstLacked(index, term);
    if (lacked !== undefined) this.#list = this.#list.filter((each) => each.index < lacked.index);
  }

  /** The first commit that is missing from a log whose last entry has this index and term. */
  firstLacked(index: number, term = Infinity): ObservedCommit<Time> | undefined {
    const list = this.#list;
    const next = firstIndexWhere(0, list.length, (place) => {
      const commit = list[place];
      return commit !== undefined && (commit.index > index || commit.leastTerm > term);
    });
    const last = list[next - 1];
    const differs = last?.index === index && term < Infinity && (last.term ?? term) !== term;
    return differs ? last : list[next];
  }

  /** Whether the index rose at a time that passes the test. */
  rose(isWithin: (time: Time) => boolean): boolean {
    return this.#list.some(({ time }, place) => place > 0 && isWithin(time));
  }
}
