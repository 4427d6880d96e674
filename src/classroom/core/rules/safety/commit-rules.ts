/** Which entries may be committed, and that they stay: from what nodes report of themselves. */
import type { Instant } from "../../../../core/base/index.ts";
import type { LogPosition } from "../../../../core/stream/protocol/index.ts";
import type { TermRecord, TermRecords } from "./term-record.ts";
import type {
  MessageEvidence,
  OnViolation,
} from "../../../../core/history/violations/violation.ts";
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

/** Even where lines come in order, one that is printed late gets the time of the one before it. */
const LATER_MS = 5;
/** An exporter has usually reported an entry of the leader within this time. */
const REPORTED_MS = 5_000;

export class CommitRules {
  readonly #report: OnViolation;
  readonly #last = new Map<string, CommitReport>();
  readonly #shrunk = new Map<string, Shrunk>();
  readonly #terms: TermRecords;
  /** By term: the highest entry of that term with which a node's log has ended. */
  readonly #longest = new WeakMap<TermRecord, CommitReport>();
  /** By term: the last report of its leader. */
  readonly #leaders = new WeakMap<TermRecord, CommitReport>();
  readonly #isInOrder: boolean;
  /** Some programs count from the last snapshot: their logs only seem to be short. */
  #mayCountFromSnapshot = false;

  /** `isInOrder`: the reports of different nodes come in the order in which they were true. */
  constructor(report: OnViolation, terms: TermRecords, isInOrder: boolean) {
    this.#isInOrder = isInOrder;
    this.#report = report;
    this.#terms = terms;
  }

  onLeader(record: TermRecord, report: CommitReport): void {
    this.#leaders.set(record, report);
    this.checkMade(record, report.proof.at);
  }

  /**
   * A leader counts copies of its own term's entries only. If its commit index grows while it
   * leads, and still ends before that term, it counted those of an old one.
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
   * Reported only once the log is as long again: some programs count from the last snapshot, and
   * their logs only seem to shrink.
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

  /**
   * Only its leader makes entries of a term, and its log never shrinks while it leads. An entry
   * that it has sent is one that it has made. Call this whenever the leader has said something.
   *
   * An exporter's report of the leader's log is only a lower bound by the time it arrives. So there
   * the leader gets time to show the entry, and even then nothing is proved.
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
