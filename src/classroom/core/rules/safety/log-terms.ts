/**
 * The terms of a log's entries, as far as they are known. Along a log, terms never decrease: what
 * lies between two entries of one term is of that term, too.
 */
import type { LogPosition } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";

interface TermRange {
  readonly term: number;
  first: number;
  last: number;
  firstProof: MessageEvidence;
  lastProof: MessageEvidence;
}

/** A known entry that can't be in the same log as the entry being added. */
interface Contradiction extends LogPosition {
  readonly proof: MessageEvidence;
}

const RANGES_LIMIT = 1_000;

export class LogTerms {
  /** The known range of indexes for each term, sorted by term. */
  readonly #ranges: TermRange[] = [];

  /** The highest index that is known, or 0. */
  get lastIndex(): number {
    return this.#ranges.at(-1)?.last ?? 0;
  }

  /** Adds an entry, or returns what it contradicts. */
  add({ index, term }: LogPosition, proof: MessageEvidence): Contradiction | undefined {
    const all = this.#ranges;
    let next = all.length;
    while ((all[next - 1]?.term ?? 0) > term) next -= 1;
    const after = all[next];
    if (after !== undefined && after.first <= index) {
      return { index: after.first, term: after.term, proof: after.firstProof };
    }

    const same = all[next - 1]?.term === term ? all[next - 1] : undefined;
    const before = same === undefined ? all[next - 1] : all[next - 2];
    if (before !== undefined && before.last >= index) {
      return { index: before.last, term: before.term, proof: before.lastProof };
    }

    if (same === undefined) {
      all.splice(next, 0, { term, first: index, last: index, firstProof: proof, lastProof: proof });
      if (all.length > RANGES_LIMIT) all.shift();
    } else if (index > same.last) {
      same.last = index;
      same.lastProof = proof;
    } else if (index < same.first) {
      same.first = index;
      same.firstProof = proof;
    }

    return undefined;
  }

  termAt(index: number): number | undefined {
    return this.#ranges.findLast(({ first, last }) => first <= index && index <= last)?.term;
  }
}
