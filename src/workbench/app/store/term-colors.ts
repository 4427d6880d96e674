/**
 * Keeps the terms in view apart, although their colours repeat. A term gets its colour when it comes
 * into view, and keeps it there: its own, or else the next one that is free, or else none.
 *
 * For example, term 9 has the colour of term 1. If the logs still show entries of term 1, it
 * borrows that of term 10. Then term 10 borrows that of term 11.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import type { ClusterChange, KnownNodes } from "#viewer/core/cluster/index.ts";
import { TERM_COLORS, termColor } from "#viewer/core/picture/theme/index.ts";
import { parseLogTerms } from "#workbench/core/history/detect/replicated-log/index.ts";

/** The most terms that are remembered. A cut-off member may go through several in a second. */
const TERMS_LIMIT = 10_000;
/** The log shows this many entries before its blank column. */
const LOGGED_LIMIT = 5;

export class TermColors {
  /** For each term, the one whose colour it has, or 0 for none. It grows in place. */
  readonly colorTerms = new Map<number, number>();
  /** The newest terms that have entries in a log, newest first. */
  #logged: readonly number[] = [];
  /** The terms that were in view when the last one came. */
  #inView: readonly number[] = [];
  /**
   * For each term, the coloured ones that have been in view with it. A member that catches up brings
   * old terms back, and their new colours must also suit the past, to which a viewer may seek.
   */
  readonly #met = new Map<number, Set<number>>();

  onChange({ before, after }: ClusterChange, cluster: KnownNodes): void {
    const { term, lastLogTerm, lastLogIndex = 0, logTerms } = after?.raft ?? {};
    const former = before?.raft;

    if (lastLogTerm && lastLogTerm !== former?.lastLogTerm) {
      const terms = [...parseLogTerms(logTerms, lastLogIndex).map((run) => run.term), lastLogTerm];
      for (const each of newestFirst(terms).slice(0, LOGGED_LIMIT).toReversed()) {
        this.#bringIntoView(each, cluster, former?.term);
        this.#logged = newestFirst([each, ...this.#logged]).slice(0, LOGGED_LIMIT);
      }
    }

    if (term && term !== former?.term) this.#bringIntoView(term, cluster, former?.term);
  }

  /** A picture that waits for its packets still shows the member's `formerTerm`. */
  #bringIntoView(term: number, { nodes }: KnownNodes, formerTerm = 0): void {
    if (this.#inView.includes(term)) return;

    const { colorTerms } = this;
    const reported = [...nodes.values()].flatMap(({ raft }) => [raft?.term, raft?.lastLogTerm]);
    const shown = new Set([formerTerm, ...reported, ...this.#logged]);
    const others = this.#inView.filter((other) => shown.has(other));
    this.#inView = [...others, term];

    const met = entryOf(this.#met, term, () => new Set());
    for (const other of others.filter((each) => colorTerms.get(each))) {
      met.add(other);
      this.#met.get(other)?.add(term);
    }

    const taken = new Set(Array.from(met, (other) => termColor(other, colorTerms)));
    const choices = [colorTerms.get(term) ?? term, ...TERM_COLORS.map((_, step) => term + step)];
    colorTerms.set(term, choices.find((choice) => !taken.has(termColor(choice))) ?? 0);
    if (colorTerms.size > TERMS_LIMIT) this.#forgetOldest();
  }

  #forgetOldest(): void {
    for (const [old, met] of this.#met) {
      if (this.#inView.includes(old)) continue;

      for (const other of met) this.#met.get(other)?.delete(old);
      this.#met.delete(old);
      this.colorTerms.delete(old);
      return;
    }
  }
}

function newestFirst(terms: readonly number[]): readonly number[] {
  return [...new Set(terms)].toSorted((a, b) => b - a);
}
