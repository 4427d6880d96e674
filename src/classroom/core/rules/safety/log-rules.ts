/** Checks Leader Completeness and Log Matching, and that committed entries are not replaced. */
import { type LogPosition, isBehind } from "#viewer/core/protocol/index.ts";
import { LogTerms } from "./log-terms.ts";
import type { OnConflict } from "./relabelled-entries.ts";
import type { KnownPosition, TermRecord, TermRecords } from "./term-record.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import { logPositionText } from "./vote-rules.ts";

export class LogRules {
  readonly #report: OnViolation;
  readonly #terms: TermRecords;
  readonly #onConflict: OnConflict;
  /** The entries that any node has committed. */
  readonly #committed = new LogTerms();
  readonly #committers = new WeakMap<MessageEvidence, string>();

  constructor(report: OnViolation, terms: TermRecords, onConflict: OnConflict) {
    this.#onConflict = onConflict;
    this.#report = report;
    this.#terms = terms;
  }

  /** Records an entry of any log, and checks that it doesn't lie before the start of its term. */
  onEntry(entry: KnownPosition): void {
    if (entry.index === 0) return;
    const record = this.#terms.of(entry.term);
    if (record.firstEntry !== undefined && record.firstEntry.index <= entry.index) return;
    record.firstEntry = entry;
    this.#checkStart(record);
  }

  /** Records the entry that precedes a term's first entry, and checks that all logs agree on it. */
  onStart(record: TermRecord, start: KnownPosition): void {
    const known = record.start;
    if (known === undefined) {
      record.start = start;
      this.#checkStart(record);
      this.#checkLeader(record);
    } else if (known.index !== start.index || known.term !== start.term) {
      this.#onConflict(known, start, () =>
        this.#report(
          "log-mismatch",
          [known.node, start.node],
          [known.proof, start.proof],
          (name) => {
            const first = `after ${logPositionText(known)} in ${name(known.node)}'s log`;
            const second = `after ${logPositionText(start)} in ${name(start.node)}'s`;
            return `The entries of term ${record.term} begin ${first}, and ${second}.`;
          },
        ),
      );
    }
  }

  /**
   * Records entries of the leader's log. Where the term changes, `log` must have both neighbours.
   */
  onLeaderLog(
    record: TermRecord,
    node: string,
    log: readonly LogPosition[],
    proof: MessageEvidence,
  ): void {
    let before: KnownPosition | undefined;
    for (const position of log) {
      const entry = { ...position, node, proof };
      if (before !== undefined && before.term < entry.term) {
        this.onStart(this.#terms.of(entry.term), before);
      }

      before = entry;
      if (entry.index === 0) continue;

      this.onEntry(entry);
      const other = record.leaderLog.add(entry, proof);
      if (other === undefined) continue;

      this.#report("log-mismatch", [node], [other.proof, proof], (name) => {
        const change = `had ${logPositionText(other)}, and then ${logPositionText(entry)}`;
        return `${name(node)} changed its own log while it led term ${record.term}: it ${change}.`;
      });
    }
  }

  onCommit(record: TermRecord, entry: KnownPosition): void {
    const other = this.#committed.add(entry, entry.proof);
    if (other === undefined) {
      this.#committers.set(entry.proof, entry.node);
    } else {
      const first = this.#committers.get(other.proof) ?? entry.node;
      // Prefer the committed entry at the same index: only then can the entries' ids be compared.
      const term = this.#committed.termAt(entry.index);

      const rival = {
        ...other,
        node: first,
        ...(term !== undefined && { index: entry.index, term }),
      };

      this.#onConflict(rival, entry, () =>
        this.#report("replaced-entry", [first, entry.node], [other.proof, entry.proof], (name) => {
          const both = `${name(first)} committed ${logPositionText(other)}, ${name(entry.node)}`;
          return `${both} ${logPositionText(entry)}: they can't be in one log.`;
        }),
      );
    }

    if (record.committed !== undefined && !isBehind(record.committed, entry)) return;
    record.committed = entry;
    for (const later of this.#terms.after(record.term)) this.#checkHas(later, entry, record.term);
  }

  onLeader(record: TermRecord): void {
    this.#checkLeader(record);
  }

  #checkStart({ start, firstEntry }: TermRecord): void {
    if (start === undefined || firstEntry === undefined || firstEntry.index > start.index) return;
    const nodes = [start.node, firstEntry.node];
    this.#onConflict(firstEntry, start, () =>
      this.#report("log-mismatch", nodes, [start.proof, firstEntry.proof], (name) => {
        const wrong = `${name(firstEntry.node)} has ${logPositionText(firstEntry)}`;
        const log = `${name(start.node)}'s log`;
        return `${wrong}, but in ${log} that term began after entry ${start.index}.`;
      }),
    );
  }

  /**
   * Checks that the leader has what earlier terms committed. It looks back over several terms,
   * because a later leader's commit index may lag behind an earlier one's.
   */
  #checkLeader(record: TermRecord): void {
    let furthest: KnownPosition | undefined;
    for (const { term, committed } of this.#terms.before(record.term)) {
      if (furthest !== undefined && term < furthest.term) return;
      if (committed === undefined || (furthest && !isBehind(furthest, committed))) continue;
      furthest = committed;
      this.#checkHas(record, committed, term);
    }
  }

  #checkHas({ term, leader, requests }: TermRecord, entry: KnownPosition, inTerm: number): void {
    const log = leader && requests.get(leader.node);
    if (leader === undefined || log === undefined || !isBehind(log, entry)) return;

    const proof = [entry.proof, log.proof, leader.proof];
    const accuse = (): void =>
      this.#report("missing-entry", [leader.node, entry.node], proof, (name) => {
        const committed = `${name(entry.node)} committed ${logPositionText(entry)} in term ${inTerm}`;
        const leads = `${name(leader.node)} leads term ${term} without a committed entry`;
        return `${leads}: its log ended with ${logPositionText(log)}, but ${committed}.`;
      });

    // A log that is too short lacks the entry, even if the system relabels terms.
    if (log.index < entry.index) {
      accuse();
    } else {
      this.#onConflict(entry, log, accuse);
    }
  }
}
