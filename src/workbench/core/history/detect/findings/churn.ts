/**
 * Counts the changes of leader that nothing explains, and finds churn among them. Which changes
 * those are is decided by the rules in `explain` for a stream, and by each bridge for its polls.
 */
import { type StreamFinding, churnRuns, holdThatEndsChurn } from "../../../problems/index.ts";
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
    if (this.#changes.length > CHANGES_LIMIT) this.#changes.shift();
    this.#review();
  }

  /** Ends the churn if the leader has held for long enough. */
  advance(now: number): void {
    if (this.#newest && now >= this.#newest.overAt) this.end(KEY, this.#newest.lastAt);
  }

  /** Takes back changes whose explanation has come late. */
  protected remove(changes: readonly LeaderChange[]): void {
    for (const change of changes) {
      const index = this.#changes.lastIndexOf(change);
      if (index >= 0) this.#changes.splice(index, 1);
    }
    this.#review();
  }

  /** Starts counting from zero, because a new cluster has taken the place of the old one. */
  protected startAnew(): void {
    this.advance(Infinity);
    this.#replaced = { changes: this.changes.slice(-CHANGES_LIMIT), findings: this.ended.length };
    this.#changes.length = 0;
    this.#newest = undefined;
  }

  /** Rebuilds the findings from all changes, since one change may begin, resume or undo a churn. */
  #review(): void {
    const runs = churnRuns(this.#changes, ({ begin }) => begin);
    if (runs.length === 0 && this.#newest === undefined) return;

    this.retract(KEY);
    this.ended.length = this.#replaced.findings;
    this.#newest = undefined;
    this.version += 1;

    for (const run of runs) {
      const times = run.map(({ begin }) => begin);
      const lastAt = times.at(-1) ?? 0;
      this.put(KEY, findingOf(times));
      this.#newest = { lastAt, overAt: lastAt + holdThatEndsChurn(times) };
      if (run.at(-1) !== this.#changes.at(-1)) this.end(KEY, lastAt);
    }
  }
}

function findingOf(times: readonly number[]): StreamFinding<"churn"> {
  const from = times[0] ?? 0;
  const forMs = (times.at(-1) ?? from) - from;

  return {
    ...FINDING_DEFAULTS,
    kind: "churn",
    members: [],
    from,
    forMs,
    count: times.length,
    remark: UNCOUNTED,
  };
}
