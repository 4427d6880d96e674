/**
 * Keeps the terms in view apart, although their colours repeat. A term gets its colour when it is
 * first reported, and keeps it: its own, or else the next one that is free.
 *
 * For example, term 9 has the colour of term 1. If the logs still hold entries of term 1, it
 * borrows that of term 10. Then term 10 borrows that of term 11.
 */
import type { ClusterChange, KnownNodes } from "#viewer/core/cluster/index.ts";
import { TERM_COLORS, termColor } from "#viewer/core/picture/theme/index.ts";
import { parseLogTerms } from "#workbench/core/history/detect/replicated-log/index.ts";

/** The most terms that are remembered. A cut-off member may go through several in a second. */
const TERMS_LIMIT = 10_000;

export class TermColors {
  /** For each term, the one whose colour it has. It grows in place. */
  readonly colorTerms = new Map<number, number>();
  /** The newest terms that have entries in a log, newest first. */
  #logged: readonly number[] = [];

  onChange({ before, after }: ClusterChange, cluster: KnownNodes): void {
    const { term, lastLogTerm, lastLogIndex = 0, logTerms } = after?.raft ?? {};
    const former = before?.raft;

    if (lastLogTerm && lastLogTerm !== former?.lastLogTerm) {
      const terms = parseLogTerms(logTerms, lastLogIndex).map((run) => run.term);
      for (const each of [...terms, lastLogTerm].slice(-TERM_COLORS.length)) {
        this.#choose(each, cluster);
        this.#logged = newestFirst([each, ...this.#logged]).slice(0, TERM_COLORS.length);
      }
    }

    // A picture that waits for its packets still shows the former term.
    if (term) this.#choose(term, cluster, former?.term);
  }

  #choose(term: number, { nodes }: KnownNodes, formerTerm = 0): void {
    const { colorTerms } = this;
    if (colorTerms.has(term)) return;

    // If the terms in view use up all colours, the oldest entries share theirs.
    const current = Array.from(nodes.values(), ({ raft }) => raft?.term ?? 0);
    const inView = [...newestFirst([formerTerm, ...current]), ...this.#logged];
    const used = inView
      .filter((other) => colorTerms.has(other))
      .map((other) => termColor(other, colorTerms));
    const taken = new Set([...new Set(used)].slice(0, TERM_COLORS.length - 1));

    const choices = TERM_COLORS.map((_, step) => term + step);
    colorTerms.set(term, choices.find((choice) => !taken.has(termColor(choice))) ?? term);

    if (colorTerms.size <= TERMS_LIMIT) return;
    for (const old of colorTerms.keys()) {
      if (!inView.includes(old) && colorTerms.delete(old)) return;
    }
  }
}

function newestFirst(terms: readonly number[]): readonly number[] {
  return [...new Set(terms)].toSorted((a, b) => b - a);
}
