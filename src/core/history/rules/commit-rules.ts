/** Which entries may be committed, and that they stay: from what nodes report of themselves. */
import type { LogPosition } from "./raft-fields.ts";
import type { TermRecord } from "./term-record.ts";
import type { Evidence, Report } from "../violations/violation.ts";

/** What a node said of itself at one instant. */
interface CommitReport {
  readonly node: string;
  readonly commitIndex: number;
  readonly lastLog: LogPosition;
  readonly proof: Evidence;
}

interface Shrunk {
  readonly before: CommitReport;
  readonly after: CommitReport;
}

export class CommitRules {
  readonly #report: Report;
  readonly #last = new Map<string, CommitReport>();
  readonly #shrunk = new Map<string, Shrunk>();

  constructor(report: Report) {
    this.#report = report;
  }

  /**
   * A leader counts copies of its own term's entries only. If its commit index grows while it
   * leads, and still ends before that term, it counted those of an old one.
   */
  onLeader(record: TermRecord, { node, commitIndex: index, lastLog, proof }: CommitReport): void {
    const { firstCommit, start, term } = record;
    if (firstCommit === undefined || index < firstCommit.index) {
      record.firstCommit = { index, proof };
      return;
    }
    const isOld = lastLog.term < term ? index <= lastLog.index : index <= (start?.index ?? 0);
    if (index === firstCommit.index || !isOld) return;
    this.#report("old-term-commit", [node], [firstCommit.proof, proof], (name) => {
      const committed = `${name(node)}, who leads term ${term}, committed entry ${index}`;
      return `${committed} of an older term before any entry of its own.`;
    });
  }

  /**
   * Reported only once the log is as long again: some programs count from the last snapshot, and
   * their logs only seem to shrink.
   */
  onReport(report: CommitReport): void {
    const { node, commitIndex, lastLog } = report;
    const last = this.#last.get(node);
    this.#last.set(node, report);
    const shrunk = this.#shrunk.get(node);
    if (commitIndex > lastLog.index) {
      const before = last !== undefined && last.lastLog.index >= commitIndex ? last : undefined;
      if (before !== undefined && lastLog.index > 0 && shrunk === undefined)
        this.#shrunk.set(node, { before, after: report });
      return;
    }
    if (shrunk === undefined || commitIndex < shrunk.after.commitIndex) return;
    this.#shrunk.delete(node);
    const { before, after } = shrunk;
    this.#report("replaced-entry", [node], [before.proof, after.proof], (name) => {
      const had = `${name(node)} had committed entry ${after.commitIndex}`;
      return `${had}, but then its log ended with entry ${after.lastLog.index}.`;
    });
  }
}
