/** Notices writes that were seen to stay uncommitted for long, and were then committed after all. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ReplicationFact } from "../../../stream/journal/index.ts";
import {
  type SettledWrites,
  type TermRun,
  LATE_COMMIT_MS,
  termInRuns,
} from "../../../stream/replicated-log/index.ts";
import type { RebuiltLogs } from "./rebuild-logs.ts";

/** The most entries that are followed at once. */
const WAITING_LIMIT = 32;

export class LateCommits {
  newest: SettledWrites | undefined;
  /** The uncommitted entries, each with the time at which it was first seen. */
  #waiting: { readonly index: number; readonly term: number; readonly since: Instant }[] = [];
  /** The newest leader's term, and when it last showed how far it had committed. */
  #leader = { term: 0, at: -Infinity };
  #committed: readonly TermRun[] = [];

  /** Call it after `logs` has taken in the fact. */
  add(fact: ReplicationFact, logs: RebuiltLogs): void {
    if (fact.type === "gap") this.#waiting = [];
    if (logs.committed !== this.#committed) this.#onCommit(logs, fact.at);
    if (fact.type === "call") {
      this.#onLeader(fact.leader, fact.term, fact.at, logs);
    } else if (fact.type === "report" && fact.role === "leader") {
      this.#onLeader(fact.member, fact.raft.term ?? 0, fact.at, logs);
    }
  }

  #onLeader(uuid: string, term: number, at: Instant, { members }: RebuiltLogs): void {
    if (term < this.#leader.term) return;
    this.#leader = { term, at };
    const run = members.get(uuid)?.runs.at(-1);
    if (run === undefined) return;

    const followed = this.#waiting.findLast((entry) => entry.term === run.term)?.index ?? 0;
    const known = Math.max(followed, this.#committed.at(-1)?.last ?? 0, run.first - 1);
    const last = Math.min(run.last, known + WAITING_LIMIT - this.#waiting.length);
    for (let index = known + 1; index <= last; index += 1) {
      this.#waiting.push({ index, term: run.term, since: at });
    }
  }

  #onCommit({ committed, names }: RebuiltLogs, at: Instant): void {
    const { last = 0, term = 0 } = committed.at(-1) ?? {};
    // The committed log shrinks only if another cluster has begun.
    if (last < (this.#committed.at(-1)?.last ?? 0)) {
      this.#waiting = [];
      this.#leader = { term: 0, at };
    }

    this.#committed = committed;
    const late = this.#waiting.filter(
      (entry) =>
        this.#leader.at - entry.since >= LATE_COMMIT_MS &&
        termInRuns(committed, entry.index) === entry.term &&
        (names.of(entry)?.kind ?? "write") === "write",
    );

    this.#waiting = this.#waiting.filter((entry) => entry.index > last && entry.term >= term);
    const newest = late.at(-1);

    // A leader that was out of sight may have committed them long ago.
    if (newest === undefined || term > this.#leader.term) return;
    const { index } = late.find((entry) => entry.term === newest.term) ?? newest;
    this.newest = { index, last: newest.index, term: newest.term, at };
  }
}
