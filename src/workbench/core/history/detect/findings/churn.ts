/**
 * Counts the changes of leader that nothing explains, and finds churn among them. Which changes
 * those are is decided by the rules in `explain` for a stream, and by each bridge for its polls.
 */
import {
  type ChurnRun,
  type StreamFinding,
  holdThatEndsChurn,
  updateChurnRuns,
} from "../../../problems/index.ts";
import { Findings, FINDING_DEFAULTS } from "./findings.ts";

export interface LeaderChange {
  readonly begin: number;
  readonly uuid: string;
  /** The uuid of the previous leader. */
  readonly former: string;
}

/** The most changes in memory; the oldest is dropped first. */
const CHANGES_LIMIT = 10_000;
/** A source may miss the cause: to a follower, a crashed leader looks like one that has stalled. */
const UNCOUNTED =
  "A change is left out only if a crash, a cut or a handover was seen to explain it.";
const KEY = "churn";

export class Churn extends Findings<"churn"> {
  /** The changes of leader in the present cluster, oldest first. */
  readonly #changes: LeaderChange[] = [];
  /** When each of them began. */
  readonly #times: number[] = [];
  /** The periods of churn among them. Each has a finding, and only the last may be open. */
  readonly #runs: ChurnRun[] = [];
  /**
   * What is kept of earlier clusters at this source: their changes, and how many findings they had.
   */
  #replaced = { changes: [] as readonly LeaderChange[], findings: 0 };
  /**
   * For the newest churn: when its last change was, and when it ends unless another change follows.
   */
  #newest: { readonly lastAt: number; readonly overAt: number } | undefined;

  /** The changes of leader that count, oldest first. */
  get changes(): readonly LeaderChange[] {
    return [...this.#replaced.changes, ...this.#changes];
  }

  add(change: LeaderChange): void {
    this.#changes.push(change);
    this.#times.push(change.begin);
    if (this.#changes.length <= CHANGES_LIMIT) return this.#reviewFrom(this.#changes.length - 1);

    this.#changes.shift();
    this.#times.shift();
    this.#reviewFrom(0);
  }

  /** Ends the churn if the leader has held for long enough. */
  advance(now: number): void {
    if (this.#newest && now >= this.#newest.overAt) this.end(KEY, this.#newest.lastAt);
  }

  /** Takes back changes whose explanation has come late. */
  protected remove(changes: readonly LeaderChange[]): void {
    let changedFrom = this.#changes.length;
    for (const change of changes) {
      const index = this.#changes.lastIndexOf(change);
      if (index < 0) continue;
      this.#changes.splice(index, 1);
      this.#times.splice(index, 1);
      changedFrom = Math.min(changedFrom, index);
    }

    this.#reviewFrom(changedFrom);
  }

  /** Starts counting from zero, because a new cluster has taken the place of the old one. */
  protected startAnew(): void {
    this.advance(Infinity);
    this.#replaced = { changes: this.changes.slice(-CHANGES_LIMIT), findings: this.ended.length };
    this.#changes.length = 0;
    this.#times.length = 0;
    this.#runs.length = 0;
    this.#newest = undefined;
  }

  /** Rebuilds the findings that the changes from this index on may begin, resume or undo. */
  #reviewFrom(index: number): void {
    const times = this.#times;
    const untouched = updateChurnRuns(this.#runs, times, index);
    if (this.#runs.length === 0 && this.#newest === undefined) return;

    this.retract(KEY);
    this.ended.splice(this.#replaced.findings + untouched);
    this.#newest = undefined;
    this.version += 1;

    for (const run of this.#runs.slice(untouched)) {
      const lastAt = times[run.last] ?? 0;
      this.put(KEY, findingOf(times, run));
      this.#newest = { lastAt, overAt: lastAt + holdThatEndsChurn(times, run) };
      if (run.last < times.length - 1) this.end(KEY, lastAt);
    }
  }
}

function findingOf(times: readonly number[], { first, last }: ChurnRun): StreamFinding<"churn"> {
  const from = times[first] ?? 0;

  return {
    ...FINDING_DEFAULTS,
    kind: "churn",
    members: [],
    from,
    forMs: (times[last] ?? from) - from,
    count: last - first + 1,
    remark: UNCOUNTED,
  };
}
