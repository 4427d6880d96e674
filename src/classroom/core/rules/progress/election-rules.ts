/** Finds a long series of elections that nobody wins, although most nodes answer. */
import type { TermRecord, TermRecords } from "../safety/term-record.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";

/** How many elections must fail in a row. With random timeouts that is next to impossible. */
const FAILED_ELECTIONS = 10;

export class ElectionRules {
  readonly #report: OnViolation;
  readonly #terms: TermRecords;
  readonly #nodes: ReadonlySet<string>;
  readonly #failed = new WeakMap<TermRecord, MessageEvidence>();

  constructor(report: OnViolation, terms: TermRecords, nodes: ReadonlySet<string>) {
    this.#report = report;
    this.#terms = terms;
    this.#nodes = nodes;
  }

  /** Checks for a series of failed elections, after a new vote or refusal in the record's term. */
  onVotes(record: TermRecord, proof: MessageEvidence): void {
    if (this.#failed.has(record) || !this.#hasFailed(record)) return;
    this.#failed.set(record, proof);
    const proofs: MessageEvidence[] = [];
    for (const each of this.#terms.before(record.term + 1)) {
      const failed = this.#failed.get(each);
      if (failed === undefined || each.leader !== undefined) return;
      proofs.unshift(failed);
      if (proofs.length === FAILED_ELECTIONS) break;
    }

    if (proofs.length < FAILED_ELECTIONS) return;
    const nodes = [...this.#nodes].slice(0, 100);

    this.#report("endless-elections", nodes, proofs, () => {
      const last = `${FAILED_ELECTIONS} elections in a row, up to term ${record.term}`;
      return `Nobody won ${last}, though most nodes answered.`;
    });
  }

  /** Whether each candidate has so many nodes against it that it can no longer get a majority. */
  #hasFailed({ candidates, votes, refusals }: TermRecord): boolean {
    const count = this.#nodes.size;
    const canWin = (candidate: string): boolean => {
      const against = [...this.#nodes].filter((node) => {
        const vote = votes.get(node)?.candidate;
        const hasRefused = refusals.get(node)?.has(candidate) === true;
        return hasRefused || (vote !== undefined && vote !== candidate);
      });
      return (count - against.length) * 2 > count;
    };

    return candidates.size > 0 && ![...candidates.keys()].some(canWin);
  }
}
