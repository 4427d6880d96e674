/** Checks from the nodes' own reports that entries are committed rightly, and then stay. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { LogPosition } from "#viewer/core/protocol/index.ts";
import type { OnConflict } from "./relabelled-entries.ts";
import type { TermRecord, TermRecords } from "./term-record.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import { logPositionText } from "./vote-rules.ts";

/** What a node said of itself at one instant. */
interface CommitReport {
  readonly node: string;
  readonly commitIndex: number;
  readonly lastLog: LogPosition;
  readonly proof: MessageEvidence;
}

interface Shrunk {
  readonly before: CommitReport;
  readonly after: CommitReport;
}

/**
 * How much later a report must be to count as later. Even in an ordered stream, a line that is
 * printed late gets the time of the line before it.
 */
const LATER_MS = 5;
/** How long an exporter may take to report a leader's new entry. */
const REPORTED_MS = 5_000;

export class CommitRules {
  readonly #report: OnViolation;
  readonly #onConflict: OnConflict;
  readonly #last = new Map<string, CommitReport>();
  readonly #shrunk = new Map<string, Shrunk>();
  readonly #terms: TermRecords;
  /** For each term, the report of the longest log that ends with an entry of that term. */
  readonly #longest = new WeakMap<TermRecord, CommitReport>();
  /** The last report of each term's leader. */
  readonly #leaders = new WeakMap<TermRecord, CommitReport>();
  readonly #isInOrder: boolean;
  /** The program may count indexes from its last snapshot, so that its logs only seem short. */
  #mayCountFromSnapshot = false;

  /** `isInOrder`: the reports of different nodes come in the order in which they were true. */
  constructor(report: OnViolation, terms: TermRecords, isInOrder: boolean, onConflict: OnConflict) {
    this.#onConflict = onConflict;
    this.#isInOrder = isInOrder;
    this.#report = report;
    this.#terms = terms;
  }

  onLeader(record: TermRecord, report: CommitReport): void {
    this.#leaders.set(record, report);
    this.checkMade(record, report.proof.at);
  }

  /**
   * Reports a leader whose commit index grows but still points at an entry of an older term. A
   * leader may count copies only for entries of its own term.
   */
  onLeaderCommit(record: TermRecord, report: CommitReport): void {
    const { node, commitIndex: index, lastLog, proof } = report;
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
   * Reports a log that shrank below its commit index, but only once it has grown back. Until then
   * the program may just be counting from its last snapshot.
   */
  onReport(report: CommitReport): void {
    const { node, commitIndex, lastLog } = report;
    const last = this.#last.get(node);
    this.#last.set(node, report);
    const shrunk = this.#shrunk.get(node);
    if (lastLog.term > 0) {
      const record = this.#terms.of(lastLog.term);
      const longest = this.#longest.get(record)?.lastLog.index ?? 0;
      if (lastLog.index > longest) this.#longest.set(record, report);
    }

    if (commitIndex > lastLog.index) {
      this.#mayCountFromSnapshot = true;
      const before = last !== undefined && last.lastLog.index >= commitIndex ? last : undefined;
      if (before !== undefined && lastLog.index > 0 && shrunk === undefined) {
        this.#shrunk.set(node, { before, after: report });
      }
      return;
    }

    if (shrunk === undefined || commitIndex < shrunk.after.commitIndex) return;
    this.#shrunk.delete(node);
    this.#judgeRegrown(shrunk, report);
  }

  /** A log that has grown back under a later term may hold the same entries as before. */
  #judgeRegrown({ before, after }: Shrunk, { node, lastLog, proof }: CommitReport): void {
    const accuse = (): void =>
      this.#report("replaced-entry", [node], [before.proof, after.proof], (name) => {
        const had = `${name(node)} had committed entry ${after.commitIndex}`;
        return `${had}, but then its log ended with entry ${after.lastLog.index}.`;
      });

    const dropped = { ...before.lastLog, node, proof: before.proof };
    if (lastLog.term <= dropped.term) {
      accuse();
    } else {
      this.#onConflict(dropped, { ...dropped, term: lastLog.term, proof }, accuse);
    }
  }

  /**
   * Reports a follower's entry that lies beyond the log of its term's leader, the only node that
   * can create it. Call this after each message or report of the leader.
   *
   * An exporter's report of the leader may be out of date. So with an exporter the leader gets time
   * to show the entry, and the finding is only a note.
   */
  checkMade(record: TermRecord, now: Instant): void {
    const other = this.#longest.get(record);
    const leader = this.#leaders.get(record);
    if (other === undefined || leader === undefined || other.node === leader.node) return;

    const made = Math.max(leader.lastLog.index, record.leaderLog.lastIndex);
    if (other.lastLog.index <= made || this.#mayCountFromSnapshot) return;
    if (leader.proof.at - other.proof.at < LATER_MS) return;
    if (!this.#isInOrder && now - other.proof.at < REPORTED_MS) return;

    const sentence = (name: (uuid: string) => string): string => {
      const has = `${name(other.node)} has ${logPositionText(other.lastLog)}`;
      const which = `${has}, which its leader ${name(leader.node)}`;
      return this.#isInOrder
        ? `${which} had not made.`
        : `${which} was not seen to make. Or the leader's reports are late.`;
    };

    const level = this.#isInOrder ? undefined : "noted";
    const proof = [other.proof, leader.proof];
    this.#report("unmade-entry", [other.node, leader.node], proof, sentence, level);
  }
}
