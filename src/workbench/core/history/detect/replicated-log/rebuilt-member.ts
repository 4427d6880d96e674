/** What is known of one member's log, and how new entries extend or overwrite it. */
import type { Instant } from "#viewer/core/base/index.ts";
import { type CallFact, type ReportFact, wholeNumber } from "../../../stream/journal/index.ts";
import { type ExporterHabits, committedIn } from "#viewer/core/protocol/index.ts";
import {
  type MemberLog,
  overlay,
  termInRuns,
  within,
} from "../../../stream/replicated-log/index.ts";
import type { LeaderLogs } from "./leader-logs.ts";
import { type Runs, TERMS_LIMIT, agreedIndex, mergeRuns, conflictingRuns } from "./runs.ts";
import { MemberSnapshots } from "./snapshots.ts";

export class RebuiltMember {
  report: ReportFact | undefined;
  /** The newest term in which it was seen. */
  term = 0;
  lastIndex: number | undefined;
  commitIndex: number | undefined;
  /**
   * The terms under which the member stores its entries. Only in pfsd do they differ from `runs`.
   */
  labels: Runs = [];
  /** The terms in which the member's entries were first appended by a leader. */
  runs: Runs = [];
  /**
   * The entry last seen at each index, even if it is unknown by now. This shows what is
   * overwritten.
   */
  former: Runs = [];
  overwritten: Runs = [];
  /** When entries of each term in `overwritten` were last overwritten. */
  readonly overwrittenAt = new Map<number, Instant>();
  /** What messages have proved: the member has the log of this term's leader up to `index`. */
  proof: { readonly term: number; readonly index: number; readonly at: Instant } | undefined;
  incoming: CallFact | undefined;
  /** Whether nothing of the member's log has been seen since a gap in the stream. */
  isOld = false;
  /** Set if the member accepted entries after this index, and then said that it lacks them. */
  withdrewTo: number | undefined;
  readonly snapshots = new MemberSnapshots();

  /** The log as it is to be drawn, if its end is known. */
  logAt(now: Instant, habits: ExporterHabits): MemberLog | undefined {
    const { runs, labels, lastIndex, commitIndex, overwritten, incoming, report } = this;
    if (lastIndex === undefined) return undefined;

    const reported = wholeNumber(report?.raft.snapshotIndex) ?? 0;
    const snapshotIndex = Math.max(reported, this.snapshots.index);
    const sentSnapshot = this.snapshots.newestAt(now);
    const isComing =
      incoming && incoming.last > lastIndex && now < incoming.at + incoming.latencyMs;

    const own = wholeNumber(report?.raft.commitIndex);
    const isReset =
      own !== undefined &&
      own < (committedIn(report?.raft, habits) ?? 0) &&
      (this.proof?.at ?? -Infinity) < (report?.at ?? 0);

    return {
      ...(this.isOld && { isOld: true, isPartial: true }),
      runs,
      lastIndex,
      commitIndex,
      ...(isReset && { resetCommitIndex: own }),
      overwritten,
      ...(habits.relabelsEntries && { labels }),
      ...(snapshotIndex > 0 && { snapshotIndex }),
      ...(isComing && { incomingIndex: incoming.last }),
      ...(sentSnapshot && { sentSnapshot }),
      ...(sentSnapshot &&
        sentSnapshot.installedAt === undefined && { incomingIndex: sentSnapshot.index }),
    };
  }

  /** Takes the log's end from a report, which shows the entries `shown`. */
  takeEnd({ raft, role }: ReportFact, lastIndex: number, shown: Runs, leaders: LeaderLogs): void {
    const { term = 0, lastLogTerm } = raft;
    const proven = this.proof?.term === term ? this.proof.index : 0;
    const kept = Math.max(proven, this.#keptIndex(shown, leaders.of(lastLogTerm, 1, lastIndex)));
    this.labels = continued(this.labels, Math.min(kept, lastIndex), shown);
    this.lastIndex = lastIndex;
    this.term = term;
    if (role !== "leader" || term === 0) return;

    if ((lastLogTerm ?? term) < term) leaders.beginsAfter(term, lastIndex);
    leaders.add(term, this.labels);
    this.labels = mergeRuns(this.labels, leaders.of(term, 1, lastIndex));
  }

  /** Takes the entries `shown`, which a message proves the member to have. */
  takeEntries(proof: NonNullable<RebuiltMember["proof"]>, shown: Runs, leaders: LeaderLogs): void {
    const { term, index, at } = proof;
    const { labels, lastIndex } = this;

    // Messages alone don't say where a log ends.
    if (lastIndex === undefined) return;
    const proven = this.proof?.term === term ? this.proof.index : 0;
    const kept = Math.max(proven, this.#keptIndex(shown, leaders.of(term, 1, index)));
    const isReplaced = conflictingRuns(labels, shown).length > 0;
    const keepsTail = !isReplaced && (kept >= index || labels.at(-1)?.term === term);
    this.labels = continued(labels, keepsTail ? lastIndex : Math.min(kept, index), shown);
    this.lastIndex = isReplaced ? index : Math.max(index, lastIndex);
    this.term = term;
    this.proof = { term, index: Math.max(index, proven), at };
  }

  /**
   * The index up to which the member's known entries are still valid, now that it has received the
   * entries `shown` from a leader whose log is `source`.
   */
  #keptIndex(shown: Runs, source: Runs): number {
    const { labels, commitIndex = 0 } = this;
    return Math.max(commitIndex, agreedIndex(labels, shown), agreedIndex(labels, source));
  }

  /** Sets `runs`, and notes what they overwrite. `source` is the log of the leader they came from. */
  setRuns(runs: Runs, source: Runs, at: Instant): void {
    const whole = mergeRuns(source, runs);
    const gone = conflictingRuns(this.former, whole);
    if (gone.length > 0) {
      for (const { term } of gone) this.overwrittenAt.set(term, at);
      this.former = within(this.former, 1, (gone[0]?.first ?? 0) - 1);

      // An overwritten entry can come back from another member (Figure 8 of the paper).
      const isBack = (run: Runs[number]): boolean => termInRuns(whole, run.first) === run.term;
      this.overwritten = overlay(
        this.overwritten.filter((run) => !isBack(run)),
        gone,
      ).slice(-TERMS_LIMIT);

      for (const term of this.overwrittenAt.keys()) {
        if (!this.overwritten.some((run) => run.term === term)) this.overwrittenAt.delete(term);
      }
    }

    this.former = mergeRuns(this.former, runs);
    this.runs = runs;
  }
}

/**
 * Joins the entries `shown` to the known ones up to `kept`, dropping any that they put in doubt.
 */
function continued(labels: Runs, kept: number, shown: Runs): Runs {
  const held = kept >= (labels.at(-1)?.last ?? 0) ? labels : within(labels, 1, kept);
  const [conflict] = conflictingRuns(held, shown);
  if (conflict === undefined) return mergeRuns(held, shown);
  return mergeRuns(within(held, 1, Math.min(conflict.first - 1, agreedIndex(held, shown))), shown);
}
