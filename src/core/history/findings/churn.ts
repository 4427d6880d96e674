/**
 * Counts the changes of leader that nothing explains, and finds churn among them. Which changes
 * those are is decided by `leader-changes.ts` for a stream, and by each bridge for its polls.
 */
import { type StreamFinding, churnRuns, holdThatEndsChurn } from "../../problems/index.ts";
import { Findings, FINDING_DEFAULTS } from "./findings.ts";

export interface LeaderChange {
  readonly begin: number;
  readonly uuid: string;
  /** The leader before it. */
  readonly former: string;
}

/** The oldest is dropped first. */
const CHANGES_LIMIT = 10_000;
const UNCOUNTED = "Changes that a crash, a cut or a handover explains are not counted.";
const KEY = "churn";

export class Churn extends Findings<"churn"> {
  /** Those of the present cluster, oldest first. */
  readonly #changes: LeaderChange[] = [];
  /** The changes, and the number of findings, of the clusters that it has replaced. */
  #replaced = { changes: [] as readonly LeaderChange[], findings: 0 };
  /** The last change of the newest churn, and when that churn is over if no other follows. */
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

  /** Another cluster has taken the place of this one, and is not to blame for its changes. */
  protected startAnew(): void {
    this.advance(Infinity);
    this.#replaced = { changes: this.changes.slice(-CHANGES_LIMIT), findings: this.ended.length };
    this.#changes.length = 0;
    this.#newest = undefined;
  }

  /** Makes the findings again, because one change may begin a churn, resume it or undo it. */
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
